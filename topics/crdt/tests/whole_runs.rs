//! Whole runs: typing, limits, and random edits under the rules that promise agreement.
//!
//! A run is given as a link: settings, then `do=` with timed actions, and `t=` for the second at
//! which it stops. In an action such as `edit(1,0,0,abc)`, the first number is the replica.

use super::runs;
use draw::scene::Shape;
use explainer::{Edit, Parts, Player, View};
use sim::SECOND;
use sim::random::stream;

fn texts(player: &dyn Player) -> Vec<String> {
    player.text_fields().into_iter().map(|field| field.text).collect()
}

#[test]
fn any_text_that_is_typed_reaches_all_replicas_and_survives_its_link() {
    const TYPED: &str = " a,b);c&d=%20 [x](y) 語🙂\t";
    for rule in ["crdt", "ot"] {
        let mut player = runs::run(&format!("crdt?text={rule}&t=0"));
        let field = &player.text_fields()[1];
        let action =
            field.action(&field.text, &Edit { position: 4, deleted: 3, inserted: TYPED.into() });
        player.act(&action).expect("a possible edit");
        player.seek(player.end());
        assert_eq!(texts(&*player), vec![format!("the {TYPED}"); 3]);
        assert_eq!(texts(&*runs::run(&link::write(&player.link())[2..])), texts(&*player));
    }
}

#[test]
fn text_beyond_the_limit_is_refused_whole() {
    let mut player = runs::run("crdt?start=empty&t=0");
    player.act(&format!("edit(1,0,0,{})", "x".repeat(1_998))).expect("within the limit");
    let why = player.act("edit(2,0,0,abc)").expect_err("beyond the limit");
    assert!(why.contains("2,000 characters") && why.contains("2 are left"), "{why}");
    assert_eq!(texts(&*player)[1], "");
}

#[test]
fn replicas_agree_after_random_edits_outages_delays_and_repeats() {
    let rules = [
        "text=crdt",
        "text=ot",
        "type=counter",
        "type=register",
        "type=register&register=mv",
        "type=set",
    ];
    for (seed, rule) in (0..30).zip(rules.iter().cycle()) {
        let mut random = stream(seed, "faults");
        let mut player = runs::run(&format!("crdt?{rule}&edits=60&skew=3&seed={seed}&t=0"));
        for second in 1..60 {
            let site = 1 + random.below(4);
            let other = 1 + random.below(4);
            let delay = 100 + random.below(9_000);
            let faults =
                ["offline", "online", "online", "repeat"].map(|fault| format!("{fault}({site})"));
            let action = faults.get(random.below(6) as usize).cloned();
            player.seek(second * SECOND);
            // Some random actions are impossible and get refused, which does no harm.
            let _ = player.act(&action.unwrap_or(format!("delay({site},{other},{delay})")));
        }

        // Reconnect every site, and replay the run to its end. `[2..]` drops the link's `#/`.
        for site in 1..=4 {
            let _ = player.act(&format!("online({site})"));
        }
        let link = link::write(&link::Link { at: None, ..player.link() });
        assert_eq!(runs::value_of(&link[2..], "values"), 1.0, "{link}");
        assert!(
            !runs::broken(&link[2..])
                .iter()
                .any(|check| ["agree", "exact", "meant"].contains(check)),
            "{link}"
        );
    }
}

#[test]
fn transformation_without_a_server_is_right_for_two_replicas() {
    for seed in 0..10 {
        assert_eq!(
            runs::broken(&format!("crdt?text=peers&replicas=2&edits=120&delay=5000&seed={seed}")),
            [""; 0]
        );
    }
}

#[test]
fn shares_keep_a_stock_above_zero_that_a_plain_counter_oversells() {
    let sales = "type=counter&stock=4&do=0:subtract(1,2);0:subtract(2,2);0:subtract(3,1)";
    assert_eq!(runs::broken(&format!("crdt?{sales}")), ["floor"]);
    assert_eq!(runs::value_of(&format!("crdt?{sales}"), "a"), -1.0);
    assert_eq!(runs::broken(&format!("crdt?counter=bounded&{sales}")), [""; 0]);
    assert_eq!(runs::value_of(&format!("crdt?counter=bounded&{sales}"), "refused"), 1.0);
}

#[test]
fn the_present_picture_has_no_state_from_before_a_merge() {
    let mut player = runs::run("crdt?type=set&set=union&replicas=2&do=0:put(1,milk)&t=3");
    let view =
        View { parts: Parts::named(player.parts(), &["present"]), ..View::sized(850.0, 470.0) };
    let scene = player.scene(&view);
    let count = |wanted: &str| {
        scene
            .shapes()
            .filter(|shape| matches!(shape, Shape::Text { text, .. } if text == wanted))
            .count()
    };
    assert_eq!([count("milk"), count("empty"), count("before merging")], [2, 0, 0]);
}
