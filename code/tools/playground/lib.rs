//! Selects the features of `rand` that snippets may use, among them the operating system's randomness.
//!
//! No package depends on this one, and the tool compiles it with a command of its own. So the simulator keeps a `rand`
//! that can only draw from a seed, and exercises and labs compile nothing more.
