//! Imports into the quorum explainer, through the same functions as on the page: measured delays,
//! fitted delays, and histories whose linearizability is checked and drawn.

use super::generated_log;
use draw::scene::{Scene, Shape};
use explainer::{Import, ImportAnalysis, Player, Tone};
use link::Link;
use parsers::paste::{Answer, Paste};
use proptest::prelude::*;
use sim::latency::Delay;
use sim::random::stream;

fn quorum() -> Box<dyn Player> {
    open("")
}

fn open(query: &str) -> Box<dyn Player> {
    let (player, complaints) = open_with_complaints(query);
    assert!(complaints.is_empty(), "{complaints:?}");
    player
}

fn open_with_complaints(query: &str) -> (Box<dyn Player>, Vec<link::Complaint>) {
    (quorum::ENTRY.open)(&link::parse(&format!("#/quorum?{query}")).0)
}

fn import(key: &str) -> &'static Import {
    quorum::REGISTRATION
        .imports
        .iter()
        .find(|import| import.key == key)
        .expect("an import of this name")
}

/// Feeds a paste to the import `key`, in several pieces.
fn read_in(key: &str, pieces: &[&[u8]]) -> Answer {
    let mut reader = Paste::of(import(key));
    pieces.iter().for_each(|piece| reader.push(piece));
    reader.finish()
}

fn read(key: &str, text: impl AsRef<[u8]>) -> Answer {
    read_in(key, &[text.as_ref()])
}

/// The numbers of the lines that the import rejected.
fn rejected_lines(imported: &Answer) -> Vec<u32> {
    imported.text.rejected().lines.iter().map(|(line, _)| *line).collect()
}

/// A run with the imported data, and the link to it.
fn run_with(imported: Answer) -> (Box<dyn Player>, Link) {
    let mut player = quorum();
    let complaints = player.use_imported_data(imported.result.unwrap_or_default());
    assert!(complaints.is_empty(), "{complaints:?}");
    let link = player.link();
    (player, link)
}

/// The value of the URL parameter `key`.
fn parameter(link: &Link, key: &str) -> Option<String> {
    link.parts.iter().find(|(part, _)| part == key).map(|(_, value)| value.clone())
}

/// Does some reads and writes, and returns the digest of the run at its end.
fn outcome(mut player: Box<dyn Player>) -> u64 {
    for act in ["write(1,x)", "read(2,x)", "write(2,x)", "read(1,x)"] {
        player.act(act).expect("always possible");
        player.seek(player.now() + 3_000);
    }
    player.seek(player.end());
    player.digest()
}

/// Opens the run's link as a new run, and returns the `outcome` of the new run.
fn outcome_by_link(player: &dyn Player) -> u64 {
    let text = link::write(&player.link());
    let (copy, complaints) =
        open_with_complaints(text.split_once('?').map_or("", |(_, query)| query));
    assert!(complaints.is_empty(), "{text}: {complaints:?}");
    outcome(copy)
}

/// Random delays in milliseconds, one for each line.
fn random_delays(delay: &Delay, n: usize) -> String {
    let mut chance = stream(5, "own");
    (0..n).map(|_| format!("{:.3}\n", delay.sample_ms(&mut chance))).collect()
}

#[test]
fn delay_lists_with_comments_units_and_bad_lines() {
    let text = "\u{feff}# ms\r\n\
                1.25\r\n\n  3 ms  \n\
                0.0004 # nothing\n\
                1e1\n\
                1,5\n\
                -2\n\
                fast\n\
                3600000\n\
                3600001\n\
                .5";
    let imported = read("delays", text);
    assert_eq!(rejected_lines(&imported), [8, 9, 11], "{:?}", imported.text.rejected().lines);
    assert!(
        imported.text.rejected().lines[0].1.contains("0 to 3,600,000 ms"),
        "{:?}",
        imported.text.rejected().lines
    );
    assert_eq!(
        imported.result.as_ref().expect("understood").summary,
        "7 delays; median 1.5 ms, 99th percentile 3,600,000 ms"
    );
    let (player, link) = run_with(imported);
    assert_eq!(parameter(&link, "delay").as_deref(), Some("own"));
    assert_eq!(parameter(&link, "own").as_deref(), Some("0,0.5,1.25,1.5,3,10,3600000"));
    assert!(
        player.events()[0].text.contains("your 7 samples: median 1.5 ms"),
        "{}",
        player.events()[0].text
    );
    assert_eq!(outcome_by_link(&*player), outcome(run_with(read("delays", text)).0));
}

#[test]
fn pasted_delays_play_with_the_two_of_three_replicas_that_the_findings_assume() {
    let mut player = teaching::snapshots::first_view(&quorum::ENTRY);
    let imported = read("delays", "300").result.unwrap().with_real_defaults(&*player, &[]);
    assert_eq!(player.use_imported_data(imported), []);
    player.seek(player.end());
    let readout = |key| player.readouts().into_iter().find(|readout| readout.key == key).unwrap();

    // 300 ms to the replicas and back, plus 1 ms each way between the client and its coordinator.
    assert_eq!(readout("write-median").value, Some(602.0));
    assert_eq!(readout("available").value, Some(100.0));
    assert!(readout("stale").label.contains("R + W = 4 > N = 3"));
}

/// If all messages have the same delay, the latency of a write shows whether the run uses this
/// delay.
#[test]
fn messages_take_the_measured_delay() {
    for (ms, latency) in [("7", 16.0), ("2.5", 7.0)] {
        let (mut player, _) = run_with(read("delays", ms));
        player.act("write(1,x)").expect("always possible");
        player.seek(player.end());
        let readouts = player.readouts();
        let found = readouts
            .iter()
            .find(|readout| readout.key == "write-took")
            .and_then(|readout| readout.value);
        // A write takes two messages between nodes, and 1 ms each way between the client and its
        // coordinator.
        assert_eq!(found, Some(latency), "{:?}", readouts);
    }
}

#[test]
fn too_many_delays_for_a_link_stay_in_the_run_and_are_named() {
    let text = random_delays(&Delay::Exponential { mean: 4.0 }, 5_000);
    let (player, link) = run_with(read("delays", &text));
    assert_eq!(parameter(&link, "own"), None);
    let out = player.data_missing_from_link().expect("left out");
    assert!(out.starts_with("your 5,000 delays"), "{out}");
    assert!(player.has_own_data());
    // The link has no room for the 5,000 delays. A reader who opens it gets a message, and the run
    // says which delays it uses instead.
    let text = link::write(&link);
    let (copy, complaints) =
        open_with_complaints(text.split_once('?').map_or("", |(_, query)| query));
    assert_eq!(complaints.len(), 1, "{complaints:?}");
    let last = copy.events().last().expect("said");
    assert!(last.tone == Tone::Warn && last.head.contains("no delays of yours"), "{last:?}");
    // A link has room for many delays if few of them are different.
    let (player, link) = run_with(read("delays", "1.5\n2\n".repeat(500_000)));
    assert_eq!(parameter(&link, "own").as_deref(), Some("1.5*500000,2*500000"));
    assert_eq!(
        outcome_by_link(&*player),
        outcome(open("delay=own&load=100&own=1.5*500000,2*500000"))
    );
}

#[test]
fn a_fit_always_goes_into_a_link() {
    let delay = Delay::pareto_and_exponential(0.6, 1.2, 4.0, 0.2);
    let imported = read("fit", random_delays(&delay, 20_000));
    assert!(
        imported.text.rejected().lines.is_empty() && imported.words().contains("fitted by"),
        "{}",
        imported.words()
    );
    let (player, link) = run_with(imported);
    let numbers = parameter(&link, "own-fit").expect("four numbers");
    let found: Vec<f64> = numbers.split(',').map(|text| text.parse().expect("a number")).collect();
    for (found, expected) in found.iter().zip([0.6, 1.2, 4.0, 5.0]) {
        assert!((found / expected - 1.0).abs() < 0.1, "{numbers}");
    }
    assert_eq!((parameter(&link, "own"), player.data_missing_from_link()), (None, None));
    let run = outcome(open(&format!("delay=own&load=100&own-fit={numbers}")));
    assert_eq!(outcome_by_link(&*player), run);
    assert_eq!(outcome(player), run);
}

#[test]
fn delays_without_a_fit_are_used_as_they_are_with_a_message() {
    let two: String = (0..2_000).map(|i| if i % 2 == 0 { "1\n" } else { "100\n" }).collect();
    for (text, why, result) in [
        (two, "N-RMSE", "as they are"),
        ("1\n2\n3\n".into(), "too few", "exactly these values"),
        ("5\n".repeat(50), "all equal", "uses this value"),
    ] {
        let imported = read("fit", text);
        assert!(
            imported.words().contains(why) && imported.words().contains(result),
            "{}",
            imported.words()
        );
        let (player, link) = run_with(imported);
        assert!(parameter(&link, "own").is_some() && parameter(&link, "own-fit").is_none());
        assert!(player.events()[0].text.contains("samples"));
    }
}

#[test]
fn own_delays_without_data_are_plain_ones_with_a_warning() {
    let player = open("delay=own");
    let last = player.events().last().expect("said");
    assert!(last.tone == Tone::Warn && last.text.contains("plain"), "{last:?}");
    assert!(!player.has_own_data());
    assert!(open("").events().iter().all(|event| event.tone == Tone::Plain));
}

#[test]
fn invalid_delays_in_a_link_get_a_complaint() {
    for (query, part) in [
        ("own=1,x", "own=1,x"),
        ("own=", "own="),
        ("own=1*1000001", "own=1*1000001"),
        ("own=1*600000,2*600000", "own=1*600000,2*600000"),
        ("own=-1", "own=-1"),
        ("own-fit=1,2,3", "own-fit=1,2,3"),
        ("own-fit=2,1,1,1", "own-fit=2,1,1,1"),
        ("own-fit=0.5,0,1,1", "own-fit=0.5,0,1,1"),
        ("own-fit=0.5,1,NaN,1", "own-fit=0.5,1,NaN,1"),
    ] {
        let (player, complaints) = open_with_complaints(query);
        assert_eq!(
            complaints.iter().map(|complaint| complaint.part.as_str()).collect::<Vec<_>>(),
            [part]
        );
        assert!(!complaints[0].why.is_empty() && !player.has_own_data(), "{complaints:?}");
    }
}

#[test]
fn delays_after_the_first_million_are_left_out() {
    let mut reader = Paste::of(import("delays"));
    let piece = (0..1_000).map(|i| format!("{i}.5\n")).collect::<String>();
    (0..1_001).for_each(|_| reader.push(piece.as_bytes()));
    let imported = reader.finish();
    assert_eq!(rejected_lines(&imported), [1_000_001]);
    assert!(
        imported.words().contains(". 1,000,000 delays;")
            && imported.words().contains("was not read"),
        "{}",
        imported.words()
    );
}

// Tests of histories: lists of reads and writes that are checked for linearizability

/// Finishes the check of a history, which works step by step.
fn checked_history(text: &str) -> Box<dyn ImportAnalysis> {
    let mut analysis =
        read("history", text).result.expect("a history").inquiry.expect("operations");
    while analysis.step() {
        assert!((0.0..=1.0).contains(&analysis.progress()));
    }
    analysis
}

fn verdict(analysis: &dyn ImportAnalysis) -> String {
    analysis.findings().iter().map(|finding| finding.words()).collect()
}

/// A history with two keys, names instead of numbers, and a client with two operations at the same
/// time.
const NAMED_HISTORY: &str = r#"{"client": "ann", "op": "write", "key": "a key with a long name", "value": "a value with a long name", "start": 0, "end": 9}
    {"client": "ann", "op": "write", "key": "a key with a long name", "value": "w2", "start": 5}
    {"client": "bob", "op": "read", "key": "y", "value": "stale", "start": 12, "end": 14}
    {"client": "a client with a long name", "op": "cas", "key": "y", "value": ["nil", "stale"], "start": 20, "end": 21, "ok": false}
    {"client": "bob", "op": "write", "key": "y", "value": "new", "start": 10, "end": 11}"#;

/// A long history. Operation 47 is a stale read of what operation 45 wrote and operation 46
/// replaced.
fn long_stale_log() -> String {
    generated_log::with_stale_read(1).log
}

/// Histories, each with a part of its verdict.
fn samples() -> Vec<(String, &'static str)> {
    vec![
        (
            include_str!("fixtures/two_stale_reads.edn").into(),
            "Not linearizable. The read → 5 (operation 5, client 14)",
        ),
        (include_str!("fixtures/crash_and_cas.edn").into(), "Linearizable. The operations"),
        (
            include_str!("fixtures/failed_write_is_read.edn").into(),
            "Not linearizable, unless the register held 12 before the first event. The read → 12",
        ),
        (
            include_str!("fixtures/value_never_written.edn").into(),
            "nothing ever set it to 99, and write = 50",
        ),
        (include_str!("fixtures/timeouts.log").into(), "Linearizable. The operations"),
        (long_stale_log(), "Not linearizable. The read → 8 (operation 47, client 1000)"),
        (generated_log::linearizable(2), "Linearizable. The operations"),
        (generated_log::linearizable(3), "Linearizable. The operations"),
        (
            NAMED_HISTORY.into(),
            "Not linearizable on y. The read y → stale (operation 2, client bob) found stale, but \
             nothing ever set it",
        ),
    ]
}

#[test]
fn each_sample_history_gets_its_verdict() {
    for (text, phrase) in samples() {
        let words = verdict(&*checked_history(&text));
        assert!(words.contains(phrase), "{words}");
    }
}

/// The history has many concurrent compare-and-sets on two disjoint groups of values. No operation
/// leads from one group to the other, so no valid order exists, but proving it means trying a huge
/// number of orders.
#[test]
fn a_search_that_takes_too_long_stays_undecided() {
    let mut pairs: Vec<(u32, u32)> =
        (0..7).flat_map(|a| (0..7).map(move |b| (a, b))).filter(|(a, b)| a != b).collect();
    pairs.extend([(10, 11), (11, 12), (12, 10)]);
    let name = |value: u32| if value == 0 { "null".to_string() } else { value.to_string() };
    let one = |(i, (a, b)): (usize, &(u32, u32))| {
        format!(
            "{{\"client\": {i}, \"op\": \"cas\", \"value\": [{}, {}], \"start\": 0, \"end\": 9}}\n",
            name(*a),
            name(*b)
        )
    };
    let text: String = pairs.iter().enumerate().map(one).collect();
    let analysis = checked_history(&text);
    let most = explainer::grouped(histories::linear::STEPS as i64 / 1_000);
    assert!(
        verdict(&*analysis).starts_with(&format!("Not decided: {most},")),
        "{}",
        verdict(&*analysis)
    );
    WIDTHS.iter().for_each(|width| assert_legible(&analysis.scene(*width), "undecided"));
}

#[test]
fn every_example_reads_without_complaint() {
    for import in quorum::REGISTRATION.imports {
        let imported = read(import.key, import.example);
        assert!(
            imported.text.rejected().lines.is_empty(),
            "{}: {:?}",
            import.key,
            imported.text.rejected().lines
        );
        let result = imported.result.as_ref().expect("understood");
        assert_eq!(result.data.is_none() && result.run.is_none(), imported.analysis().is_some());
        assert!(
            import.key != "fit" || imported.words().contains("fitted by"),
            "{}",
            imported.words()
        );
        if imported.result.as_ref().is_ok_and(|imported| imported.data.is_some()) {
            assert!(run_with(imported).0.has_own_data());
        }
    }
    assert!(verdict(&*checked_history(import("history").example)).starts_with("Not linearizable"));
}

#[test]
fn histories_change_nothing_in_the_run() {
    let imported = read("history", include_str!("fixtures/timeouts.log"));
    assert!(
        imported
            .result
            .as_ref()
            .is_ok_and(|imported| imported.data.is_none() && imported.set.is_empty())
            && imported.text.rejected().lines.is_empty()
    );
    assert_eq!(
        imported.result.as_ref().expect("understood").summary,
        "8 operations by 5 clients on 1 key; 1 failed; 2 with an unknown outcome"
    );
    let nothing = read("history", "");
    assert!(nothing.analysis().is_none() && nothing.text.rejected().lines.is_empty());
    let bad = read("history", "{\"process\": 1, \"type\": \"later\", \"f\": \"read\"}\nhello\n");
    assert!(bad.analysis().is_none());
    assert_eq!(rejected_lines(&bad), [1, 2]);
    let other = read("history", "{\"process\": 1, \"type\": \"invoke\", \"f\": \"explode\"}");
    assert!(other.analysis().is_none() && other.result.is_err_and(|why| why.contains("“explode”")));
}

fn texts<'a>(scene: &'a Scene) -> Vec<(&'a Shape, &'a str)> {
    let text = |shape: &'a Shape| match shape {
        Shape::Text { text, .. } => Some((shape, text.as_str())),
        _ => None,
    };
    scene.shapes().filter_map(text).collect()
}

/// How far the bounds of two shapes overlap, horizontally and vertically.
fn overlap(shape: &Shape, other: &Shape) -> (f32, f32) {
    let (left, top, right, bottom) = shape.bounds();
    let (other_left, other_top, other_right, other_bottom) = other.bounds();
    (right.min(other_right) - left.max(other_left), bottom.min(other_bottom) - top.max(other_top))
}

/// Checks that all shapes are inside the picture, that no text is too small, and that neither texts
/// nor bars overlap.
fn assert_legible(scene: &Scene, at: &str) {
    for shape in scene.shapes() {
        let (x0, y0, x1, y1) = shape.bounds();
        let inside =
            x0 >= -1.0 && y0 >= -1.0 && x1 <= scene.width + 1.0 && y1 <= scene.height + 1.0;
        assert!(inside, "{at}: {shape:?} leaves the {} × {} frame", scene.width, scene.height);
        if let Shape::Text { size, text, .. } = shape {
            assert!(*size >= 12.0, "{at}: “{text}” is under 12 px");
        }
    }
    let texts = texts(scene);
    for (index, (shape, text)) in texts.iter().enumerate() {
        for (other, other_text) in &texts[..index] {
            let (across, down) = overlap(shape, other);
            assert!(across < 1.5 || down < 3.0, "{at}: “{text}” lies on “{other_text}”");
        }
    }

    // Each operation is a bar that the reader can point at, so bars must not overlap.
    let bars: Vec<_> =
        scene.hits().filter(|(shape, _)| matches!(shape, Shape::Rect { .. })).collect();
    for (index, (bar, hit)) in bars.iter().enumerate() {
        for (other, other_hit) in &bars[..index] {
            let (across, down) = overlap(bar, other);
            assert!(across < 3.5 || down < 3.5, "{at}: {} lies on {}", hit.label, other_hit.label);
        }
    }
}

const WIDTHS: [f32; 6] = [300.0, 320.0, 400.0, 560.0, 800.0, 1_100.0];

#[test]
fn timelines_stay_in_their_frame_and_show_the_violation() {
    for (i, (text, _)) in samples().into_iter().enumerate() {
        let analysis = checked_history(&text);
        for width in WIDTHS {
            let scene = analysis.scene(width);
            assert_legible(&scene, &format!("history {i} at {width}"));
            assert!(scene.width == width && scene.height > 80.0);
            let has = |phrase: &str| texts(&scene).iter().any(|(_, text)| text.contains(phrase));
            let broken = verdict(&*analysis).starts_with("Not");
            assert_eq!(has("not linearizable from here on"), broken, "history {i} at {width}");
            if text == long_stale_log() {
                assert!(
                    has("#47") && has("#46") && has("#45"),
                    "history {i} at {width} lacks what it is about"
                );
                assert!(has("of 90"));
            }
        }
    }
    // The picture of a history can also be drawn before the check has a verdict.
    assert_legible(
        &read("history", long_stale_log())
            .result
            .expect("a history")
            .inquiry
            .expect("operations")
            .scene(320.0),
        "undecided",
    );
}

/// If an operation ended before another one began, its bar ends left of the other bar.
#[test]
fn bars_keep_the_order_of_time() {
    let text = r#"{"client": 1, "op": "write", "value": 1, "start": 0, "end": 10}
                  {"client": 2, "op": "write", "value": 2, "start": 5, "end": 20}
                  {"client": 3, "op": "read", "value": 2, "start": 15, "end": 18}
                  {"client": 4, "op": "read", "value": 2, "start": 30, "end": 31}
                  {"client": 5, "op": "write", "value": 9, "start": 2}"#;
    let analysis = checked_history(text);
    for width in [560.0, 1_100.0] {
        let scene = analysis.scene(width);
        let bar = |named: &str| {
            let found = scene.hits().find(|(shape, hit)| {
                matches!(shape, Shape::Rect { .. }) && hit.label.starts_with(named)
            });
            let (x0, _, x1, _) = found.expect("a bar").0.bounds();
            x0..x1
        };
        let one = bar("write = 1");
        let two = bar("write = 2");
        let seen = bar("read → 2 (operation 2");
        let late = bar("read → 2 (operation 3");
        let open = bar("write = 9");
        assert!(one.start < open.start && open.start < two.start && two.start < one.end);
        assert!(one.end < seen.start && seen.end < two.end);
        assert!(two.end < late.start && late.end <= open.end);
    }
}

/// Random texts of whole and broken records in all formats.
fn damaged_records() -> impl Strategy<Value = Vec<u8>> {
    let edn = include_str!("fixtures/two_stale_reads.edn");
    let log = include_str!("fixtures/timeouts.log");
    let all: Vec<&str> = edn.lines().chain(log.lines()).chain(NAMED_HISTORY.lines()).collect();
    let words: Vec<&str> = all.iter().flat_map(|line| line.split(' ')).collect();
    let one = prop_oneof![
        prop::sample::select(words).prop_map(|word| [word.as_bytes(), b" "].concat()),
        prop::sample::select(all).prop_map(|line| [line.as_bytes(), b"\n"].concat()),
        prop::sample::select(vec!["1.5\n", "20 ms\n", "3\n", "4,5\n", "1e9\n", "#\n"])
            .prop_map(|text| text.into()),
        prop::collection::vec(any::<u8>(), 0..20),
    ];
    prop::collection::vec(one, 0..40).prop_map(|parts| parts.concat())
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: testkit::tier::count(128),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_input_panics_and_reading_in_pieces_changes_nothing(
        bytes in damaged_records(),
        cuts in prop::collection::vec(any::<prop::sample::Index>(), 0..6),
        width in 320f32..1_100.0,
    ) {
        let mut at: Vec<usize> = cuts.iter().map(|cut| cut.index(bytes.len() + 1)).collect();
        at.extend([0, bytes.len()]);
        at.sort_unstable();
        let pieces: Vec<&[u8]> = at.windows(2).map(|pair| &bytes[pair[0]..pair[1]]).collect();
        let count = bytes.iter().filter(|byte| matches!(**byte, b'\n' | b'\r')).count() as u32 + 1;
        for import in quorum::REGISTRATION.imports {
            let mut whole = read(import.key, &bytes);
            let pieced = read_in(import.key, &pieces);
            prop_assert_eq!(&pieced.words(), &whole.words());
            prop_assert_eq!(
                pieced.result.as_ref().map(|imported| &imported.set),
                whole.result.as_ref().map(|imported| &imported.set)
            );

            // Every rejection names a line that exists, and gives a reason.
            for (line, why) in &whole.text.rejected().lines {
                prop_assert!((1..=count).contains(line) && !why.is_empty());
            }
            // A history gets a verdict and a legible picture.
            if let Ok(imported) = &mut whole.result
                && let Some(mut analysis) = imported.inquiry.take()
            {
                while analysis.step() {}
                prop_assert!(!verdict(&*analysis).is_empty());
                assert_legible(&analysis.scene(width), "random");
                continue;
            }
            // Anything else leads to the same run, also through its link.
            let mut from_whole = quorum();
            let mut from_pieces = quorum();
            from_whole.use_imported_data(whole.result.unwrap_or_default());
            from_pieces.use_imported_data(pieced.result.unwrap_or_default());
            prop_assert_eq!(from_whole.digest(), from_pieces.digest());
            if from_whole.data_missing_from_link().is_none() {
                prop_assert_eq!(outcome_by_link(&*from_whole), outcome(from_pieces));
            }
        }
    }

    /// Every line in a list of delays is used, empty, or reported as an error.
    #[test]
    fn every_line_is_accounted_for(lines in prop::collection::vec(prop_oneof![
        Just(""), Just("# remark"), Just("1.5"), Just("7"),
        Just("many"), Just("1.5.2"), Just("-1"), Just("12 ms"),
    ], 0..60)) {
        let imported = read("delays", lines.join("\n"));
        let good = lines.iter().filter(|line| ["1.5", "7", "12 ms"].contains(line)).count();
        let is_empty = |line: &&&str| line.is_empty() || line.starts_with('#');
        let empty = lines.iter().filter(is_empty).count();
        // A non-numeric first line is treated as a header. A list with only a header gets a
        // message.
        let title = usize::from(lines.iter().find(|line| !is_empty(line)) == Some(&"many"));
        if lines.iter().all(|line| line.is_empty()) {
            prop_assert!(imported.result.is_err());
            return Ok(());
        }
        let listed = imported.text.rejected().lines.len();
        let rejected = listed + imported.text.rejected().more as usize;
        prop_assert_eq!(good + empty + title + rejected, lines.len());
        let has_data = imported.result.as_ref().is_ok_and(|imported| imported.data.is_some());
        prop_assert_eq!(has_data, good > 0);
        let phrase = if good == 0 { "No delays".into() } else { format!(". {good} delay") };
        prop_assert!(imported.words().contains(&phrase));
    }
}

/// Of 100,000 operations, the picture shows those around the violation.
#[test]
fn a_very_long_history_is_drawn_where_it_breaks() {
    let mut text = String::new();
    for i in 0..100_000u32 {
        let value = i / 2;
        let start = i * 10;
        // Writes and reads take turns, and one read is stale.
        let op = if i % 2 == 0 { "write" } else { "read" };
        let value = if i == 90_001 { 3 } else { value };
        let client = i % 7;
        text += &format!(
            "{{\"client\":{client},\"op\":\"{op}\",\"value\":{value},\"start\":{start},\"end\":{}}}\n",
            start + 15
        );
    }
    let analysis = checked_history(&text);
    assert!(
        verdict(&*analysis).contains("(operation 90001, client 2) found the old value 3"),
        "{}",
        verdict(&*analysis)
    );
    for width in WIDTHS {
        let scene = analysis.scene(width);
        assert_legible(&scene, "long");
        let has = |phrase: &str| texts(&scene).iter().any(|(_, text)| text.contains(phrase));
        assert!(has("#90001") && has("of 100,000 operations") && has("+"), "{width}");
    }
}
