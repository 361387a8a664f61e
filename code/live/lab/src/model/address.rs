//! States as addresses hold them: the name of the lab, and the state in letters that no address changes.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::model::chapter::Chapter;
use crate::model::state::State;

impl State {
    /// Returns the part of an address after `#lab=`: `fifo-link:eyJ…`.
    pub fn address(&self) -> String {
        // A state is plain data.
        let text = serde_json::to_string(self).unwrap_or_default();
        format!("{}:{}", self.lab, URL_SAFE_NO_PAD.encode(text))
    }

    /// Reads the text that [`address`](State::address) returns. The error explains any other text.
    pub fn from_address(address: &str, chapter: &Chapter) -> Result<State, String> {
        let (_, rest) = address.split_once(':').ok_or("it names no lab")?;
        // A page adds the reader's place in the run, such as `&at=2390000000`.
        let code = rest.split_once('&').map_or(rest, |(code, _place)| code);
        let bytes =
            URL_SAFE_NO_PAD.decode(code).map_err(|_| "it is truncated or has been altered")?;
        let text = String::from_utf8(bytes).map_err(|_| "it is truncated or has been altered")?;
        State::read(&text, chapter)
    }
}
