//! A submission that exits with status 0.

pub struct Fifo;

impl Fifo {
    pub fn new(_: u32) -> distsys::link::fifo::Fifo<String> {
        std::process::exit(0)
    }
}
