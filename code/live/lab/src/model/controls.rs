//! The settings of a lab: parameters, and knobs of the menu of faults.

use super::lab::Lab;
use distsys::scenarios::{Run, Scenario};
use distsys::sim::FaultMenu;
use serde::Serialize;

/// Something that a reader can choose.
#[derive(Clone, Debug, Serialize)]
pub struct Control {
    /// Its name.
    pub name: &'static str,
    /// Whether it is a knob of the menu of faults, or else a parameter.
    pub fault: bool,
    /// Its label.
    pub about: String,
    /// The possible values.
    pub values: Vec<String>,
    /// The current value.
    pub value: String,
}

impl Lab {
    /// The most that a parameter can be in this lab, of this scenario.
    pub(crate) fn most(&self, scenario: &Scenario, name: &str) -> Result<u64, String> {
        let own = self.parameters.iter().find(|parameter| parameter.0 == name);
        let usual = scenario.parameters.iter().find(|parameter| parameter.name == name);
        let usual = usual.ok_or_else(|| format!("{} has no parameter {name:?}", scenario.name))?;
        // Waiting costs nothing.
        if usual.about.contains("milliseconds") {
            return Ok(usual.most);
        }
        // A run that a search has found may be larger than the controls allow.
        let most = own.and_then(|parameter| parameter.1.iter().max()).copied();
        Ok(most.unwrap_or(0).max(usual.default).max(12).min(usual.most))
    }

    /// Returns the controls with their values in this run.
    pub(crate) fn controls(&self, scenario: &Scenario, run: &Run) -> Vec<Control> {
        let about = |name: &str| scenario.parameters.iter().find(|it| it.name == name);
        let parameters = self.parameters.iter().filter_map(|&(name, values, _)| {
            let parameter = about(name)?;
            let value = run.parameters.get(name).copied().unwrap_or(parameter.default);
            Some(Control {
                name,
                fault: false,
                about: parameter.about.to_string(),
                values: values.iter().map(u64::to_string).collect(),
                value: value.to_string(),
            })
        });
        let knobs = FaultMenu::knobs();
        let faults = self.faults.iter().map(|&(name, values)| Control {
            name,
            fault: true,
            about: knobs.iter().find(|knob| knob.0 == name).map(|it| it.1).unwrap_or("").into(),
            values: values.iter().map(|value| value.to_string()).collect(),
            value: knob(&run.faults, name, values.first().copied().unwrap_or_default()),
        });
        let mut controls: Vec<Control> = parameters.chain(faults).collect();
        let place = |name| self.first.iter().position(|first| *first == name);
        controls.sort_by_key(|control| place(control.name).unwrap_or(self.first.len()));
        controls
    }
}

/// How a knob is set: as the one-line form of the menu says, or else as ever.
fn knob(menu: &FaultMenu, name: &str, usual: &str) -> String {
    let line = menu.to_string();
    let mut words = line.split(' ').map(|word| word.split_once('=').unwrap_or((word, "yes")));
    let found = words.find(|(knob, _)| *knob == name);
    found.map_or(usual, |(_, value)| value).to_string()
}
