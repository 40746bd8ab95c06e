//! Fuzz targets: each one takes any bytes as one kind of input to the page, and checks what must
//! hold for all inputs. `cargo fuzz` searches for inputs that fail, and `tests/fuzz.rs` runs each
//! target on a limited number of random inputs.

use std::cell::RefCell;
use std::collections::BTreeSet;

use moving_parts::draw::scene::Scene;
use moving_parts::explainers::paste::{Answer, Paste, echo::Echo};
use moving_parts::explainers::{Entry, Import, Player, REGISTRY, View, find, imports};
use moving_parts::link::{self, Link, frame};

pub struct Target {
    pub name: &'static str,
    /// Panics if the page handles the bytes wrongly.
    pub run: fn(&[u8]),
    /// Valid inputs for the fuzzer to mutate.
    pub seeds: fn() -> Vec<Vec<u8>>,
}

pub const TARGETS: &[Target] = &[
    Target { name: "link", run: link, seeds: links },
    Target { name: "query", run: query, seeds: queries },
    Target { name: "action", run: action, seeds: actions },
    Target {
        name: "guess",
        run: guess,
        seeds: || texts(&["12 ns", "100 µs", "1.5 ms", "3", "2 s", "0.1 us"]),
    },
    Target { name: "sheet", run: sheet, seeds: || presets("capacity") },
    Target { name: "path", run: path, seeds: || presets("latency") },
    Target {
        name: "sql",
        run: |bytes| calculator("isolation", bytes),
        seeds: || presets("isolation"),
    },
    Target { name: "design", run: |bytes| calculator("design", bytes), seeds: designs },
    Target {
        name: "keys",
        run: |bytes| paste("hash-ring", "keys", bytes),
        seeds: || examples("hash-ring", "keys"),
    },
    Target {
        name: "servers",
        run: |bytes| paste("hash-ring", "servers", bytes),
        seeds: || examples("hash-ring", "servers"),
    },
    Target {
        name: "nodetool",
        run: |bytes| paste("hash-ring", "nodetool", bytes),
        seeds: || examples("hash-ring", "nodetool"),
    },
    Target { name: "redis", run: |bytes| paste("hash-ring", "redis", bytes), seeds: redis },
    Target {
        name: "delays",
        run: |bytes| paste("quorum", "delays", bytes),
        seeds: || examples("quorum", "delays"),
    },
    Target {
        name: "replicas",
        run: |bytes| paste("replication", "replicas", bytes),
        seeds: || examples("replication", "replicas"),
    },
    Target {
        name: "fit",
        run: |bytes| paste("quorum", "fit", bytes),
        seeds: || examples("quorum", "fit"),
    },
    Target { name: "history", run: |bytes| paste("quorum", "history", bytes), seeds: histories },
    Target {
        name: "group",
        run: |bytes| paste("kafka", "group", bytes),
        seeds: || examples("kafka", "group"),
    },
    Target { name: "trace", run: |bytes| paste("cache", "trace", bytes), seeds: traces },
    Target {
        name: "times",
        run: |bytes| paste("queues", "times", bytes),
        seeds: || examples("queues", "times"),
    },
    Target {
        name: "etcd",
        run: |bytes| paste("raft", "etcd", bytes),
        seeds: || examples("raft", "etcd"),
    },
    Target {
        name: "upstream",
        run: |bytes| paste("load-balancing", "upstream", bytes),
        seeds: || examples("load-balancing", "upstream"),
    },
    Target {
        name: "limit_req",
        run: |bytes| paste("rate-limiting", "limit-req", bytes),
        seeds: || examples("rate-limiting", "limit-req"),
    },
    Target {
        name: "operations",
        run: |bytes| paste("b-tree", "operations", bytes),
        seeds: || {
            [examples("b-tree", "operations"), texts(&["op,key\nput,a\nget,a\n", "id\n7\n-1.5\n"])]
                .concat()
        },
    },
    Target {
        name: "list",
        run: |bytes| paste("sketches", "list", bytes),
        seeds: || examples("sketches", "list"),
    },
    Target {
        name: "prepared",
        run: |bytes| paste("two-phase-commit", "prepared", bytes),
        seeds: || examples("two-phase-commit", "prepared"),
    },
    Target {
        name: "rows",
        run: |bytes| paste("sharding", "rows", bytes),
        seeds: || examples("sharding", "rows"),
    },
    Target {
        name: "chrony",
        run: |bytes| paste("clocks", "chrony", bytes),
        seeds: || examples("clocks", "chrony"),
    },
    Target {
        name: "ntpq",
        run: |bytes| paste("clocks", "ntpq", bytes),
        seeds: || examples("clocks", "ntpq"),
    },
    Target {
        name: "ids",
        run: |bytes| paste("ids", "ids", bytes),
        seeds: || examples("ids", "ids"),
    },
    Target {
        name: "dig",
        run: |bytes| paste("dns", "dig", bytes),
        seeds: || examples("dns", "dig"),
    },
    Target {
        name: "headers",
        run: |bytes| paste("cdn", "headers", bytes),
        seeds: || examples("cdn", "headers"),
    },
    Target {
        name: "stream",
        run: |bytes| paste("push", "stream", bytes),
        seeds: || examples("push", "stream"),
    },
    Target {
        name: "texts",
        run: |bytes| paste("search", "texts", bytes),
        seeds: || examples("search", "texts"),
    },
    Target {
        name: "queries",
        run: |bytes| paste("autocomplete", "list", bytes),
        seeds: || examples("autocomplete", "list"),
    },
    Target {
        name: "places",
        run: |bytes| paste("proximity", "places", bytes),
        seeds: || examples("proximity", "places"),
    },
    Target {
        name: "log",
        run: |bytes| paste("streams", "log", bytes),
        seeds: || examples("streams", "log"),
    },
    Target {
        name: "sample",
        run: |bytes| paste("batch", "sample", bytes),
        seeds: || examples("batch", "sample"),
    },
    Target {
        name: "table",
        run: |bytes| paste("columns", "table", bytes),
        seeds: || examples("columns", "table"),
    },
    Target {
        name: "record",
        run: |bytes| paste("columns", "record", bytes),
        seeds: || examples("columns", "record"),
    },
    Target {
        name: "timings",
        run: |bytes| paste("connections", "timings", bytes),
        seeds: || examples("connections", "timings"),
    },
    Target {
        name: "jwt",
        run: |bytes| paste("apis", "jwt", bytes),
        seeds: || examples("apis", "jwt"),
    },
    Target {
        name: "locations",
        run: |bytes| paste("services", "locations", bytes),
        seeds: || examples("services", "locations"),
    },
    Target {
        name: "redis_info",
        run: |bytes| paste("redis", "redis-info", bytes),
        seeds: || examples("redis", "redis-info"),
    },
    Target {
        name: "redis_slowlog",
        run: |bytes| paste("redis", "redis-slowlog", bytes),
        seeds: || examples("redis", "redis-slowlog"),
    },
    Target {
        name: "histogram",
        run: |bytes| paste("monitoring", "histogram", bytes),
        seeds: || examples("monitoring", "histogram"),
    },
    Target {
        name: "robots",
        run: |bytes| paste("crawler", "robots", bytes),
        seeds: || examples("crawler", "robots"),
    },
    Target {
        name: "file_versions",
        run: |bytes| paste("file-sync", "file-versions", bytes),
        seeds: || examples("file-sync", "file-versions"),
    },
    Target {
        name: "ladder",
        run: |bytes| paste("video", "ladder", bytes),
        seeds: || examples("video", "ladder"),
    },
    Target {
        name: "config",
        run: |bytes| CONFIGURED_TOPICS.iter().for_each(|slug| paste(slug, "config", bytes)),
        seeds: || CONFIGURED_TOPICS.iter().flat_map(|slug| examples(slug, "config")).collect(),
    },
];

const CONFIGURED_TOPICS: [&str; 4] = ["kafka", "quorum", "hash-ring", "cache"];

/// Runs the target with this name. Only the programs in `fuzz_targets/` call this function.
#[allow(dead_code)]
pub fn run(name: &str, bytes: &[u8]) {
    let target = TARGETS.iter().find(|target| target.name == name).expect("a target of this name");
    (target.run)(bytes);
}

fn texts(all: &[&str]) -> Vec<Vec<u8>> {
    all.iter().map(|text| text.as_bytes().to_vec()).collect()
}

/// The importer of pasted data that a topic has under this key.
fn importer(slug: &str, key: &str) -> &'static Import {
    imports(slug).iter().find(|import| import.key == key).expect("an import of this name")
}

fn examples(slug: &str, key: &str) -> Vec<Vec<u8>> {
    texts(&[importer(slug, key).example])
}

/// The states of all lessons, as links.
fn links() -> Vec<Vec<u8>> {
    let links_of_steps = |entry: &'static Entry| {
        let steps = teaching::lessons_of(entry).iter().flat_map(|lesson| lesson.steps);
        steps.map(move |step| format!("#/{}?{}", entry.meta.slug, step.state).into_bytes())
    };
    let written_by_hand = [
        "#/hash-ring?servers=5&vnodes=16&seed=7&do=2s:add;5s:crash(3)&t=6.2&follow=server-3&play=1",
        "#/hash-ring?own-servers=a,b*250,c*10,node%20d&own-keys=x,y,%F0%9F%98%80,a%2Cb,z&copies=2&\
         do=1s:crash(1)&t=2",
        "#/hash-ring?placement=redis&own-servers=a,b&own-slots=8192*1,8192*2",
        "#/hash-ring?placement=cassandra&own-servers=a,b&own-tokens=-5,3/7",
        "#/quorum?delay=own&own=0,0.5,1.25*4,3&do=0.01s:write(1,x);0.02s:read(2,x)&t=0.035&vs.w=1",
        "#/quorum?delay=own&own-fit=0.38,1.05,1.51,5.46&lesson=majority.2",
        "#/kafka?own-group=billing,:range,2,Stable!*a,,,,0~b,,,,0!invoices,48231.21.0/1.2,2.0.1*2&\
         do=2s:join",
    ];
    REGISTRY.iter().flat_map(links_of_steps).chain(texts(&written_by_hand)).collect()
}

fn queries() -> Vec<Vec<u8>> {
    texts(&[
        "?embed&controls=play,scrub&theme=dark&accent=0072b2&steps=2-5&autoplay&loop&fit",
        "?present&theme=light",
        "?speaker",
        "?handout&utm_source=somebody",
        "?embed=1&controls=all&accent=%230af",
    ])
}

fn actions() -> Vec<Vec<u8>> {
    let buttons = REGISTRY.iter().flat_map(|entry| open(entry, "").action_buttons());
    let distinct: BTreeSet<_> = buttons.map(|button| button.act.into_bytes()).collect();
    distinct.into_iter().collect()
}

/// The example texts that a calculator offers.
fn presets(slug: &str) -> Vec<Vec<u8>> {
    let entry = find(slug).expect("a calculator");
    let mut player = open(entry, "");
    let at = player
        .schema()
        .iter()
        .position(|spec| ["preset", "request", "schedule"].contains(&spec.key))
        .expect("presets");
    let (first, last) = player.schema()[at].range();
    let mut text = |preset| {
        player.set_setting(at, preset);
        player.annotated_text().text.into_bytes()
    };
    (first..=last).map(&mut text).collect()
}

fn designs() -> Vec<Vec<u8>> {
    let written = |example| {
        open(find("design").expect("the explainer"), example).annotated_text().text.into_bytes()
    };
    let arranged = "design=u:clients->a%0Aa:service%0Aplace a at 5%25 90%25%0Anote at 50%25 \
                    50%25: Busy on Fridays";
    ["example=url-shortener", "example=notifications", "challenge=busy", arranged]
        .map(written)
        .into()
}

fn redis() -> Vec<Vec<u8>> {
    let printed = [
        include_str!("../../topics/hash-ring/tests/fixtures/cluster_nodes_created.txt"),
        include_str!("../../topics/hash-ring/tests/fixtures/cluster_nodes_failed_over.txt"),
        include_str!("../../topics/hash-ring/tests/fixtures/cluster_nodes_importing.txt"),
        include_str!("../../topics/hash-ring/tests/fixtures/cluster_nodes_lost_master.txt"),
        include_str!("../../topics/hash-ring/tests/fixtures/cluster_nodes_migrating.txt"),
    ];
    [examples("hash-ring", "redis"), texts(&printed)].concat()
}

fn histories() -> Vec<Vec<u8>> {
    let written = [
        include_str!("../../topics/quorum/tests/fixtures/crash_and_cas.edn"),
        include_str!("../../topics/quorum/tests/fixtures/failed_write_is_read.edn"),
        include_str!("../../topics/quorum/tests/fixtures/two_stale_reads.edn"),
        include_str!("../../topics/quorum/tests/fixtures/value_never_written.edn"),
        include_str!("../../topics/quorum/tests/fixtures/timeouts.log"),
    ];
    [examples("quorum", "history"), texts(&written)].concat()
}

fn traces() -> Vec<Vec<u8>> {
    let tables = [
        "time,key,size,op\n1,a,10,get\n2,b,20,set\n3,a,10,GET\n4,b,,read\n5,a,,delete\n",
        "0,k1,17,512,2,get,0\n0,k2,17,512,2,set,3600\n1,k1,17,512,2,get,0\n",
        "op;ts;KEY\nget;2024-01-01T00:00:00Z;\"x;\"\"y\"\"\"\nset;;x\n",
        "OK\n1339518083.107412 [0 127.0.0.1:60866] \"set\" \"a\" \"1\" \"EX\" \"10\"\n\
         1339518087.877697 [0 127.0.0.1:60866] \"mget\" \"a\" \"b\\x00\\\"\"\n\
         1339518099.363799 [0 lua] \"del\" \"a\"\n",
    ];
    [examples("cache", "trace"), texts(&tables)].concat()
}

fn open(entry: &Entry, query: &str) -> Box<dyn Player> {
    let (link, _) = link::parse(&format!("#/{}?{query}", entry.meta.slug));
    let (player, _) = (entry.open)(&link);
    player
}

fn assert_complaints_are_explained(complaints: &[link::Complaint]) {
    for complaint in complaints {
        assert!(!complaint.part.is_empty() && !complaint.why.is_empty(), "{complaints:?}");
    }
}

fn assert_inside_frame(scene: &Scene) {
    for shape in scene.shapes() {
        let (x0, y0, x1, y1) = shape.bounds();
        let fits = x0 >= -1.0 && y0 >= -1.0 && x1 <= scene.width + 1.0 && y1 <= scene.height + 1.0;
        // A coordinate that is NaN fails here, too.
        assert!(fits, "{shape:?} leaves the {} × {} frame", scene.width, scene.height);
    }
}

/// Checks that any URL fragment survives a parse/write round trip, and that each ignored part gets
/// an error message.
fn link(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let (parsed, complaints) = link::parse(&text);
    assert_complaints_are_explained(&complaints);

    let written = link::write(&parsed);
    let (again, complaints) = link::parse(&written);
    assert!(complaints.is_empty(), "{written}: {complaints:?}");
    assert_eq!(again, parsed, "{written}");

    let Some(entry) = find(&parsed.slug) else { return };
    if !is_quick(&parsed) {
        return;
    }
    let (mut player, complaints) = (entry.open)(&parsed);
    assert_complaints_are_explained(&complaints);
    assert_inside_frame(&player.scene(&View::sized(360.0, 640.0)));
    assert!(!player.events().is_empty());
    assert_link_opens_same_run(entry, &*player);
}

/// Whether a link's simulation is short enough to run on every fuzzer iteration.
fn is_quick(link: &Link) -> bool {
    let large =
        |(_, value): &(String, String)| value.parse::<i64>().is_ok_and(|value| value > 3_000);
    link.parts.len() < 12 && !link.parts.iter().any(large) && link.actions.len() < 20
}

/// Checks that opening `player.link()` reproduces the player's simulation state.
fn assert_link_opens_same_run(entry: &Entry, player: &dyn Player) {
    if player.data_missing_from_link().is_some() {
        return;
    }
    let text = link::write(&player.link());
    assert!(
        !text.bytes().any(|byte| b"<>\"'` ".contains(&byte)),
        "{text} has characters that HTML may not read as text"
    );
    let (copy, bad) = (entry.open)(&link::parse(&text).0);
    assert!(bad.is_empty(), "{text}: {bad:?}");
    assert_eq!(copy.digest(), player.digest(), "{text}");
    assert_eq!(link::write(&copy.link()), text);
}

/// Checks that any query string survives a parse/write round trip, and that each ignored part gets
/// an error message.
fn query(bytes: &[u8]) {
    let (read, complaints) = frame::read(&String::from_utf8_lossy(bytes));
    assert_complaints_are_explained(&complaints);
    let written = frame::write(&read);
    assert_eq!(frame::read(&written), (read, vec![]), "{written}");
    assert!(
        !written.bytes().any(|byte| b"<>\"'` #".contains(&byte)),
        "{written} has characters that HTML may not read as text"
    );
}

/// Checks that an explainer either performs an arbitrary action string, or rejects it with a
/// message and stays unchanged.
fn action(bytes: &[u8]) {
    thread_local! {
        /// A default run of each explainer, with its digest. Opening one is slow, and a refused
        /// action leaves it unchanged.
        static PLAYERS: RefCell<Vec<(u64, Box<dyn Player>)>> = {
            let players = REGISTRY.iter().map(|entry| open(entry, ""));
            RefCell::new(players.map(|player| (player.digest(), player)).collect())
        };
    }
    let text = String::from_utf8_lossy(bytes);
    PLAYERS.with_borrow_mut(|players| {
        for (entry, (digest, player)) in REGISTRY.iter().zip(players) {
            match player.act(&text) {
                Ok(()) => {
                    // The next input needs a fresh run again.
                    let changed = std::mem::replace(player, open(entry, ""));
                    assert_link_opens_same_run(entry, &*changed);
                }
                Err(why) => assert!(!why.is_empty() && player.digest() == *digest, "{text}: {why}"),
            }
        }
    });
}

/// Checks that any guess typed by the user is either rejected or parsed as a finite number.
fn guess(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let steps = REGISTRY
        .iter()
        .flat_map(|entry| teaching::lessons_of(entry))
        .flat_map(|lesson| lesson.steps);
    for ask in steps.filter_map(|step| step.ask.as_ref()) {
        let Some(guess) = ask.guess else { continue };
        let reading =
            practice::typed::read(&text, &practice::typed::Field::of_prediction(ask, &[]));
        if let Some(value) = reading.ok().and_then(|reading| reading.value()) {
            assert!(value.is_finite(), "{text} is read as {value}");
            for truth in [value, 1.0, 150e6] {
                assert!(!(guess.judge)(value, truth).contains("NaN"), "{text}");
                let _ = (guess.sum)(&[(value, truth); 9]);
            }
        }
    }
}

fn sheet(bytes: &[u8]) {
    calculator("capacity", bytes);
}

fn path(bytes: &[u8]) {
    calculator("latency", bytes);
}

/// Checks that a calculator keeps any input text unchanged, that each error span lies within its
/// line, and that the scene stays within its frame.
fn calculator(slug: &str, bytes: &[u8]) {
    let entry = find(slug).expect("a calculator");
    let mut player = open(entry, "");
    let text = String::from_utf8_lossy(bytes).into_owned();
    player.set_text(&text);
    for _ in 0..3 {
        player.refine();
    }
    let page = player.annotated_text();
    assert_eq!(page.text, text);
    assert!(page.notes.len() >= text.lines().count());
    for (line, note) in text.split('\n').zip(&page.notes) {
        if let Some(fault) = &note.error {
            assert!(fault.from <= fault.to && fault.to <= line.len() + 1, "{fault:?} of {line:?}");
            assert!(!fault.why.is_empty());
        }
        assert!(!note.result.contains("NaN") && !note.range.contains("NaN"), "{line:?}: {note:?}");
    }
    let view = View { focus: player.followable().last().copied(), ..View::sized(360.0, 640.0) };
    assert_inside_frame(&player.scene(&view));
    player.diagram(&view).iter().for_each(assert_inside_frame);
    // Nothing else that the page shows may panic.
    let _ =
        (player.table(), player.checks(), player.readouts(), player.charts(), player.describe());
    for study in &mut player.studies() {
        study.step();
        let _ = study.chart();
    }
    assert_link_opens_same_run(entry, &*player);
}

fn import_pieces(import: &'static Import, pieces: &mut dyn Iterator<Item = &[u8]>) -> Answer {
    let mut reader = Paste::of(import);
    pieces.for_each(|piece| reader.push(piece));
    reader.finish()
}

/// Checks an importer on arbitrary input: chunk boundaries must not affect the result, errors must
/// refer to existing lines, and the explainer must accept the imported data.
fn paste(slug: &str, key: &str, bytes: &[u8]) {
    let import = importer(slug, key);
    let entry = find(slug).expect("in the registry");
    let whole = import_pieces(import, &mut std::iter::once(bytes));
    // The first input byte selects the chunk size.
    let size = bytes.first().map_or(1, |byte| 1 + usize::from(*byte) % 61);
    let pieced = import_pieces(import, &mut bytes.chunks(size));
    assert_eq!(pieced.words(), whole.words());
    let shown = |answer: &Answer| Echo::new(answer, &answer.findings()).shown();
    assert_eq!(shown(&pieced), shown(&whole));
    // An upper bound on the line count. NUL bytes are counted too, because a UTF-16 line ending has
    // two bytes.
    let lines = bytes.iter().filter(|byte| matches!(**byte, b'\n' | b'\r' | 0)).count() as u32 + 1;
    for (line, why) in &whole.text.rejected().lines {
        assert!((1..=lines).contains(line) && !why.is_empty(), "line {line} of {lines}: {why}");
    }
    assert!(!whole.words().is_empty());
    let (Ok(mut whole), Ok(pieced)) = (whole.result, pieced.result) else { return };
    assert_eq!(pieced.set, whole.set);

    // An inquiry is a long analysis of the data, which the page does in steps.
    if let Some(inquiry) = &mut whole.inquiry {
        const MOST_STEPS: u32 = 40;
        let mut steps = 0;
        while steps < MOST_STEPS && inquiry.step() {
            assert!((0.0..=1.0).contains(&inquiry.progress()));
            steps += 1;
        }
        assert_inside_frame(&inquiry.scene(360.0));
        assert!(steps == MOST_STEPS || !inquiry.findings().is_empty());
    }

    let mut player = open(entry, "");
    assert_eq!(player.use_imported_data(whole), []);
    assert!(!player.events().is_empty());
    assert_inside_frame(&player.scene(&View::sized(360.0, 640.0)));
    player.seek(player.end() / 2);
    assert_inside_frame(&player.scene(&View::sized(815.0, 560.0)));
    assert_link_opens_same_run(entry, &*player);
}
