//! Tests of the figures: no labels overlap, no events are missing, and no text in a run can break the surrounding page.

mod annotations;
mod boxed;
mod labels;
mod layers;
mod meaning;
mod pages;
mod pen;
mod placing;
mod plot;
mod random;
mod runs;
mod values;
mod words;
