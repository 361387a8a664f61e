//! Every service can carry a layer that uses it.

use algorithms::clock::logical::Timestamps;
use algorithms::clock::{ClockSync, TimeEstimates};
use algorithms::generals::{Command, JointAttack, Sale};
use algorithms::spanner::true_time::Intervals;
use contract::beside::Both;
use contract::service::{likes::Likes, *};
use harness::Interface;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// Compiles only if `Layer::over` accepts the service below a layer that uses it.
fn _carries_a_layer<S: AtLeast<S>>() {}

macro_rules! composable {
    ($($name:ident $(<$($argument:ty),*>)?),*) => {
        const COMPOSABLE: &[&str] = &[$(stringify!($name)),*];

        fn _compiles<O: Object, S: Machine>() {
            $(_carries_a_layer::<$name $(<$($argument),*>)?>();)*
        }
    };
}

// The links and broadcasts are in `services.rs`.
composable! {
    AtMostOnce<u8, u8>, AtomicCommit, Both<Sale, Likes>, ClockSync, Command, Consensus<u8>, FailureDetector,
    Interface<u8, char>, Intervals, JointAttack, Likes, Operations<O>, Registers<u8>, RemoteCall<u8, u8>,
    ReplicatedDatabase, ReplicatedLog<u8, ()>, ReplicatedState<S>, RequestResponse<u8, u8>, Sale, Shards<u8>,
    SharedMap<u8, u8>, SharedText, SwapRegisters<u8>, TimeEstimates, Timestamps<u8, u8>, Transactions
}

/// Returns the types for which this file or folder implements `Service`, outside of macros.
fn services_in(path: &Path) -> Vec<String> {
    if let Ok(entries) = fs::read_dir(path) {
        return entries.flat_map(|entry| services_in(&entry.unwrap().path())).collect();
    }
    let text = fs::read_to_string(path).unwrap_or_default();
    let name =
        |rest: &str| rest.chars().take_while(char::is_ascii_alphanumeric).collect::<String>();
    text.split(" Service for ").skip(1).map(name).filter(|name| !name.is_empty()).collect()
}

#[test]
fn every_service_of_the_library_can_carry_a_layer() {
    let library = shell::package_folder().join("../../src");
    let declared =
        ["algorithms", "contract", "harness"].map(|it| services_in(&library.join(it))).concat();
    assert_eq!(
        declared.iter().map(String::as_str).collect::<BTreeSet<_>>(),
        COMPOSABLE.iter().copied().collect::<BTreeSet<_>>()
    );
}
