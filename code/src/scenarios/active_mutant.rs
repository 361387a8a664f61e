//! Selection of a mutant where the code contains several.

/// Selects one of several programs that share their source text, as in the zoo of mutants.
#[derive(Clone, Copy, Debug)]
pub struct ActiveMutant {
    /// Number of the program.
    pub number: u32,
    /// Selects the program in the current thread. Called before any code of the scenario runs.
    pub play: fn(u32),
}

impl ActiveMutant {
    /// Selects this program in the current thread.
    pub fn play(&self) {
        (self.play)(self.number);
    }
}

impl Default for ActiveMutant {
    /// Returns the selection for code with a single program.
    fn default() -> Self {
        ActiveMutant { number: 0, play: |_| () }
    }
}
