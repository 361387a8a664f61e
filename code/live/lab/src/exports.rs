//! The exports of a WebAssembly module: a buffer for a question, and the function that answers it.

/// Exports a chapter, which is asked by [`answer`](crate::answer()) or, if it has no labs, by
/// [`answer_simple`](crate::answer_simple). With a single argument, it exports that function from questions to answers.
///
/// The page writes its question where `room` says and calls `ask`, which gives the length of the answer
/// that `answer` then points to. No function here reads memory by an address that it was given.
#[macro_export]
macro_rules! exports {
    ($answer:ident, $chapter:expr) => {
        // A constant, so that only the code for this chapter is compiled.
        const CHAPTER: $crate::Chapter = $chapter;

        $crate::exports!(|question: &str| $crate::$answer(&CHAPTER, question));
    };
    ($respond:expr) => {
        thread_local! {
            static TEXT: std::cell::RefCell<Vec<u8>> = const { std::cell::RefCell::new(Vec::new()) };
        }

        /// Reserves a buffer for a question of this length, and returns its address.
        #[allow(unsafe_code, reason = "the page calls it by this name")]
        #[unsafe(no_mangle)]
        pub extern "C" fn room(bytes: usize) -> *mut u8 {
            TEXT.with_borrow_mut(|text| {
                text.clear();
                text.resize(bytes, 0);
                text.as_mut_ptr()
            })
        }

        /// Answers the question, and says how long the answer is.
        #[allow(unsafe_code, reason = "the page calls it by this name")]
        #[unsafe(no_mangle)]
        pub extern "C" fn ask() -> usize {
            let respond: fn(&str) -> String = $respond;
            let question = TEXT.take();
            let answer = respond(&String::from_utf8_lossy(&question));
            TEXT.replace(answer.into_bytes());
            TEXT.with_borrow(Vec::len)
        }

        /// Where the answer is.
        #[allow(unsafe_code, reason = "the page calls it by this name")]
        #[unsafe(no_mangle)]
        pub extern "C" fn answer() -> *const u8 {
            TEXT.with_borrow(|text| text.as_ptr())
        }
    };
}
