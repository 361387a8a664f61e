//! Numbers, keywords, symbols and escaped characters of EDN.

use super::Datum;

/// Returns the value of a token, if it has one.
pub(super) fn atom(token: &str) -> Option<Datum> {
    let unsigned = token.strip_prefix(['+', '-']).unwrap_or(token);
    match token {
        "nil" => Some(Datum::Nil),
        "true" => Some(Datum::Bool(true)),
        "false" => Some(Datum::Bool(false)),
        _ if unsigned.starts_with(|c: char| c.is_ascii_digit()) => number(token),
        _ => match token.strip_prefix(':') {
            Some(name) if name.is_empty() || name.starts_with(':') => None,
            Some(name) => Some(Datum::Keyword(name.to_string())),
            None => Some(Datum::Other(token.to_string())),
        },
    }
}

/// Returns a whole number of 64 bits as an integer, and any other number as text.
fn number(token: &str) -> Option<Datum> {
    let whole = token.strip_suffix('N').unwrap_or(token);
    if let Ok(number) = whole.parse() {
        return Some(Datum::Int(number));
    }
    // Normalise the text, so that 1.50 and 1.5 are the same.
    if token.bytes().all(|b| b.is_ascii_digit() || b"+-.eE".contains(&b))
        && token.contains(['.', 'e', 'E'])
        && let Some(number) = token.parse::<f64>().ok().filter(|number| number.is_finite())
    {
        return Some(Datum::Other(format!("{number:?}")));
    }
    let fits = |c: char| c.is_ascii_hexdigit() || "+-./NMx".contains(c);
    token.chars().all(fits).then(|| Datum::Other(whole.to_string()))
}

/// Returns the character whose digits follow `\u` at the start of `text`, and their length.
pub(super) fn unicode(text: &str) -> Option<(char, usize)> {
    let unit = |from: usize| {
        let digits = text.get(from..from + 4)?;
        u16::from_str_radix(digits, 16).ok().filter(|_| !digits.starts_with('+'))
    };
    // A character that needs more than four digits is written as two halves.
    match (unit(0)?, unit(6).filter(|_| text.get(4..6) == Some("\\u"))) {
        (first @ 0xd800..0xdc00, Some(second)) => {
            char::decode_utf16([first, second]).next()?.ok().map(|c| (c, 10))
        }
        (first, _) => char::from_u32(first.into()).map(|c| (c, 4)),
    }
}
