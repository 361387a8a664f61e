//! HTTP responses, with the headers that all of them carry.

use std::io::Read;

use oxhttp::model::{Body, HeaderValue, Request, Response, StatusCode};

use crate::guard::Refusal;

/// Response to a request.
pub type Answer = Response<Body>;

/// Maximum length in bytes of a request. Code snippets and states of labs are far smaller.
const MAX_BODY: u64 = 256 * 1024;

/// Creates a response with this status and content.
pub fn answer(status: u16, content_type: &str, body: impl Into<Body>) -> Answer {
    let mut answer = Response::new(body.into());
    *answer.status_mut() =
        StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    set(&mut answer, "content-type", content_type);
    answer
}

/// Creates a response in plain text.
pub fn text(status: u16, text: String) -> Answer {
    answer(status, "text/plain; charset=utf-8", text)
}

/// Creates the response to a rejected request, with the reason.
pub fn refuse(refusal: &Refusal) -> Answer {
    text(refusal.status, format!("{}\n", refusal.reason))
}

/// Adds the headers that every response carries.
pub fn secure(mut answer: Answer) -> Answer {
    for (name, value) in [
        ("x-content-type-options", "nosniff"),
        ("cross-origin-resource-policy", "same-origin"),
        ("cross-origin-opener-policy", "same-origin"),
        ("referrer-policy", "same-origin"),
        ("cache-control", "no-store"),
    ] {
        set(&mut answer, name, value);
    }
    answer
}

/// Sets a header. Does nothing if the value is not a valid one; all of ours are ASCII.
pub fn set(answer: &mut Answer, name: &'static str, value: &str) {
    if let Ok(value) = HeaderValue::from_str(value) {
        answer.headers_mut().insert(name, value);
    }
}

/// Reads the body of a request as text. Fails if it is too long or not UTF-8.
pub fn json_of(request: &mut Request<Body>) -> Result<String, Refusal> {
    let mut body = String::new();
    request
        .body_mut()
        .take(MAX_BODY + 1)
        .read_to_string(&mut body)
        .map_err(|_| Refusal { status: 400, reason: "the request is cut off or not UTF-8" })?;
    if body.len() as u64 > MAX_BODY {
        return Err(Refusal { status: 413, reason: "the request is longer than 256 kB" });
    }
    Ok(body)
}
