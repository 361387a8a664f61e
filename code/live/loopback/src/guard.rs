//! Access control for the notebook's local servers.
//!
//! Any page in the reader's browser can send requests to 127.0.0.1, so it proves nothing that a
//! request comes from this machine. Only the notebook's own pages have the token, which is new at
//! every start and is stored nowhere else. A page of another site cannot read the token, because
//! the server sends no CORS headers. It cannot get it under a host name of its own either (DNS
//! rebinding), because the server answers only to its own names. It accepts them with any port,
//! because SSH, containers and editors forward it to another one.
//!
//! There is no protection against other programs of the reader, which could do the same without the
//! server, or against other users of the same machine, who can request a page from 127.0.0.1. On a
//! machine that is shared with untrusted people, read the published notebook.

use oxhttp::model::HeaderMap;

/// Header in which a page sends its token.
const TOKEN_HEADER: &str = "X-Notebook-Token";

/// Names of this machine, which no other site can have.
const NAMES: [&str; 3] = ["127.0.0.1", "localhost", "[::1]"];

/// Rejection of a request.
#[derive(Debug)]
pub struct Refusal {
    /// Status of the response.
    pub status: u16,
    /// Reason, which the sender is told.
    pub reason: &'static str,
}

/// Access control of a server, by its own names and its token.
pub struct Guard {
    token: String,
}

impl Guard {
    /// Creates a guard with a new token.
    pub fn new() -> Result<Self, String> {
        Ok(Guard { token: random_hex()? })
    }

    /// Returns the token, which the server puts into its pages.
    pub fn token(&self) -> &str {
        &self.token
    }

    /// Rejects a request whose `Host` is not one of the server's own names. Returns the name.
    pub fn check_host<'a>(&self, headers: &'a HeaderMap) -> Result<&'a str, Refusal> {
        only(headers, "Host").filter(|host| is_own(host)).ok_or(Refusal {
            status: 421,
            reason: "this server answers to 127.0.0.1 and localhost only",
        })
    }

    /// Accepts only requests with JSON from a page that this server has served. All others may not
    /// run code.
    pub fn check_page(&self, headers: &HeaderMap) -> Result<(), Refusal> {
        let host = self.check_host(headers)?;
        let origin = only(headers, "Origin").and_then(|origin| origin.strip_prefix("http://"));
        if origin != Some(host) {
            return Err(Refusal {
                status: 403,
                reason: "only the notebook's own pages may run code",
            });
        }
        if !only(headers, TOKEN_HEADER).is_some_and(|token| same(token, &self.token)) {
            return Err(Refusal { status: 403, reason: "the page is out of date: load it again" });
        }
        let essence = only(headers, "Content-Type").and_then(|value| value.split(';').next());
        if !essence.is_some_and(|value| value.trim().eq_ignore_ascii_case("application/json")) {
            return Err(Refusal { status: 415, reason: "the request must be application/json" });
        }
        Ok(())
    }
}

/// Returns whether this is a name of this machine, with or without a port.
fn is_own(host: &str) -> bool {
    let is_port = |rest: &str| rest.strip_prefix(':').is_some_and(|it| it.parse::<u16>().is_ok());
    let mut rests = NAMES.iter().filter_map(|name| host.strip_prefix(name));
    rests.any(|rest| rest.is_empty() || is_port(rest))
}

/// Returns the value of a header that occurs exactly once.
fn only<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    let mut values = headers.get_all(name).iter();
    match (values.next(), values.next()) {
        (Some(value), None) => value.to_str().ok(),
        _ => None,
    }
}

/// Compares two tokens in constant time, which does not reveal how much of a guess is right.
fn same(given: &str, own: &str) -> bool {
    let differences = given.bytes().zip(own.bytes()).fold(0, |sum, (a, b)| sum | (a ^ b));
    given.len() == own.len() && differences == 0
}

/// Returns 32 random bytes of the operating system in hexadecimal.
pub fn random_hex() -> Result<String, String> {
    let mut bytes = [0; 32];
    getrandom::fill(&mut bytes)
        .map_err(|error| format!("the operating system gives no random bytes: {error}"))?;
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}
