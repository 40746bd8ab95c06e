//! The inputs of a link's run. The export of a script and the replay of its recording both start
//! from them.

use super::{ENTRY, Settings, World};
use explainer::{SettingsSchema, Simulation};
use sim::Micros;

pub struct Inputs {
    pub settings: Settings,
    pub seed: u64,
    pub actions: Vec<(Micros, <World as Simulation>::Action)>,
}

impl Inputs {
    /// Fails with a message that names the part of the link at fault.
    pub fn of(text: &str) -> Result<Inputs, String> {
        let (link, mut complaints) = link::parse(text);
        if link.slug != "kafka" {
            return Err("the link must begin with #/kafka".into());
        }
        if link.lesson.is_some() {
            return Err(
                "lesson: open the step in the simulator, and take its link from there".into()
            );
        }
        if link.versus.is_some() {
            return Err("vs: a script is one run, so record each side with its own link".into());
        }
        if let Some((key, _)) = link.parts.iter().find(|(key, _)| key.starts_with("own-")) {
            return Err(format!(
                "{key}: pasted data cannot be reproduced; describe the group with settings"
            ));
        }
        let (player, more) = (ENTRY.open)(&link);
        complaints.extend(more);
        if let Some(complaint) = complaints.first() {
            return Err(format!("{}: {}", complaint.part, complaint.why));
        }
        let link = player.link();
        let mut settings = Settings::new();
        for (index, spec) in Settings::SCHEMA.iter().enumerate() {
            if let Some((key, value)) = link.parts.iter().find(|(key, _)| key == spec.key) {
                settings.set(
                    index,
                    spec.read(value).map_err(|_| format!("{key}={value}: not a value"))?,
                );
            }
        }
        let actions = link.actions.iter().map(|(at, call)| Ok((*at, link::call::read(call)?)));
        Ok(Inputs {
            settings,
            seed: player.seed(),
            actions: actions.collect::<Result<_, String>>()?,
        })
    }
}
