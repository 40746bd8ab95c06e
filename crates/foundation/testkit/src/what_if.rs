//! Tests changing the settings of the run that a topic opens with (its “first view”). That run has
//! a script of actions, its experiment, which must survive the move of a slider.

use crate::tier;
use explainer::player::Change;
use explainer::{Kind, Player, Registration};
use teaching::snapshots::first_view;

/// Moves a slider there and back. Returns whether all actions that it does not contradict were
/// impossible there.
fn erases_experiment(topic: &Registration, first: &dyn Player, index: usize, value: i64) -> bool {
    let mut player = first.duplicate();
    player.begin(Change::Setting(index, value)).unwrap();
    let planned = player.link().actions.len();
    while player.work() {}
    let kept = player.link().actions.len();
    let script = first.link().actions;
    let key = first.schema()[index].key;
    // A newly opened link knows nothing of skipped actions, and complains of each impossible one.
    let (reopened, complaints) = (topic.entry.open)(&player.link());
    assert_eq!(complaints, [], "{key}={value} keeps an impossible action");
    assert_eq!(
        reopened.digest(),
        player.digest(),
        "{key}={value} runs other actions than its link lists"
    );
    player.begin(Change::Setting(index, first.setting_value(index))).unwrap();
    assert_eq!(player.link().actions, script, "{key}={value} and back");
    planned > 0 && kept == 0
}

pub fn every_slider_keeps_the_experiment_of_the_first_view(topic: &Registration) {
    let first = first_view(topic.entry);
    let schema = first.schema();
    let sliders = (0..schema.len()).filter(|i| matches!(schema[*i].kind, Kind::Number { .. }));
    let (folded, main): (Vec<_>, Vec<_>) =
        sliders.filter(|i| first.setting_matters(*i)).partition(|i| first.is_setting_folded(*i));
    for index in main.iter().copied().chain(tier::sample(folded)) {
        let spec = &schema[index];
        let value = first.setting_value(index);
        let next = if value < spec.range().1 { value + 1 } else { value - 1 };
        assert!(
            !erases_experiment(topic, &*first, index, next),
            "{}={next} leaves no action of the first view",
            spec.key
        );
    }
    // At a slider's lower end, an action may lose its server. It has to come back.
    for index in main {
        erases_experiment(topic, &*first, index, schema[index].range().0);
    }
}

/// Users can search for a setting by its name in the real system, such as `min.insync.replicas`.
pub fn every_real_name_leads_to_a_setting_that_matters(topic: &Registration) {
    let first = first_view(topic.entry);
    let index_of = |key: &str| first.schema().iter().position(|spec| spec.key == key).unwrap();
    for real in first.real_names() {
        let mut player = first.duplicate();
        for needed in &real.needs {
            player.begin(Change::Setting(index_of(needed.key), needed.value)).unwrap();
        }
        assert!(
            player.setting_matters(index_of(real.key)),
            "{} has no effect in the first view: add `needing`",
            real.name
        );
    }
}
