//! Reads a table as a platform or a spreadsheet has saved it, and writes it as both importers expect by default.

use anyhow::{Context, Result, ensure};

pub(super) type Row = Vec<String>;

pub(super) const BYTE_ORDER_MARK: &str = "\u{feff}";
const SAVE_AGAIN: &str = "use the file as it was downloaded, or save it as \"CSV UTF-8\"";

/// Returns the header and the other rows that are not blank. All have the same number of cells, at least one.
pub(super) fn read(bytes: &[u8]) -> Result<(Row, Vec<Row>)> {
    let text = decode(bytes)?;
    let text = without_excel_s_hint(&text);
    let separator = b"\t;,"
        .iter()
        .copied()
        .max_by_key(|it| reader(&text, *it).headers().map_or(0, csv::StringRecord::len));
    let mut reader = reader(&text, separator.unwrap_or(b','));
    let header: Row = reader.headers()?.iter().map(String::from).collect();
    ensure!(!header.is_empty(), "it is empty");
    ensure!(
        header.len() == 1 || !header[1..].iter().all(|cell| cell.starts_with(' ')),
        "a space follows each separator in it, which no platform writes: {SAVE_AGAIN}"
    );
    let mut rows = Vec::new();
    for record in reader.records() {
        let record = record?;
        let row: Row = record.iter().map(String::from).collect();
        if row.iter().any(|it| !it.trim().is_empty()) {
            ensure!(
                row.len() == header.len(),
                "the row in line {} has {} cells, but the first row has {}: download it again",
                first_line(&text, &record),
                row.len(),
                header.len()
            );
            rows.push(row);
        }
    }
    Ok((header, rows))
}

/// Empties a first line such as `sep=;`, by which Excel learns the separator. The other lines keep their numbers.
fn without_excel_s_hint(text: &str) -> String {
    let first = text.split(['\r', '\n']).next().unwrap_or_default();
    let hint = first.trim_matches('"').strip_prefix("sep=");
    let is_hint = hint.is_some_and(|it| it.trim_matches(['"', ';', ',', '\t']).is_empty());
    text[if is_hint { first.len() } else { 0 }..].to_owned()
}

/// Returns the line in which a record begins. Its position is before the empty lines that the reader has skipped.
fn first_line(text: &str, record: &csv::StringRecord) -> usize {
    let start = record.position().map_or(0, |it| it.byte() as usize);
    let rest = text[start..].trim_start_matches(['\r', '\n']);
    text[..text.len() - rest.len()].matches('\n').count() + 1
}

fn reader(text: &str, separator: u8) -> csv::Reader<&[u8]> {
    csv::ReaderBuilder::new().delimiter(separator).flexible(true).from_reader(text.as_bytes())
}

fn decode(bytes: &[u8]) -> Result<String> {
    let is_packed = matches!(bytes, [b'P', b'K', 3, 4, ..] | [0xd0, 0xcf, ..]);
    ensure!(!is_packed, "it is a workbook or an archive: {SAVE_AGAIN}");
    // A wrong guess at a code page would garble the teacher's comments, which Moodle imports too.
    let text = shell::decode(bytes).ok();
    text.with_context(|| format!("its encoding is neither UTF-8 nor UTF-16: {SAVE_AGAIN}"))
}

pub(super) fn write<'a>(rows: impl IntoIterator<Item = &'a Row>) -> Result<String> {
    let mut writer = csv::Writer::from_writer(Vec::new());
    rows.into_iter().try_for_each(|row| writer.write_record(row))?;
    Ok(String::from_utf8(writer.into_inner()?)?)
}

/// Parses a number such as `7.5` or `1.000,00`, in which the last point or comma precedes the decimals.
pub(super) fn number(cell: &str) -> Option<f64> {
    let cell = cell.trim();
    let (whole, decimals) = cell.rsplit_once(['.', ',']).unwrap_or((cell, ""));
    let whole = whole.replace(['.', ',', ' ', '\u{a0}', '\u{202f}'], "");
    let has_only_digits = whole.chars().chain(decimals.chars()).all(|c| c.is_ascii_digit());
    format!("{whole}.{decimals}").parse().ok().filter(|_| has_only_digits)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::class::tests::random_text;

    #[test]
    fn any_cells_survive_any_separator_and_encoding() {
        let mut random = fastrand::Rng::with_seed(6);
        let pieces = ["a", "ë", "李", "😀", ",", ";", "x\t", "\"", "x\r\n", "x\n", " 7,5"];
        for _ in 0..300 {
            let mut rows =
                vec![["Student", "ID", "Section", "Lab; 1, 2"].map(String::from).to_vec()];
            rows.extend(
                (0..3).map(|_| (0..4).map(|_| random_text(&mut random, &pieces)).collect()),
            );
            let separator = random.choice([",", ";", "\t"]).unwrap();
            let mut text = BYTE_ORDER_MARK.to_owned();
            for row in &rows {
                let cells = row.iter().map(|it| format!("\"{}\"", it.replace('"', "\"\"")));
                text += &cells.collect::<Vec<_>>().join(separator);
                text += random.choice(["\n", "\r\n", "\r", "\n \n"]).unwrap();
            }
            for bytes in [
                text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
                text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
                text.into_bytes(),
                write(&rows).unwrap().into_bytes(),
            ] {
                assert_eq!(read(&bytes).unwrap(), (rows[0].clone(), rows[1..].to_vec()));
            }
        }
    }

    #[test]
    fn numbers_are_read_in_any_notation() {
        let mut random = fastrand::Rng::with_seed(7);
        for _ in 0..200 {
            let (group, point) =
                random.choice([("", "."), ("", ","), (",", "."), (".", ","), (" ", ",")]).unwrap();
            let units = random.u16(..1000);
            assert_eq!(
                number(&format!("1{group}{units:03}{point}25")),
                Some(1000.25 + f64::from(units))
            );
        }
        assert_eq!(["", "-", "EX", "inf", "1.0e5", "-1"].map(number), [None; 6]);
    }
}
