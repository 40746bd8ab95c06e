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
    let (player, bad) = open_with_complaints(query);
    assert!(bad.is_empty(), "{bad:?}");
    player
}

fn open_with_complaints(query: &str) -> (Box<dyn Player>, Vec<link::Complaint>) {
    (crate::ENTRY.open)(&link::parse(&format!("#/quorum?{query}")).0)
}

fn import(key: &str) -> &'static Import {
    crate::REGISTRATION
        .imports
        .iter()
        .find(|import| import.key == key)
        .expect("an import of this name")
}

fn read_in(key: &str, pieces: &[&[u8]]) -> Answer {
    let mut reader = Paste::of(import(key));
    pieces.iter().for_each(|piece| reader.push(piece));
    reader.finish()
}

fn read(key: &str, text: impl AsRef<[u8]>) -> Answer {
    read_in(key, &[text.as_ref()])
}

fn lines(imported: &Answer) -> Vec<u32> {
    imported.text.rejected().lines.iter().map(|(line, _)| *line).collect()
}

fn run_with(imported: Answer) -> (Box<dyn Player>, Link) {
    let mut player = quorum();
    let bad = player.use_imported_data(imported.result.unwrap_or_default());
    assert!(bad.is_empty(), "{bad:?}");
    let link = player.link();
    (player, link)
}

fn part(link: &Link, key: &str) -> Option<String> {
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
    let (copy, bad) = open_with_complaints(text.split_once('?').map_or("", |(_, query)| query));
    assert!(bad.is_empty(), "{text}: {bad:?}");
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
    assert_eq!(lines(&imported), [8, 9, 11], "{:?}", imported.text.rejected().lines);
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
    assert_eq!(part(&link, "delay").as_deref(), Some("own"));
    assert_eq!(part(&link, "own").as_deref(), Some("0,0.5,1.25,1.5,3,10,3600000"));
    assert!(
        player.events()[0].text.contains("your 7 samples: median 1.5 ms"),
        "{}",
        player.events()[0].text
    );
    assert_eq!(outcome_by_link(&*player), outcome(run_with(read("delays", text)).0));
}

#[test]
fn pasted_delays_play_with_the_two_of_three_replicas_that_the_findings_assume() {
    let mut player = explainer::snapshots::first_view(&crate::ENTRY);
    let imported = read("delays", "300").result.unwrap().with_real_defaults(&*player, &[]);
    assert_eq!(player.use_imported_data(imported), []);
    player.seek(player.end());
    let readout = |key| player.readouts().into_iter().find(|it| it.key == key).unwrap();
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
    assert_eq!(part(&link, "own"), None);
    let out = player.data_missing_from_link().expect("left out");
    assert!(out.starts_with("your 5,000 delays"), "{out}");
    assert!(player.has_own_data());
    // The link has no room for the 5,000 delays. A reader who opens it gets a message, and the run
    // says which delays it uses instead.
    let text = link::write(&link);
    let (copy, bad) = open_with_complaints(text.split_once('?').map_or("", |(_, query)| query));
    assert_eq!(bad.len(), 1, "{bad:?}");
    let last = copy.events().last().expect("said");
    assert!(last.tone == Tone::Warn && last.head.contains("no delays of yours"), "{last:?}");
    // A link has room for many delays if few of them are different.
    let (player, link) = run_with(read("delays", "1.5\n2\n".repeat(500_000)));
    assert_eq!(part(&link, "own").as_deref(), Some("1.5*500000,2*500000"));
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
    let numbers = part(&link, "own-fit").expect("four numbers");
    let found: Vec<f64> = numbers.split(',').map(|text| text.parse().expect("a number")).collect();
    for (found, expected) in found.iter().zip([0.6, 1.2, 4.0, 5.0]) {
        assert!((found / expected - 1.0).abs() < 0.1, "{numbers}");
    }
    assert_eq!((part(&link, "own"), player.data_missing_from_link()), (None, None));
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
        assert!(part(&link, "own").is_some() && part(&link, "own-fit").is_none());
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
fn parts_of_links_written_by_hand() {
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
        let (player, bad) = open_with_complaints(query);
        assert_eq!(bad.iter().map(|bad| bad.part.as_str()).collect::<Vec<_>>(), [part]);
        assert!(!bad[0].why.is_empty() && !player.has_own_data(), "{bad:?}");
    }
}

#[test]
fn a_million_delays_and_not_one_more() {
    let mut reader = Paste::of(import("delays"));
    let piece = (0..1_000).map(|i| format!("{i}.5\n")).collect::<String>();
    (0..1_001).for_each(|_| reader.push(piece.as_bytes()));
    let imported = reader.finish();
    assert_eq!(lines(&imported), [1_000_001]);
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
    let mut inquiry = read("history", text).result.expect("a history").inquiry.expect("operations");
    let mut before = 0.0;
    while inquiry.step() {
        // The progress of the check may fall, because some searches go through the history a second
        // time.
        before = inquiry.progress().max(before);
        assert!((0.0..=1.0).contains(&inquiry.progress()));
    }
    inquiry
}

fn verdict(inquiry: &dyn ImportAnalysis) -> String {
    inquiry.findings().iter().map(|finding| finding.words()).collect()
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
fn verdicts_in_words() {
    for (text, said) in samples() {
        let words = verdict(&*checked_history(&text));
        assert!(words.contains(said), "{words}");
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
    let inquiry = checked_history(&text);
    let most = explainer::grouped(histories::linear::STEPS as i64 / 1_000);
    assert!(
        verdict(&*inquiry).starts_with(&format!("Not decided: {most},")),
        "{}",
        verdict(&*inquiry)
    );
    WIDTHS.iter().for_each(|width| assert_legible(&inquiry.scene(*width), "undecided"));
}

#[test]
fn every_example_reads_without_complaint() {
    for import in crate::REGISTRATION.imports {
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
        if imported.result.as_ref().is_ok_and(|it| it.data.is_some()) {
            assert!(run_with(imported).0.has_own_data());
        }
    }
    assert!(verdict(&*checked_history(import("history").example)).starts_with("Not linearizable"));
}

#[test]
fn histories_change_nothing_in_the_run() {
    let imported = read("history", include_str!("fixtures/timeouts.log"));
    assert!(
        imported.result.as_ref().is_ok_and(|it| it.data.is_none() && it.set.is_empty())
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
    assert_eq!(lines(&bad), [1, 2]);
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
    for (i, (a, a_text)) in texts.iter().enumerate() {
        for (b, b_text) in &texts[..i] {
            let (ax0, ay0, ax1, ay1) = a.bounds();
            let (bx0, by0, bx1, by1) = b.bounds();
            let across = ax1.min(bx1) - ax0.max(bx0);
            let down = ay1.min(by1) - ay0.max(by0);
            assert!(across < 1.5 || down < 3.0, "{at}: “{a_text}” lies on “{b_text}”");
        }
    }
    // Each operation is a bar that the reader can point at, so bars must not overlap.
    let bars: Vec<_> =
        scene.hits().filter(|(shape, _)| matches!(shape, Shape::Rect { .. })).collect();
    for (i, (a, a_hit)) in bars.iter().enumerate() {
        for (b, b_hit) in &bars[..i] {
            let (ax0, ay0, ax1, ay1) = a.bounds();
            let (bx0, by0, bx1, by1) = b.bounds();
            let apart = ax1.min(bx1) - ax0.max(bx0) < 3.5 || ay1.min(by1) - ay0.max(by0) < 3.5;
            assert!(apart, "{at}: {} lies on {}", a_hit.label, b_hit.label);
        }
    }
}

const WIDTHS: [f32; 6] = [300.0, 320.0, 400.0, 560.0, 800.0, 1_100.0];

#[test]
fn timelines_stay_in_their_frame_and_show_the_violation() {
    for (i, (text, _)) in samples().into_iter().enumerate() {
        let inquiry = checked_history(&text);
        for width in WIDTHS {
            let scene = inquiry.scene(width);
            assert_legible(&scene, &format!("history {i} at {width}"));
            assert!(scene.width == width && scene.height > 80.0);
            let has = |said: &str| texts(&scene).iter().any(|(_, text)| text.contains(said));
            let broken = verdict(&*inquiry).starts_with("Not");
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
    let inquiry = checked_history(text);
    for width in [560.0, 1_100.0] {
        let scene = inquiry.scene(width);
        let bar = |named: &str| {
            let found = scene.hits().find(|(shape, hit)| {
                matches!(shape, Shape::Rect { .. }) && hit.label.starts_with(named)
            });
            let (x0, _, x1, _) = found.expect("a bar").0.bounds();
            (x0, x1)
        };
        let one = bar("write = 1");
        let two = bar("write = 2");
        let seen = bar("read → 2 (operation 2");
        let late = bar("read → 2 (operation 3");
        let open = bar("write = 9");
        assert!(one.0 < open.0 && open.0 < two.0 && two.0 < one.1 && one.1 < seen.0);
        assert!(seen.1 < two.1 && two.1 < late.0 && late.1 <= open.1);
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
    #![proptest_config(ProptestConfig { cases: testkit::tier::count(128), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_bytes_panic_and_pieces_read_as_the_whole(bytes in damaged_records(), cuts in prop::collection::vec(any::<prop::sample::Index>(), 0..6), width in 320f32..1_100.0) {
        let mut at: Vec<usize> = cuts.iter().map(|cut| cut.index(bytes.len() + 1)).collect();
        at.extend([0, bytes.len()]);
        at.sort_unstable();
        let pieces: Vec<&[u8]> = at.windows(2).map(|pair| &bytes[pair[0]..pair[1]]).collect();
        let count = bytes.iter().filter(|byte| matches!(**byte, b'\n' | b'\r')).count() as u32 + 1;
        for import in crate::REGISTRATION.imports {
            let (mut whole, pieced) = (read(import.key, &bytes), read_in(import.key, &pieces));
            prop_assert_eq!(&pieced.words(), &whole.words());
            prop_assert_eq!(pieced.result.as_ref().map(|it| &it.set), whole.result.as_ref().map(|it| &it.set));
            for (line, why) in &whole.text.rejected().lines {
                prop_assert!((1..=count).contains(line) && !why.is_empty());
            }
            if let Some(mut inquiry) = whole.result.as_mut().ok().and_then(|it| it.inquiry.take()) {
                while inquiry.step() {}
                prop_assert!(!verdict(&*inquiry).is_empty());
                assert_legible(&inquiry.scene(width), "random");
                continue;
            }
            let (mut a, mut b) = (quorum(), quorum());
            a.use_imported_data(whole.result.unwrap_or_default());
            b.use_imported_data(pieced.result.unwrap_or_default());
            prop_assert_eq!(a.digest(), b.digest());
            if a.data_missing_from_link().is_none() {
                prop_assert_eq!(outcome_by_link(&*a), outcome(b));
            }
        }
    }

    /// Every line in a list of delays is used, empty, or reported as an error.
    #[test]
    fn every_line_is_accounted_for(lines in prop::collection::vec(prop_oneof![
        Just(""), Just("# remark"), Just("1.5"), Just("7"), Just("many"), Just("1.5.2"), Just("-1"), Just("12 ms"),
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
        prop_assert_eq!(good + empty + title + imported.text.rejected().lines.len() + imported.text.rejected().more as usize, lines.len());
        prop_assert_eq!(imported.result.as_ref().is_ok_and(|it| it.data.is_some()), good > 0);
        let said = if good == 0 { "No delays".into() } else { format!(". {good} delay") };
        prop_assert!(imported.words().contains(&said));
    }
}

/// Of 100,000 operations, the picture shows those around the violation.
#[test]
fn a_very_long_history_is_drawn_where_it_breaks() {
    let mut text = String::new();
    for i in 0..100_000u32 {
        let value = i / 2;
        let start = i * 10;
        let (op, value) = match i {
            90_001 => ("read", 3),
            _ if i % 2 == 0 => ("write", value),
            _ => ("read", value),
        };
        let client = i % 7;
        text += &format!(
            "{{\"client\":{client},\"op\":\"{op}\",\"value\":{value},\"start\":{start},\"end\":{}}}\n",
            start + 15
        );
    }
    let inquiry = checked_history(&text);
    assert!(
        verdict(&*inquiry).contains("(operation 90001, client 2) found the old value 3"),
        "{}",
        verdict(&*inquiry)
    );
    for width in WIDTHS {
        let scene = inquiry.scene(width);
        assert_legible(&scene, "long");
        let has = |said: &str| texts(&scene).iter().any(|(_, text)| text.contains(said));
        assert!(has("#90001") && has("of 100,000 operations") && has("+"), "{width}");
    }
}
