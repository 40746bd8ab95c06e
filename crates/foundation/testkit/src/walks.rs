//! Random walks: simulated readers do anything that the page allows, in runs with all kinds of
//! settings. Each test takes a few hundred to a few thousand steps.
//!
//! `WALK_STEPS=5000 cargo test --profile walk walks -- --nocapture` takes a longer walk, and
//! `WALK_SEED=7` another one. The profile `walk` has overflow checks.

use crate::facts::RunFacts;
use crate::{steps, tier};
use draw::motion::lerp;
use draw::scene::Scene;
use explainer::Registration;
use explainer::player::Change;
use explainer::{
    Assignment, Drag, Drawn, Entry, Gesture, Kind, Measured, Player, SettingSpec, Verdict, View,
};
use link::Link;
use parsers::paste;
use sim::random::{Stream, stream};
use sim::time;
use std::collections::{BTreeMap, BTreeSet};

/// A walk of this many steps reports the actions that it has not reached.
const LONG_WALK: u64 = 5_000;

fn environment(name: &str, default: u64) -> u64 {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(default)
}

/// Counts of what has happened during a walk.
#[derive(Default)]
struct Tally {
    runs: u64,
    done: u64,
    refused: u64,
    /// The names of all actions that were done.
    words: BTreeSet<String>,
    /// How often each check has failed.
    broken: BTreeMap<&'static str, u64>,
    /// How often each required check has passed.
    held: BTreeMap<&'static str, u64>,
    most_events: usize,
    most_branches: usize,
}

/// An explainer's action names and argument counts, parsed from its error messages.
pub fn vocabulary(player: &mut dyn Player) -> Vec<(String, usize)> {
    let why = player.act("no-such-action").expect_err("there is no such action");
    let (_, words) = why.split_once("the actions are ").expect("a list of the actions");
    let words: Vec<String> = words.split(", ").map(String::from).collect();
    let mut out = Vec::new();
    for word in words {
        // Seven arguments are too many for any action. The error message says how many the action
        // needs.
        let why = player.act(&format!("{word}(1,1,1,1,1,1,1)")).expect_err("too many");
        let count = if why.contains(" takes no values") {
            Some(0)
        } else {
            why.split_once(" needs ").and_then(|(_, rest)| rest.split(' ').next()?.parse().ok())
        };
        out.push((word, count.unwrap_or_else(|| panic!("{why}"))));
    }
    out
}

fn pick<'a, T>(random: &mut Stream, all: &'a [T]) -> &'a T {
    &all[random.below(all.len() as u32) as usize]
}

/// A random action argument: usually the number of an existing subject, such as a server, and
/// sometimes nonsense.
fn argument(random: &mut Stream, names: &[String]) -> String {
    const ODD: &[&str] = &[
        "0",
        "4294967295",
        "4294967296",
        "-1",
        "",
        "1e9",
        "NaN",
        "99999999999999999999",
        "%00",
        "%F0%9F%98%80",
        "{a}b",
        "%2C",
        "ABCDEFGHI",
        "zzz",
        "9",
        "1.5",
        " 1",
        "١",
    ];
    const WORDS: &[&str] = &[
        "x",
        "y",
        "A",
        "AB",
        "12",
        "orders",
        "payments",
        "emails",
        "user:1",
        "users",
        "posts",
        "30",
        "peak = 9000 posts/s by users",
    ];
    match random.below(20) {
        0 => (*pick(random, ODD)).to_string(),
        1..=4 => (*pick(random, WORDS)).to_string(),
        // Uses the name of something in the picture as the argument.
        7 if !names.is_empty() => pick(random, names).clone(),
        8..=9 if !names.is_empty() => {
            format!("{} = 9000 by {}", pick(random, names), pick(random, names))
        }
        5..=6 => random.below(1_200).to_string(),
        _ => (1 + random.below(7)).to_string(),
    }
}

fn action(random: &mut Stream, player: &dyn Player, words: &[(String, usize)]) -> String {
    match random.below(20) {
        // In 8 of 20 cases, chooses an action that the page offers.
        0..=7 => {
            let buttons = player.action_buttons();
            if buttons.is_empty() { "?".into() } else { pick(random, &buttons).act.clone() }
        }
        // Repeats an action of the run, because few random arguments are valid.
        8..=9 => {
            let actions = player.link().actions;
            if actions.is_empty() { "?".into() } else { pick(random, &actions).1.clone() }
        }
        10..=18 => {
            let (word, count) = pick(random, words);
            let names: Vec<String> =
                player.followable().into_iter().filter_map(|it| player.subject_name(it)).collect();
            let arguments: Vec<String> = (0..*count).map(|_| argument(random, &names)).collect();
            if arguments.is_empty() {
                word.clone()
            } else {
                format!("{word}({})", arguments.join(","))
            }
        }
        _ => {
            let (word, _) = pick(random, words);
            let odd = [
                format!("{word}("),
                format!("{word})"),
                format!("{word}(1"),
                format!(" {word} "),
                word.to_uppercase(),
            ];
            pick(random, &odd).clone()
        }
    }
}

/// A random value for a setting. If `wild` is true, any valid value is possible, and most values
/// are the minimum or maximum.
fn value(random: &mut Stream, spec: &SettingSpec, wild: bool) -> i64 {
    let (min, max) = spec.range();
    if wild && random.below(2) == 0 {
        return if random.below(2) == 0 { min } else { max };
    }
    let most =
        if wild || !matches!(spec.kind, Kind::Number { .. }) { max } else { max.min(min + 60) };
    min + (random.next_u64() % (most - min + 1).unsigned_abs()) as i64
}

/// Checks that all shapes are inside the picture.
pub fn assert_shapes_inside(scene: &Scene, at: &str) {
    for shape in scene.shapes() {
        let fits = steps::is_inside(shape, scene);
        assert!(fits, "{at}: {shape:?} leaves the {} × {} frame", scene.width, scene.height);
    }
}

fn fragment(player: &dyn Player) -> String {
    link::write(&player.link())
}

/// Says whether the model promises a check for a run's settings and actions.
pub type MustHold = fn(&RunFacts, &str) -> bool;

struct Walk<'a> {
    topic: &'a Registration,
    must_hold: MustHold,
    random: Stream,
    tally: Tally,
}

impl Walk<'_> {
    /// Walks through one run and returns the number of steps.
    fn run(&mut self, number: u64, most: u64) -> u64 {
        let Walk { topic, must_hold, random, tally } = self;
        let entry = topic.entry;
        let slug = entry.meta.slug;
        tally.runs += 1;
        let (mut player, _) = (entry.open)(&Link { slug: slug.into(), ..Link::default() });
        let words = vocabulary(&mut *player);
        // One run in twelve has extreme settings. It is short, because its steps may take long.
        let wild = number % 12 == 11;
        if wild && !player.schema().is_empty() {
            for _ in 0..1 + random.below(3) {
                let i = random.below(player.schema().len() as u32) as usize;
                let to = value(random, &player.schema()[i], true);
                player.set_setting(i, to);
            }
        } else if number % 4 == 2 {
            // One run in four starts from a lesson, because random actions rarely reach states such
            // as a held lock.
            player = pick(random, &steps::steps(topic).collect::<Vec<_>>()).begun();
        } else if !number.is_multiple_of(12) {
            for i in 0..player.schema().len() {
                if random.below(4) == 0 {
                    let to = value(random, &player.schema()[i], false);
                    player.set_setting(i, to);
                }
            }
        }
        let steps = if wild { 12 } else { 20 + u64::from(random.below(60)) }.min(most);
        for _ in 0..steps {
            let before = fragment(&*player);
            let stepped = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
                step(topic, &mut player, random, tally, &words, wild);
                check_promises(&*player, *must_hold, tally);
            }));
            if let Err(why) = stepped {
                eprintln!("{slug}, run {number}: after {before}");
                std::panic::resume_unwind(why);
            }
        }
        tally.most_branches = tally.most_branches.max(player.branches().len());
        tally.most_events = tally.most_events.max(player.all_events().len());
        assert!(player.end() <= time::MAX);
        steps
    }
}

/// Performs one random user interaction. Each arm's range is its probability in percent.
fn step(
    topic: &Registration,
    player: &mut Box<dyn Player>,
    random: &mut Stream,
    tally: &mut Tally,
    words: &[(String, usize)],
    wild: bool,
) {
    let entry = topic.entry;
    let pace = entry.meta.pace;
    let end = player.end();
    let now = player.now();
    let somewhere = |random: &mut Stream, end: u64| random.next_u64() % (end + 1);
    match random.below(100) {
        0..=49 => {
            let text = action(random, &**player, words);
            let before = player.digest();
            match player.act(&text) {
                Ok(()) => {
                    tally.done += 1;
                    tally
                        .words
                        .insert(text.trim().split('(').next().unwrap_or_default().to_string());
                }
                Err(why) => {
                    tally.refused += 1;
                    assert!(!why.trim().is_empty(), "{text} is refused without a message");
                    assert_eq!(player.digest(), before, "{text} was refused, but changed the run");
                }
            }
            assert_eq!(player.now(), now, "an action changed the current moment");
        }
        50..=64 => player.seek(now + u64::from(random.below(100)) * pace / 50),
        // Jumps to the next event.
        65..=69 => player.seek(
            player.all_events().iter().map(|event| event.at).find(|at| *at > now).unwrap_or(end),
        ),
        // Seeking away and back must restore the same state.
        70..=76 => {
            let before = player.digest();
            for _ in 0..1 + random.below(2) {
                player.seek(somewhere(random, end));
            }
            let there = somewhere(random, end);
            player.seek(now);
            assert_eq!(
                player.digest(),
                before,
                "after seeking away and back to {now}, the run is different"
            );
            player.seek(there);
        }
        77..=79 => {
            player.undo();
        }
        80..=81 => {
            let count = player.branches().len() as u32;
            player.apply(Change::Branch(random.below(count + 1) as usize)).unwrap();
        }
        82..=84 if player.schema().is_empty() => {}
        82..=84 => {
            let i = random.below(player.schema().len() as u32) as usize;
            let to = value(random, &player.schema()[i], wild);
            player.set_setting(i, to);
        }
        85 => player.apply(Change::Seed(random.next_u64())).unwrap(),
        86 => player.set_follow(pick_subject(&**player, random)),
        87..=90 => assert_link_opens_same_run(entry, &**player),
        91 => compare(&**player, random),
        92..=95 => look_at_everything(&mut **player, random),
        96..=97 => type_text(&mut **player, random),
        98 => load_example(topic, &mut **player, random),
        _ => match random.below(4) {
            0 => player.apply(Change::Reset).unwrap(),
            _ => player.seek(end),
        },
    }
    assert!(player.now() <= player.end(), "the current moment is after the end");
    assert!(player.branches().iter().filter(|branch| branch.current).count() == 1);
}

fn pick_subject(player: &dyn Player, random: &mut Stream) -> Option<draw::scene::Subject> {
    let all = player.followable();
    if all.is_empty() { None } else { Some(*pick(random, &all)) }
}

/// Checks that the run's link opens the same run.
pub fn assert_link_opens_same_run(entry: &Entry, player: &dyn Player) {
    let text = fragment(player);
    let (parsed, mut bad) = link::parse(&text);
    let (copy, more) = (entry.open)(&parsed);
    bad.extend(more);
    if player.data_missing_from_link().is_some() {
        assert!(!bad.is_empty(), "{text} leaves out data without a message");
        return;
    }
    // Ignore the expected message that the followed subject no longer exists.
    bad.retain(|bad| !bad.part.starts_with("follow="));
    assert!(bad.is_empty(), "{text}: {bad:?}");
    assert_eq!(
        (copy.now(), copy.end(), copy.seed()),
        (player.now(), player.end(), player.seed()),
        "{text}"
    );
    assert_eq!(copy.digest(), player.digest(), "{text}");
    if copy.followed() == player.followed() {
        assert_eq!(fragment(&*copy), text);
    }
}

/// Opens another run beside this one, as the page does for a comparison, and reads what the page
/// would show.
fn compare(player: &dyn Player, random: &mut Stream) {
    let mut link = player.link();
    let versus = player.suggested_comparison().second_run;
    let spelt =
        |spec: &SettingSpec| Some((spec.key.to_string(), spec.write(spec.value_in(&versus)?)));
    link.parts.extend(player.schema().iter().filter_map(spelt));
    let (mut other, _) = player.open_beside(&link);
    other.seek(player.now());
    assert_shapes_inside(&other.scene(&View::sized(420.0, 560.0)), &fragment(&*other));
    let _ = (other.checks(), other.readouts(), random.next_u32());
}

/// Reads everything that the page shows, and drags something in the picture.
fn look_at_everything(player: &mut dyn Player, random: &mut Stream) {
    let at = fragment(player);
    let (width, height) =
        *pick(random, &[(320.0, 640.0), (500.0, 700.0), (815.0, 560.0), (1_240.0, 800.0)]);
    let lit = pick_subject(player, random);
    let view = View { focus: lit, follow: player.followed(), ..View::sized(width, height) };
    assert_shapes_inside(&player.scene(&view), &at);
    if let Some(diagram) = player.diagram(&view) {
        assert_shapes_inside(&diagram, &at);
    }
    assert!(!player.events().is_empty(), "{at}: there is no event");
    assert!(
        player.all_events().windows(2).all(|pair| pair[0].at <= pair[1].at),
        "{at}: events out of order"
    );
    for readout in player.readouts() {
        assert!(
            readout.value.is_none_or(f64::is_finite),
            "{at}: {} is {:?}",
            readout.key,
            readout.value
        );
        assert!(
            !readout.text.contains("NaN") && !readout.text.contains("inf"),
            "{at}: {} {}",
            readout.key,
            readout.text
        );
    }
    let _ = (
        player.charts(),
        player.describe(),
        player.table(),
        [player.simulator_limits(), player.caveats()].concat(),
        player.still_until(),
    );
    if let Some(subject) = lit {
        assert!(player.subject_name(subject).is_some(), "{at}: {subject:?} has no name");
        let _ = (
            player.state_history(subject),
            player.subject_state(subject),
            player.describe_subject(subject),
            player.subject_colour(subject),
        );
    }
    drag_something(player, random, &view, (width, height), &at);
}

/// Drags along a random line in a picture of this size, and applies what the topic makes of that.
fn drag_something(
    player: &mut dyn Player,
    random: &mut Stream,
    view: &View,
    (width, height): (f32, f32),
    at: &str,
) {
    let mut random_point =
        || (random.below(width as u32) as f32, random.below(height as u32) as f32);
    let from = random_point();
    let to = random_point();

    // Few points are on an object that can be dragged, so search the line for one.
    let mut points_on_line = (0..20)
        .map(|nth| nth as f32 / 20.0)
        .map(|share| (lerp(from.0, to.0, share), lerp(from.1, to.1, share)));
    let grip = points_on_line.find(|point| player.gesture(view, *point) == Some(Gesture::Drag));
    if let Some(from) = grip {
        for to in [to, (-50.0, -50.0), (width + 50.0, height + 50.0)] {
            assert_shapes_inside(
                &player.scene(&View { drag: Some(Drag { from, to }), ..view.clone() }),
                at,
            );
        }
    }
    match player.stroke(view, grip.unwrap_or(from), to) {
        Ok(Drawn::Act(act)) => drop(player.act(&act)),
        Ok(Drawn::Command(command)) => drop(player.command(&command)),
        Ok(Drawn::Set(settings)) => {
            for Assignment { key, value, .. } in settings {
                let i = player
                    .schema()
                    .iter()
                    .position(|spec| spec.key == key)
                    .expect("a setting there is");
                player.set_setting(i, value);
            }
        }
        Err(_) => {}
    }
}

/// Types into the explainer's text, if it has one.
fn type_text(player: &mut dyn Player, random: &mut Stream) {
    const PARTS: &[&str] = &[
        "a",
        "b = ",
        "= ",
        " + ",
        " × ",
        " / ",
        "3..40 M users",
        "2 kB/user/day",
        "\n",
        "\n    ",
        " in TB",
        "series(a; b)",
        "99.9%",
        "# published: 3 TB",
        "budget 20 ms",
        "all of 100 × ",
        "10 ms p99 60 ms",
        "hit 90%, else:",
        "fibre Paris to Tokyo",
        "first of 2 × ",
        "(",
        "-",
        "1e99",
        "0",
        "\u{202e}",
        "\t",
    ];
    if player.text_label().is_empty() {
        return;
    }
    let mut text: Vec<char> = player.annotated_text().text.chars().collect();
    for _ in 0..1 + random.below(3) {
        let at = random.below(text.len() as u32 + 1) as usize;
        match random.below(3) {
            0 => text.truncate(at),
            1 => drop(text.drain(at..(at + random.below(9) as usize).min(text.len()))),
            _ => drop(text.splice(at..at, pick(random, PARTS).chars())),
        }
    }
    let text: String = text.into_iter().collect();
    player.set_text(&text);
    for _ in 0..random.below(4) {
        player.refine();
    }
    if let Some(probe) = player.probes().first() {
        player.store_measurement(
            probe.key,
            Measured { low: f64::NAN, middle: 0.0, high: f64::INFINITY },
        );
    }
    assert_eq!(player.annotated_text().text, text);
}

/// Loads the explainer's example data, if it has any.
fn load_example(topic: &Registration, player: &mut dyn Player, random: &mut Stream) {
    let all = topic.imports;
    if all.is_empty() {
        return;
    }
    let import = pick(random, all);
    let imported =
        paste::read(import, import.example.as_bytes()).result.expect("the example is understood");
    if imported.data.is_some() {
        assert_eq!(player.use_imported_data(imported), []);
    }
}

/// Asserts that all required checks pass, and that each failed check reports when and why it
/// failed.
fn check_promises(player: &dyn Player, must_hold: MustHold, tally: &mut Tally) {
    let facts = RunFacts::of(player);
    for check in player.all_checks() {
        match &check.verdict {
            Verdict::Holds => {
                let times_held = tally.held.entry(check.key).or_default();
                if must_hold(&facts, check.key) {
                    *times_held += 1;
                }
            }
            Verdict::Broken(at, why) => {
                assert!(*at <= player.end() && !why.is_empty(), "{}: {at} {why}", check.key);
                let text = fragment(player);
                assert!(
                    !must_hold(&facts, check.key),
                    "“{}” must hold: {why} ({at} µs) in {text}",
                    check.claim
                );
                *tally.broken.entry(check.key).or_default() += 1;
            }
        }
    }
}

/// Walks through random runs of an explainer. `full_steps` is the number of steps in the slow
/// tests, and should take a few seconds.
pub fn walk(topic: &Registration, full_steps: u32, must_hold: MustHold) {
    let steps = environment("WALK_STEPS", tier::count(full_steps).into());
    let seed = environment("WALK_SEED", 1);
    let entry = topic.entry;
    let slug = topic.entry.meta.slug;
    let mut walk = Walk { topic, must_hold, random: stream(seed, slug), tally: Tally::default() };
    let mut taken = 0;
    let mut number = 0;
    while taken < steps {
        taken += walk.run(number, steps - taken);
        number += 1;
    }
    let tally = &walk.tally;
    println!(
        "{slug}: {taken} steps in {} runs; {} actions done, {} refused; at most {} events and {} \
         branches in a run; failed checks that may fail: {:?}; checks that must hold and did: {:?}",
        tally.runs,
        tally.done,
        tally.refused,
        tally.most_events,
        tally.most_branches,
        tally.broken,
        tally.held
    );
    if taken < LONG_WALK {
        return;
    }
    // Some actions need a rare state, and some belong to another topic with the same simulation.
    let (mut player, _) = (entry.open)(&Link { slug: slug.into(), ..Link::default() });
    let words = vocabulary(&mut *player).into_iter().map(|(word, _)| word);
    let (done, missed): (Vec<_>, Vec<_>) = words.partition(|word| tally.words.contains(word));
    println!("{slug}: actions never done: {missed:?}");
    assert!(!done.is_empty(), "{slug}: every action of the walk was refused");
}
