//! Tests of the article's shop: it can be edited like any design, and its controls do what the
//! article says.

use explainer::Player;
use explainer::form::Command;
use teaching::lesson::Condition;

fn open(query: &str) -> Box<dyn Player> {
    testkit::steps::open(&design::REGISTRATION, query).0
}

#[test]
fn an_edit_keeps_the_article_s_settings_and_can_overrule_them() {
    let mut player = open("shop=simple&machines=4&replicas=1");
    assert!(player.annotated_text().text.contains("machines=4"));
    player.command(&Command::new("design/set/web/machines", "1")).unwrap();
    assert_eq!(player.annotated_text().text, open("shop=simple&replicas=1").annotated_text().text);
    testkit::walks::assert_link_opens_same_run(&design::ENTRY, &*player);
}

#[test]
fn the_article_s_settings_change_no_other_design() {
    for other in ["example=web-site", "challenge=busy", "design=web:%20service"] {
        assert_eq!(
            open(&format!("shop=simple&machines=4&{other}")).annotated_text().text,
            open(other).annotated_text().text
        );
    }
}

#[test]
fn the_controls_do_what_the_article_says() {
    // Each line has a link's query, ` | `, and conditions on the readouts of its run.
    let claims =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/claims.txt")).unwrap();
    let mut wrong = Vec::new();
    for line in claims.lines().filter(|line| !line.starts_with('#')) {
        let (query, conditions) = line.split_once(" | ").expect(line);
        let player = open(query);
        if !conditions.split(", ").all(|text| Condition::read(text).unwrap().is_met(&*player)) {
            let named =
                player.readouts().into_iter().filter(|readout| conditions.contains(readout.key));
            wrong.push(format!(
                "{line}: {:?}",
                named.map(|readout| (readout.key, readout.text)).collect::<Vec<_>>()
            ));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_released_step_runs_the_design_that_it_was_released_with() {
    let figures = |player: &dyn Player| {
        player.readouts().into_iter().map(|readout| readout.value).collect::<Vec<_>>()
    };
    for line in include_str!("released_step_designs.txt").lines() {
        let (name, query) = line.split_once(' ').expect(line);
        let step = testkit::steps::steps(&design::REGISTRATION).find(|at| at.name() == name);
        let shown = step.expect(name).ended();
        let mut released = open(query);
        released.seek(shown.now());
        assert_eq!(figures(&*shown), figures(&*released), "{name}");
    }
}
