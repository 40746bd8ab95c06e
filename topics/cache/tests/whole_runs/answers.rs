//! What the user sees after pressing a button.

use super::*;
use crate::picture::says;
use cache::subjects::SubjectKind;
use draw::scene::{Scene, Shape, Token};
use explainer::{Explainer, Player, SettingRules, View};

const STILL: &str = "rate=0&warm=0&clients=2";

fn open(query: &str) -> Box<dyn Player> {
    (cache::ENTRY.open)(&link::parse(&format!("#/cache?{query}")).0).0
}

fn press(run: &mut dyn Player, action: &str) {
    run.seek(run.ready_at(action));
    run.act(action).unwrap();
}

fn frame(run: &mut dyn Player, at: Micros) -> Scene {
    run.seek(at);
    run.scene(&View { parts: run.first_parts(), ..View::sized(900.0, 440.0) })
}

fn at_rest(run: &mut dyn Player) -> Scene {
    let rest = run.settled_at();
    frame(run, rest)
}

#[test]
fn the_note_follows_an_action_until_playback_rests() {
    for moment in (0..700).step_by(45) {
        for (action, wordings) in [
            ("read(1,1)", &["so Ann wait", "Ann got", "Ann waited"][..]),
            ("write(2,1)", &["Ben raise", "Ben’s write"]),
            ("burst(20,1)", &["20 reads of the mug"]),
            ("flush", &["was emptied"]),
            ("crash(1)", &["node is down"]),
        ] {
            let mut run = open(World::META.first);
            run.seek(moment * MS);
            press(&mut *run, action);
            for at in [run.now() + 3 * MS, run.settled_at()] {
                let scene = frame(&mut *run, at);
                assert!(
                    wordings.iter().any(|wording| says(&scene, wording)),
                    "{action} at {moment} ms, seen at {at} µs"
                );
            }
        }
    }
}

#[test]
fn the_workload_yields_to_a_request_and_then_returns() {
    let mut run = open(World::META.first);
    press(&mut *run, "read(1,1)");
    let pressed = run.now();
    let [first, held, later] = [1, 40, 150].map(|ms| {
        let scene = frame(&mut *run, pressed + ms * MS);
        scene
            .hits()
            .filter_map(|(_, hit)| hit.subject)
            .filter(|subject| SubjectKind::Request.includes(*subject))
            .collect::<Vec<_>>()
    });
    assert!(first.len() == 1 && held == first && later.len() == 2, "{first:?} {held:?} {later:?}");
}

#[test]
fn two_quick_presses_are_a_miss_and_a_hit() {
    let mut run = open(STILL);
    press(&mut *run, "read(2,2)");
    press(&mut *run, "read(2,2)");
    assert!(says(&at_rest(&mut *run), "The shirt was a cache hit"));
}

#[test]
fn a_burst_shows_all_its_reads() {
    let scene = at_rest(&mut *open(&format!("{STILL}&do=1ms:read(1,1);30ms:burst(20,1)")));
    assert!(says(&scene, "20 reads of the mug: 20 hits") && says(&scene, "10 × hit"));
}

#[test]
fn a_note_says_why_a_request_waits_or_fails() {
    for (actions, words) in [
        ("pause(1,60);2ms:read(1,1)", "Ann is paused"),
        ("burst(20,2);2ms:read(1,1)", "waits in the database’s queue"),
        ("crash(1);2ms:read(1,1)", "Without a cache"),
        ("dbdown;2ms:read(1,1)", "failed. The database was down"),
        ("dbdown;2ms:crash(1)", "no cache can answer"),
    ] {
        assert!(
            says(&frame(&mut *open(&format!("{STILL}&do=1ms:{actions}")), 10 * MS), words),
            "{actions}"
        );
    }
}

#[test]
fn write_back_says_whether_a_crash_can_lose_a_write() {
    for (moment, before, after) in
        [(50, "Dirty", "took 1 write"), (110, "A flush is now saving", "lost no write")]
    {
        let mut run = open(&format!("{STILL}&write=back&do=1ms:write(1,1)"));
        assert!(says(&frame(&mut *run, moment * MS), before), "{before}");
        press(&mut *run, "crash(1)");
        assert!(says(&at_rest(&mut *run), after), "{after}");
    }
    let mut first = open(&World::META.first.replace("around", "back"));
    assert!(says(&frame(&mut *first, 135 * MS), "Write-back has yet to save"));
}

#[test]
fn a_faster_database_has_a_shorter_bar() {
    let [fast, slow] = [5, 24].map(|db| {
        let scene = at_rest(&mut *open(&format!("{STILL}&db={db}&do=1ms:read(1,1)")));
        let bars = scene.shapes().filter(
            |shape| matches!(shape, Shape::Rect { fill, .. } if *fill == Some(Token::Pink.into())),
        );
        bars.map(|shape| shape.bounds().2 - shape.bounds().0).fold(0.0, f32::max)
    });
    assert!(slow > 3.0 * fast, "{fast} and {slow} px");
}

#[test]
fn the_three_lanes_offer_only_what_they_show() {
    let buttons = |query| {
        run_until(query, 10 * MS)
            .action_buttons()
            .into_iter()
            .map(|button| button.act)
            .collect::<Vec<_>>()
    };
    assert_eq!(buttons("rate=0&lanes=on"), [Action::Write(2, 1), Action::Crash(1)]);
    assert_eq!(buttons("rate=0&lanes=on&crash=62&do=6ms:write(1,1)"), []);
}

#[test]
fn the_real_defaults_cause_no_warning() {
    let defaults = query_of(&Settings::new().real_defaults().values);
    assert!(parse_query(&format!("ttl=200&{defaults}")).0.caveats().is_empty());
}

#[test]
fn a_crash_lowers_the_ranked_hit_ratio_and_lost_writes_come_first() {
    let first = |query| run(query).key_results().remove(0);
    assert!(first("rate=80&crash=300").value.unwrap() < first("rate=80").value.unwrap() / 2.0);
    assert_eq!(first("rate=0&write=back&crash=20&do=1ms:write(1,1)").name, "lost writes");
}

#[test]
fn an_earlier_request_loses_its_badge() {
    let mut run = open(&format!("{STILL}&do=1ms:read(1,1);40ms:read(2,1)"));
    assert!(says(&frame(&mut *run, 30 * MS), "2 · miss"));
    let scene = at_rest(&mut *run);
    assert!(says(&scene, "earlier miss") && !says(&scene, "2 · miss"));
}

#[test]
fn the_write_strategy_shows_without_a_write() {
    for (strategy, step) in
        [("back", "database later"), ("delete", "delete entry"), ("set", "set entry")]
    {
        assert!(
            says(&at_rest(&mut *open(&format!("{STILL}&write={strategy}"))), step),
            "{strategy}"
        );
    }
}

#[test]
fn a_crash_after_the_workload_leaves_the_database_in_its_place() {
    let place = |scene: &Scene| {
        scene
            .hits()
            .find(|(_, hit)| hit.subject == Some(cache::subjects::DB))
            .map(|(_, hit)| format!("{hit:?}"))
            .unwrap()
    };
    let mut run = open(World::META.first);
    let before = at_rest(&mut *run);
    press(&mut *run, "crash(1)");
    let after = at_rest(&mut *run);
    assert!(says(&after, "Run longer"));
    assert_eq!(place(&before), place(&after));
}

#[test]
fn an_expired_dirty_entry_promises_no_miss() {
    let query = format!("{STILL}&write=back&do=1ms:write(1,1);5ms:expire(1);9ms:read(2,1)");
    assert!(says(&frame(&mut *open(&query), 6 * MS), "reads still get"));
    assert_eq!(user_reads(&run(&query)), [(1, 0, 1, Outcome::Hit)]);
}

#[test]
fn settings_learn_what_actions_have_changed() {
    let world = run("rate=0&unit=bytes&do=1ms:resize(3);2ms:slowdb(5)");
    assert_eq!(query_of(&world.present_values()), "capacity=3&db=100");
    assert!(world.key_results().iter().all(|result| result.value.is_some()));
}
