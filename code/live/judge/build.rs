//! Writes the scenario of each of the zoo's places that has a boundary, with the reader's layer in it.

#[path = "../../zoo/src/mutants/mod.rs"]
#[allow(dead_code, unreachable_pub, reason = "the zoo needs all of it")]
mod mutants;

use boundaries::{Boundary, IMPORTS, made_by};
use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=build.rs");
    let mut arms = BTreeMap::new();
    for place in mutants::TOPICS.iter().flat_map(|topic| topic.places) {
        let Some(boundary) = Boundary::of(place.module, place.scenario) else { continue };
        let made = boundary.for_judge(made_by(place.module, place.scenario, place.made_by));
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
