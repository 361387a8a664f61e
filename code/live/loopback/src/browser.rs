//! The system's browser.

/// Opens the address in the system's browser, if there is one.
pub fn open_browser(address: &str) {
    // A failure does no harm, because the address is also printed.
    let _ = open::that_detached(address);
}
