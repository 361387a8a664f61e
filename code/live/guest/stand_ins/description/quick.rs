//! Takes the place of the description's `quick`. A reader's module plays no runs by itself.
