//! Writes the scenario of each place that has a boundary, with the reader's layer in it.

use catalogue::boundary::IMPORTS;
use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=build.rs");
    let mut arms = BTreeMap::new();
    for place in catalogue::places() {
        let Some(boundary) = place.boundary else { continue };
        let made = boundary.for_judge(place.graded());
        let key = format!("{:?}", (place.module, place.scenario));
        let made =
            made.replace("{name}", &format!("{:?}", place.scenario)).replace("{place}", &key);
        arms.insert(key.clone(), format!("{key} => || {made}.for_the_course(),\n"));
    }
    let arms = String::from_iter(arms.into_values());
    // The last import decides between modules of `service` and of `scenarios` that have the same name.
    let code = format!(
        "{{ {IMPORTS} use distsys::{{link, scenarios::*}};
        use distsys::scenarios::{{commit, consensus, replicated, shared_data, transactions}};
        match (module, scenario) {{ {arms} _ => return None }} }}"
    );
    fs::write(Path::new(&env::var_os("OUT_DIR").unwrap_or_default()).join("places.rs"), code)
}
