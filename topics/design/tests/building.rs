//! Tests that use the form and the picture as a reader would. `press` sends the commands of the
//! form's controls, and `verdict` reads what the form says about the design.

use super::runs::run;
use design::examples::EXAMPLES;
use design::model::{CHALLENGES, Kind, MOST_BYTES};
use design::workbench::{Run, part_subject};
use explainer::form::{Cell, Command, Control, TextStyle};
use explainer::{Parts, Player, View};
use sim::SECOND;
use testkit::walks::{assert_link_opens_same_run, assert_shapes_inside};

/// Sends commands, each `key` or `key=value`, and finishes the work that they start.
pub fn press(player: &mut dyn Player, commands: &[&str]) {
    for command in commands {
        let (key, value) = command.split_once('=').unwrap_or((command, ""));
        player.command(&Command::new(key, value)).unwrap_or_else(|why| panic!("{command}: {why}"));
    }
    while player.refine() {}
}

pub fn controls(player: &dyn Player) -> Vec<Control> {
    player.form().expect("a form").controls
}

/// The form's verdict: its first text that is marked as good, doubtful or bad.
pub fn verdict(player: &dyn Player) -> (TextStyle, String) {
    for control in controls(player) {
        if let Control::Text(text) = control
            && matches!(text.text_style, TextStyle::Good | TextStyle::Doubtful | TextStyle::Bad)
        {
            return (text.text_style, text.text);
        }
    }
    panic!("the form has no verdict");
}

pub fn says(player: &dyn Player, words: &str) -> bool {
    controls(player)
        .iter()
        .any(|control| matches!(control, Control::Text(text) if text.text.contains(words)))
}

fn figure_at_end(player: &mut dyn Player, key: &str) -> String {
    player.seek(player.end());
    player.readouts().into_iter().find(|readout| readout.key == key).expect("such a figure").text
}

#[test]
fn a_shortener_is_built_from_nothing_broken_mended_and_shared() {
    let player = &mut *run("design");
    press(player, &["nothing"]);
    assert!(verdict(player).1.contains("Add a service"));
    press(player, &["design/add/service"]);
    assert!(verdict(player).1.contains("database"));
    press(player, &["design/add/database"]);
    assert_eq!(verdict(player).0, TextStyle::Good);

    press(player, &["design/set/users/rate=4000", "design/set/users/writes=1%"]);
    assert!(verdict(player).1.contains("“app” is the bottleneck"));
    press(player, &["design/set/app/machines=4"]);
    assert!(verdict(player).1.contains("“db” is the bottleneck"));
    press(player, &["design/add/cache", "design/add/balancer"]);
    assert_eq!(verdict(player).0, TextStyle::Good);

    press(player, &["page/Test", "break"]);
    assert!(says(player, "Single points of failure: balancer, db"));
    press(
        player,
        &["design/set/balancer/machines=2", "design/set/db/replicas=2", "page/Test", "break"],
    );
    assert!(says(player, "No single point of failure"));
    assert_link_opens_same_run(&design::ENTRY, player);
}

#[test]
fn an_overloaded_design_gets_advice_that_fits_and_no_all_clear() {
    let player = &mut *run("design");
    player.set_text(
        "users: clients rate=2900/s skew=0 -> app\n\
         app: service machines=3 -> cache, db\n\
         cache: cache\n\
         db: database",
    );
    press(player, &["page/Test", "break"]);
    assert!(verdict(player).1.contains("A larger cache"), "{}", verdict(player).1);
    assert!(says(player, "cannot tell whether these parts survive"));
    assert!(!says(player, "No single point of failure"));
}

#[test]
fn a_database_behind_a_crashed_cache_gets_advice_on_the_cache() {
    let player = &mut *run("design");
    player.set_text(
        "users: clients rate=2900/s -> app\n\
         app: service machines=5 -> cache, db\n\
         cache: cache\n\
         db: database\n\
         fault at 1s: crash cache",
    );
    press(player, &[]);
    assert!(says(player, "A machine of the cache is down"), "{}", verdict(player).1);
}

#[test]
fn every_kind_of_part_is_joined_when_it_is_added() {
    // The example has its balancer, and no queue for workers.
    for kind in Kind::ALL.into_iter().filter(|kind| !matches!(kind, Kind::Workers | Kind::Balancer))
    {
        for selected in 0..5 {
            let run = Run::new(EXAMPLES[0].text, None, 1);
            let add = Command::new(&format!("design/add/{}", kind.word()), "");
            let text = design::workbench::command(&run, Some(part_subject(selected)), &add)
                .expect("room for it")
                .text;
            // A queue is complete only with its workers.
            let workers = Command::new("design/add/workers", "");
            let finished = || {
                design::workbench::command(&Run::new(&text, None, 1), None, &workers)
                    .expect("room")
                    .text
            };
            let text = if kind == Kind::Queue { finished() } else { text };
            let problems = design::model::read(&text).problems;
            assert!(
                problems
                    .iter()
                    .all(|problem| !problem.stops
                        && !problem.sentence.contains("No request reaches")),
                "{text}"
            );
        }
    }
}

#[test]
fn the_buttons_of_the_analyses_play_the_runs_that_they_report() {
    let player = &mut *run("design?example=database");
    player.set_text(&(player.annotated_text().text + "fault at 1s: crash db\n"));
    press(player, &["page/Test", "limit", "break"]);
    let rows = controls(player).into_iter().find_map(|control| match control {
        Control::Table { rows, .. } => Some(rows),
        _ => None,
    });
    let row = rows.expect("a table").into_iter().next().expect("a row");
    let [_, Cell::Words(result), Cell::Button(play)] = &row[..] else { panic!("{row:?}") };
    press(player, &[&play.key]);
    let failing: f64 = figure_at_end(player, "failing").parse().expect("a number");
    assert!(result.text.starts_with(&format!("{failing:.0}%")), "{failing}: {}", result.text);

    // The first two buttons that play a run belong to the search for the limit.
    let plays = player
        .form()
        .expect("a form")
        .commands()
        .into_iter()
        .filter(|command| command.key.starts_with("play/"));
    let misses_goals: Vec<_> = plays
        .take(2)
        .map(|play| {
            press(player, &[&play.key]);
            player.seek(player.end());
            press(player, &[]);
            says(player, "It misses")
        })
        .collect();
    assert_eq!(misses_goals, [false, true], "the runs below and above the limit");
}

#[test]
fn a_challenge_fixes_its_load_and_gives_a_verdict() {
    let player = &mut *run("design?challenge=busy&load=10");
    press(player, &[]);
    assert_eq!(verdict(player).0, TextStyle::Bad);
    for cheat in ["design/set/users/rate", "design/set/app/slots", "design/goal/machines"] {
        assert!(player.command(&Command::new(cheat, "100")).is_err());
    }
    player.set_text(&player.annotated_text().text.replace("rate=2000/s", "rate=1/s"));
    press(player, &[]);
    assert_eq!(verdict(player).0, TextStyle::Bad);
    press(player, &["design/set/app/machines=2"]);
    assert!(verdict(player).1.starts_with("Passed"));
    assert_link_opens_same_run(&design::ENTRY, player);
}

#[test]
fn every_example_meets_its_goals_and_fits_every_room() {
    for example in EXAMPLES {
        let player = &mut *run(&format!("design?example={}", example.slug));
        player.seek(player.end());
        assert_eq!(verdict(player).0, TextStyle::Good, "{}: {}", example.slug, verdict(player).1);
        for (width, height) in [(838.0, 384.0), (320.0, 240.0)] {
            assert_shapes_inside(
                &player.scene(&View { parts: Parts::ALL, ..View::sized(width, height) }),
                example.slug,
            );
        }
    }
    let largest =
        Run::new(design::examples::Example::find("marketplace").expect("an example").text, None, 1);
    assert_eq!((largest.design().parts.len(), largest.design().rate()), (30, 100_000));
}

#[test]
fn the_text_of_every_challenge_has_no_problem() {
    for challenge in CHALLENGES {
        assert!(
            Run::new(challenge.start, Some(&challenge.brief()), 1).can_run(),
            "{}",
            challenge.slug
        );
    }
}

#[test]
fn a_text_that_cannot_run_is_drawn_and_has_an_error_message() {
    let player = &mut *run("design");
    let chain: String =
        (0..40).map(|part| format!("s{part}: service machines=200 -> s{}\n", part + 1)).collect();
    let heap: String =
        (0..40).map(|part| format!("d{part}: database shards=64 replicas=5\n")).collect();
    for text in
        ["", "design 2", "app: servce", "a: cache -> a", &chain, &heap, &"#".repeat(MOST_BYTES + 1)]
    {
        player.set_text(text);
        player.seek(SECOND);
        assert!(player.annotated_text().notes.iter().any(|note| note.error.is_some()), "{text}");
        assert_eq!(verdict(player).0, TextStyle::Doubtful);
        for (width, height) in [(838.0, 384.0), (320.0, 240.0)] {
            let scene = player.scene(&View::sized(width, height));
            assert_shapes_inside(&scene, text);
            assert!(
                scene.shapes().any(|shape| matches!(shape, draw::scene::Shape::Text { .. })),
                "{text}"
            );
        }
    }
}

#[test]
fn the_suggested_machines_end_an_overload() {
    let player = &mut *run("design");
    player.set_text("users: clients rate=2900/s -> app\napp: service -> db\ndb: database shards=4");
    press(player, &["design/set/users/writes=1"]);
    assert!(player.annotated_text().text.contains("writes=1%"));
    assert!(player.command(&Command::new("design/set/users/writes", "0.1")).is_err());
    assert!(verdict(player).1.starts_with("It misses 2 goals. Errors"), "{}", verdict(player).1);
    let suggestion = player
        .form()
        .expect("a form")
        .commands()
        .into_iter()
        .find(|command| command.key.contains("app/machines/"));
    press(player, &[&suggestion.expect("a suggestion").key]);
    assert_eq!(verdict(player).0, TextStyle::Good);
}

#[test]
fn a_crash_stays_until_it_is_removed() {
    let player = &mut *run("design?example=database&do=2s:crash(db)&t=3");
    press(player, &[]);
    assert!(player.annotated_text().text.contains("fault at 2s: crash db machine 1"));
    press(player, &["design/set/db/shards=2", "design/set/db/shards=3"]);
    assert!(verdict(player).1.contains("Give it a replica"), "{}", verdict(player).1);
    press(player, &["design/no-fault/0"]);
    assert_eq!(verdict(player).0, TextStyle::Good);
}

#[test]
fn the_checks_agree_with_the_verdict() {
    for (link, text_style) in [
        ("design", TextStyle::Good),
        ("design?do=2s:crash(balancer)", TextStyle::Bad),
        ("design?challenge=money", TextStyle::Bad),
    ] {
        let player = &mut *run(link);
        player.seek(player.end());
        assert_eq!(verdict(player).0, text_style, "{link}");
        assert_eq!(
            player.checks().iter().all(|check| matches!(check.verdict, explainer::Verdict::Holds)),
            text_style == TextStyle::Good,
            "{link}"
        );
    }
}

#[test]
fn new_wires_and_workers_do_what_they_seem_to() {
    let player = &mut *run("design");
    player.set_text(
        "users: clients rate=100 -> cdn\ncdn: cdn -> app\napp: service -> files\nfiles: store",
    );
    press(
        player,
        &["design/join/cdn/files", "design/add/queue", "design/add/workers", "design/add/workers"],
    );
    let text = player.annotated_text().text;
    assert!(
        text.contains("cdn writes -> app reads -> files")
            && text.contains("workers-2: workers -> files"),
        "{text}"
    );
    assert_eq!(verdict(player).0, TextStyle::Good);
}

#[test]
fn a_design_that_meets_the_goals_of_a_challenge_is_told_why_it_does_not_pass() {
    let player = &mut *run("design?challenge=everything");
    player.set_text(
        "users: clients -> lb\nlb: balancer machines=4 -> app\napp: service machines=70 -> c, db\n\
         c: cache machines=14\ndb: database shards=46",
    );
    press(player, &[]);
    assert!(verdict(player).1.contains("go on failing"), "{}", verdict(player).1);
}

#[test]
fn workers_whose_long_jobs_pile_up_are_not_called_idle() {
    let described = run("design?shop=mail-queued&mail=5000&t=10").describe();
    assert!(described.contains("senders: 100% load"), "{described}");
}

#[test]
fn the_verdict_names_clients_that_the_sample_has_missed() {
    let player = &mut *run("design?example=video");
    assert!(verdict(player).1.contains("none from “creators”"));
    press(player, &["design/set/viewers/rate=5000"]);
    let (text_style, words) = verdict(player);
    assert!(text_style == TextStyle::Good && !words.contains("none from"), "{words}");
}
