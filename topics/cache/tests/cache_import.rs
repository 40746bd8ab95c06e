//! Imports of request traces: lists of keys, tables, the output of `redis-cli monitor`, and damaged
//! text.

use cache::import::{Answer, IMPORTS, MOST, Trace, TraceReader};
use cache::model::trace::{Op, decoded};
use cache::model::{Cache, Policy};
use draw::scene::Scene;
use explainer::own_data::{Finding, Import, ImportAnalysis, Rows, Text};
use parsers::paste::{self, Paste};
use proptest::prelude::*;

fn read_in(pieces: &[&[u8]]) -> paste::Answer {
    let mut reader = Paste::of(&IMPORTS[0]);
    pieces.iter().for_each(|piece| reader.push(piece));
    reader.finish()
}

fn read(text: &str) -> paste::Answer {
    read_in(&[text.as_bytes()])
}

/// Reads a trace of at most `most` requests. Returns the trace, the complaints with the numbers of
/// their lines, and the summary.
fn trace_of(most: usize, bytes: &[u8]) -> (Option<Trace>, Vec<(u32, String)>, String) {
    let text = Text::new(&String::from_utf8_lossy(bytes), IMPORTS[0].fields);
    let concluded = TraceReader::open(&text, most).and_then(|mut reader| {
        text.lines().for_each(|line| reader.line(line).unwrap_or_else(|why| line.reject(why)));
        reader.conclude(&text)
    });
    match concluded {
        Ok((found, trace)) => {
            (trace, text.rejected().lines, format!("{}. {}", found.summary, words(&found.findings)))
        }
        Err(why) => (None, text.rejected().lines, why),
    }
}

fn words(findings: &[Finding]) -> String {
    findings.iter().map(Finding::words).collect::<Vec<_>>().join(" ")
}

/// The operations of a trace in order, such as “get a”.
fn operations(text: &str) -> Vec<String> {
    let (trace, complaints, _) = trace_of(MOST, text.as_bytes());
    assert!(complaints.is_empty(), "{complaints:?}");
    let Some(trace) = trace else { return Vec::new() };
    let op_and_key = |request: &u32| {
        let (op, key) = decoded(*request);
        assert!(key < trace.keys);
        let word = match op {
            Op::Read => "get",
            Op::Write => "set",
            Op::Delete => "del",
        };
        format!("{word} {}", trace.name(key).expect("a name"))
    };
    trace.requests.iter().map(op_and_key).collect()
}

/// Writes each `(seconds, command and arguments)` as a line of `redis-cli monitor`.
fn monitor(lines: &[(f64, &str)]) -> String {
    let quoted = |text: &str| {
        text.split(' ').map(|word| format!("\"{word}\"")).collect::<Vec<_>>().join(" ")
    };
    lines.iter().map(|(at, text)| format!("{:.6} [0 a:1] {}\n", 1.7e9 + at, quoted(text))).collect()
}

/// Reads a trace that has no faulty lines, and returns the key of each request, in order.
fn keys(text: &str) -> Vec<String> {
    let (trace, complaints, _) = trace_of(MOST, text.as_bytes());
    assert!(complaints.is_empty(), "{complaints:?}");
    let Some(trace) = trace else { return Vec::new() };
    assert!(trace.requests.iter().all(|key| *key < trace.keys));
    trace.requests.iter().map(|key| trace.name(*key).expect("a name")).collect()
}

/// Finishes the analysis of a trace. Returns its answer as text and as a picture.
fn complete_answer(imported: paste::Answer) -> (String, Scene) {
    let mut analysis = imported.result.expect("read").inquiry.expect("a question");
    let mut last = 0.0;
    while analysis.step() {
        assert!((last..=1.0).contains(&analysis.progress()), "{last} then {}", analysis.progress());
        last = analysis.progress();
    }
    assert_eq!(analysis.progress(), 1.0);
    (words(&analysis.findings()), analysis.scene(360.0))
}

#[test]
fn the_example_reads_without_complaint() {
    let imported = read(IMPORTS[0].example);
    assert!(imported.text.rejected().lines.is_empty(), "{:?}", imported.text.rejected().lines);
    assert!(
        imported.words().contains("96 reads for 18 keys, from redis-cli monitor"),
        "{}",
        imported.words()
    );
    let (words, _) = complete_answer(imported);
    assert!(
        words.contains("“product:1”")
            && words.contains("80% hits are out of reach: for 21.9% of the reads"),
        "{words}"
    );
}

#[test]
fn each_line_is_a_key_if_no_other_format_fits() {
    assert_eq!(keys("a\nb\n\na\r\nuser:1 x\n \n€"), ["a", "b", "a", "user:1 x", "€"]);
    assert_eq!(keys("17\n18\n17"), ["17", "18", "17"]);
    // These lines do not begin with a time. So they are not rows of a table, but keys that contain
    // a comma.
    assert_eq!(keys("a,b\nc,d"), ["a,b", "c,d"]);
    assert_eq!(keys("OK\nOK\nfine"), ["OK", "OK", "fine"]);
    assert_eq!(keys("OK"), ["OK"]);
    assert_eq!(keys(""), [""; 0]);
    let (trace, complaints, summary) = trace_of(MOST, b"\n \r\n");
    assert!(trace.is_none() && complaints.is_empty());
    assert!(summary.starts_with("No requests were found"), "{summary}");
}

#[test]
fn tables_with_and_without_names_of_columns() {
    assert_eq!(
        operations("time,key,size,op\n1,a,10,get\n2,b,20,set\n3,a,10,GET\n4,b,,read"),
        ["get a", "set b", "get a", "get b"]
    );
    assert_eq!(
        operations("op;ts;KEY\nget;2024-01-01T00:00:00Z;\"x;\"\"y\"\"\"\nset;;x"),
        ["get x;\"y\"", "set x"]
    );
    assert_eq!(keys("key\na\nb,c"), ["a", "b,c"]);
    assert_eq!(keys("1,a\n2,b\n3,a"), ["a", "b", "a"]);
    assert_eq!(keys("1.5,a,100\n2.5,b,200"), ["a", "b"]);
    // A request that deletes a key which is not in the cache is left out.
    assert_eq!(
        operations("1,a,get\n2,b,delete\n3,a,get\n4,a,delete\n5,a,delete"),
        ["get a", "get a", "del a"]
    );
    assert_eq!(
        operations("0,k1,17,512,2,get,0\n0,k2,17,512,2,set,3600\n1,k1,17,512,2,get,0"),
        ["get k1", "set k2", "get k1"]
    );
    assert_eq!(keys("1\ta\t5\n2\tb\t5"), ["a", "b"]);
    let (trace, ..) = trace_of(MOST, b"1,a,100\n2,b,300\n3,a,200\n4,c,\n");
    assert_eq!(
        trace.and_then(|trace| trace.size),
        Some(250.0),
        "the mean of the keys' latest known sizes"
    );
}

#[test]
fn writes_count_as_requests_if_there_are_no_reads() {
    let (trace, complaints, summary) =
        trace_of(MOST, b"1,a,5,set\n2,b,5,set\n3,a,5,del\n4,a,5,set\n");
    assert!(complaints.is_empty());
    let trace = trace.expect("a trace");
    let all: Vec<(Op, u32)> = trace.requests.iter().map(|one| decoded(*one)).collect();
    assert_eq!(all, [(Op::Read, 0), (Op::Read, 1), (Op::Delete, 0), (Op::Read, 0)]);
    assert_eq!(trace.reads, 3);
    assert!(
        summary.contains("3 writes for 2 keys")
            && summary
                .contains("writes count as requests. Not counted as hits or misses: 1 deletion"),
        "{summary}"
    );
    let (trace, _, summary) = trace_of(MOST, b"1,a,5,set\n2,b,5,set\n3,c,5,get\n4,a,5,set\n");
    assert_eq!(trace.map(|trace| (trace.reads, trace.keys, trace.requests.len())), Some((1, 3, 4)));
    assert!(summary.contains("1 read for 3 keys") && summary.contains("3 writes."), "{summary}");
}

/// A deleted or expired key misses when it is read again. A written key hits.
#[test]
fn redis_commands_change_the_cache() {
    // Returns the number of reads, the misses of a cache that holds every key, and the summary.
    let missed = |lines: &[(f64, &str)]| {
        let (trace, complaints, summary) = trace_of(MOST, monitor(lines).as_bytes());
        assert!(complaints.is_empty(), "{complaints:?}");
        let mut answer = Answer::new(trace.expect("a trace"));
        while answer.step() {}
        let last = answer.curves.sizes().len() - 1;

        // With room for every key, all 13 policies miss only where no cache could hit.
        for line in 0..13 {
            let ratio = answer.curves.ratio(line, last).expect("computed");
            assert!(
                (ratio * answer.popularity.requests as f64 - f64::from(answer.curves.compulsory()))
                    .abs()
                    < 1e-9
            );
        }
        (answer.popularity.requests, answer.curves.compulsory(), summary)
    };
    let (reads, misses, summary) =
        missed(&[(0.0, "GET a"), (1.0, "GET a"), (2.0, "DEL a b"), (3.0, "GET a")]);
    assert_eq!((reads, misses), (3, 2));
    assert!(summary.contains("3 reads for 1 key, ") && summary.contains("1 deletion"), "{summary}");
    let (reads, misses, _) = missed(&[
        (0.0, "SET a 1"),
        (1.0, "GET a"),
        (2.0, "UNLINK a"),
        (3.0, "SET a 2"),
        (4.0, "GET a"),
    ]);
    assert_eq!((reads, misses), (2, 0));
    // At 10 s, keys a, e and f have expired. EXPIRE gave b more time, PERSIST removed the time
    // limit of c, and d was set again without a time limit.
    let (reads, misses, summary) = missed(&[
        (0.0, "SET a 1 EX 5"),
        (0.1, "SETEX b 5 1"),
        (0.2, "SET c 1 PX 5000"),
        (0.3, "PSETEX d 5000 1"),
        (1.0, "EXPIRE b 60"),
        (1.1, "PERSIST c"),
        (1.2, "SET d 2"),
        (1.3, "GET e"),
        (1.4, "GETEX e EXAT 1700000009"),
        (1.5, "SET f 1 EX 3"),
        (1.6, "SET f 2 KEEPTTL"),
        (10.0, "MGET a b c d e f"),
    ]);
    assert_eq!((reads, misses), (8, 4), "e at 1.3 s, then a, e and f at 10 s");
    assert!(summary.contains("3 expired keys"), "{summary}");

    let (reads, misses, _) = missed(&[(0.0, "SET a 1"), (1.0, "EXPIRE a -1"), (2.0, "GET a")]);
    assert_eq!((reads, misses), (1, 1));
    let (reads, misses, summary) = missed(&[
        (0.0, "MSET a 1 b 2"),
        (1.0, "MGET a b"),
        (2.0, "FLUSHALL ASYNC"),
        (3.0, "GET a"),
        (4.0, "GET b"),
    ]);
    assert_eq!((reads, misses), (4, 2));
    assert!(summary.contains("2 deletions"), "{summary}");
}

#[test]
fn a_flushed_database_leaves_the_others_alone() {
    let text = "1700000000.1 [0 a:1] \"SET\" \"a\" \"1\"\n\
                1700000000.2 [1 a:1] \"SET\" \"a\" \"1\"\n\
                1700000000.3 [1 a:1] \"FLUSHDB\"\n\
                1700000000.4 [0 a:1] \"GET\" \"a\"\n\
                1700000000.5 [1 a:1] \"GET\" \"a\"\n";
    let (trace, complaints, _) = trace_of(MOST, text.as_bytes());
    assert!(complaints.is_empty());
    let all: Vec<(Op, u32)> =
        trace.expect("a trace").requests.iter().map(|one| decoded(*one)).collect();
    assert_eq!(
        all,
        [(Op::Write, 0), (Op::Write, 1), (Op::Delete, 1), (Op::Read, 0), (Op::Read, 1)]
    );
}

#[test]
fn commands_with_several_keys() {
    let lines = [
        "GETSET a 1",
        "GETDEL a",
        "HSET h f 1",
        "HGET h f",
        "RENAME h i",
        "COPY i j",
        "ZUNIONSTORE z 2 i j",
        "BITOP AND d i",
        "MSET i 1 j 2",
        "EXISTS i j",
        "INCR n",
    ];
    let lines: Vec<(f64, &str)> =
        lines.iter().enumerate().map(|(at, line)| (at as f64, *line)).collect();
    let expected = "get a,set a,get a,del a,set h,get h,del h,set i,get i,set j,get i,get j,set \
                    z,get i,set d,set i,set j,get i,get j,set n";
    assert_eq!(operations(&monitor(&lines)).join(","), expected);
}

#[test]
fn binary_data_is_refused() {
    // Pseudo-random bytes.
    let mut state = 7u64;
    let noise: Vec<u8> = (0..200_000)
        .map(|_| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (state >> 33) as u8
        })
        .collect();
    let wide: Vec<u8> = "key-1\nkey-2\nkey-1\n".encode_utf16().flat_map(u16::to_be_bytes).collect();
    for junk in [&noise, &noise[..300], &[0u8; 50], &wide] {
        let imported = read_in(&[junk]);
        assert!(imported.result.is_err_and(|why| why.contains("binary")));
    }
    // A text with some letters in an older encoding, here Latin-1, is not binary data.
    let old: Vec<u8> =
        "un-caf\u{e9}-au-lait\n".chars().map(|c| c as u8).cycle().take(4_000).collect();
    assert!(read_in(&[&old]).analysis().is_some());
}

#[test]
fn short_traces_have_short_answers() {
    // A trace, a phrase that the answer must have, and one that it must not have.
    for (text, has, not) in [
        ("a\na\nb\nc", "Of 3 keys, 2 are requested only once.", "tenth"),
        ("a", "All reads are for one key, “a”.", "Most requested"),
        ("a\nb", "each is requested only once", "Zipf"),
    ] {
        let (words, scene) = complete_answer(read(text));
        let drawn = format!("{:?}", scene.shapes().collect::<Vec<_>>());
        assert!(words.contains(has) && !words.contains(not) && !words.contains(".."), "{words}");
        assert!(!drawn.contains("exponent") && !drawn.contains(".. "), "{drawn}");
    }
}

#[test]
fn output_of_redis_cli_monitor() {
    let text = r#"OK
1700000000.000001 [0 10.0.0.1:50000] "GET" "user:1"
1700000000.100001 [0 [::1]:50000] "get" "a \"quoted\" key\\\n\x00\xe2\x82\xac"
1700000000.200001 [3 10.0.0.1:50000] "GET" "user:1"
1700000000.300001 [0 lua] "MGET" "user:1" "user:2" "user:1"
1700000000.400001 [0 unix:/tmp/a socket] "HGETALL" "cart"
1700000000.500001 [0 10.0.0.1:50000] "SET" "user:2" "long value" "EX" "60"
1700000000.600001 [0 10.0.0.1:50000] "PING"
1700000000.700001 [0 10.0.0.1:50000] "ZINTER" "2" "z1" "z2" "WITHSCORES"
1700000000.800001 [0 10.0.0.1:50000] "XREAD" "COUNT" "2" "STREAMS" "s1" "s2" "0" "0"
1700000000.900001 [0 10.0.0.1:50000] "OBJECT" "ENCODING" "user:1"
1700000001.000001 [0 10.0.0.1:50000] "OBJECT" "HELP"
1700000001.100001 [0 10.0.0.1:50000] "DEL" "user:1" "user:2"
+1700000001.200001 "exists" "old"
1700000002.000001 (db 2) "get" "older"
"#;
    let (trace, complaints, summary) = trace_of(MOST, text.as_bytes());
    assert!(complaints.is_empty(), "{complaints:?}");
    let trace = trace.expect("a trace");
    let op_and_key = |request: &u32| Some((decoded(*request).0, trace.name(decoded(*request).1)?));
    let all: Vec<(Op, String)> = trace.requests.iter().filter_map(op_and_key).collect();
    let expected = [
        "user:1",
        "a \"quoted\" key\\€",
        "user:1",
        "user:1",
        "user:2",
        "user:1",
        "cart",
        "user:2",
        "z1",
        "z2",
        "s1",
        "s2",
        "user:1",
        "user:1",
        "user:2",
        "old",
        "older",
    ];

    // Request 7 is the SET, and 13 and 14 are the DEL.
    let op = |at: usize| match at {
        7 => Op::Write,
        13 | 14 => Op::Delete,
        _ => Op::Read,
    };
    let expected: Vec<(Op, String)> =
        expected.iter().enumerate().map(|(at, name)| (op(at), name.to_string())).collect();
    assert_eq!(all, expected);
    assert_ne!(trace.requests[0], trace.requests[2], "another database has other keys");
    assert_eq!(trace.requests[0], trace.requests[3]);
    assert!((trace.seconds.expect("a time") - 2.0).abs() < 1e-6);
    assert!(summary.contains("1 write,") && summary.contains("2 deletions"), "{summary}");
    assert!(summary.contains("2 keyless commands"), "{summary}");
}

#[test]
fn bad_lines_are_counted_and_shown_and_the_rest_is_kept() {
    let text = "time,key,size,op\n\
                1,a,10,get\n\
                2,b,many,get\n\
                3,,1,get\n\
                4\n\
                5,c,1,frobnicate\n\
                6,a,-1,get\n\
                7,d,1,get\n";
    let imported = read(text);
    let lines: Vec<u32> = imported.text.rejected().lines.iter().map(|(line, _)| *line).collect();
    assert_eq!(lines, [4, 5, 6], "an unknown size is no reason to leave a request out");
    assert!(imported.words().contains("4 requests for 3 keys"), "{}", imported.words());
    let why: Vec<String> = imported.rejections();
    assert!(
        why[0].contains("the key") && why[1].contains("column") && why[2].contains("“frobnicate”")
    );

    // Only 20 rejected lines are listed, and the others are counted.
    let many: String = (0..50).map(|i| format!("{i},\n")).chain(["9,x\n".into()]).collect();
    let imported = read(&format!("time,key\n{many}"));
    assert_eq!((imported.text.rejected().lines.len(), imported.text.rejected().more), (20, 30));
    let text = "1700000000.1 [0 a:1] \"GET\" \"k\"\n\
                1700000000.2 [0 a:1] \"GET\"\n\
                1700000000.3 [0 a:1] \"GET\" \"k\n\
                GET k\n\
                1700000000.4 [0 a:1] GET k\n";
    let imported = read(text);
    assert_eq!(
        imported.text.rejected().lines.iter().map(|(line, _)| *line).collect::<Vec<_>>(),
        [2, 3, 4, 5]
    );
    assert!(imported.analysis().is_some());
}

#[test]
fn requests_beyond_the_limit_are_left_out_with_a_message() {
    let text: String = (0..50).map(|i| format!("k{}\n", i % 7)).collect();
    let (trace, _, summary) = trace_of(30, text.as_bytes());
    assert_eq!(trace.map(|trace| trace.requests.len()), Some(30));
    assert!(
        summary.contains("Only the first 30 requests are kept, and the rest was not read"),
        "{summary}"
    );
    let text: String = (0..50).map(|i| format!("{i},k{},set\n", i % 7)).collect();
    let (trace, _, summary) = trace_of(30, text.as_bytes());
    assert_eq!(trace.map(|trace| trace.requests.len()), Some(30));
    assert!(
        summary.contains("30 writes") && summary.contains("the rest was not read"),
        "{summary}"
    );
    // If a limit in bytes cuts the input in the middle of a line, this line is left out as well.
    const SMALL: Import = Import { most_bytes: 1_000_002, ..IMPORTS[0] };
    let found = paste::read(&SMALL, "product:12345678901\n".repeat(60_000).as_bytes());
    assert!(found.words().contains("50,000 requests for 1 key"), "{}", found.words());
    assert!(found.words().contains("Only the first"));
}

/// Checks the answer for a trace with known hit ratios: every other request is for the key “hot”,
/// and the remaining requests cycle through 20 keys.
#[test]
fn the_answer_agrees_with_simulated_caches() {
    let text: String = (0..4_000)
        .map(|i| if i % 2 == 0 { "hot\n".into() } else { format!("k{}\n", i / 2 % 20) })
        .collect();
    let (trace, ..) = trace_of(MOST, text.as_bytes());
    let trace = trace.expect("a trace");
    let requests = trace.requests.clone();
    let mut answer = Answer::new(trace);
    assert!(answer.findings().is_empty());
    while answer.step() {}
    assert_eq!((answer.popularity.keys, answer.popularity.requests), (21, 4_000));
    assert_eq!(answer.top[0], (0, 2_000));
    assert!((answer.max_hit_ratio() - (1.0 - 21.0 / 4_000.0)).abs() < 1e-12);
    // With room for two entries, half of the requests hit: those for “hot”. With LRU, there are no
    // more hits until the whole loop fits into the cache.
    let lru = Policy::ALL.iter().position(|rule| *rule == Policy::Lru).expect("LRU");
    assert!((answer.entries_for_hit_ratio(lru, 0.499).expect("a size") - 2.0).abs() < 0.5);
    assert!(answer.entries_for_hit_ratio(lru, 0.9).expect("a size") > 18.0);
    assert_eq!(answer.entries_for_hit_ratio(lru, 0.999), None);
    // MRU keeps a part of the loop, so it needs fewer entries than LRU for 70% hits.
    assert!(answer.best(0.7).expect("a rule").1 < 17.0);
    for (i, size) in answer.curves.sizes().iter().enumerate() {
        let mut cache = Cache::new(Policy::Lru, *size, 1);
        let misses = requests.iter().filter(|key| !cache.request(**key)).count() as f64;
        assert_eq!(answer.curves.ratio(lru, i), Some(misses / 4_000.0));
    }
    let words = words(&answer.findings());
    assert!(words.contains("“hot” 50.0%") && words.contains("For 80% hits"), "{words}");
    assert!(words.contains("1,000 requests in a row are for 21 different keys"), "{words}");
}

/// Checks that a picture has a usable height and that all shapes are inside it.
fn assert_shapes_inside(scene: &Scene) {
    assert!(scene.height > 300.0 && scene.height < 3_000.0);
    assert_eq!(scene.left_out().next().map(|label| label.words), None, "{} wide", scene.width);
    for shape in scene.shapes() {
        let (x0, y0, x1, y1) = shape.bounds();
        assert!(
            x0 >= -1.0 && y0 >= 0.0 && x1 <= scene.width + 1.0 && y1 <= scene.height,
            "{shape:?}"
        );
    }
}

#[test]
fn the_picture_fits_every_width() {
    // Keys with very different popularity, a single key, and keys with sizes.
    let skewed: String = (0..30_000u32)
        .map(|i| format!("item-{}\n", i.wrapping_mul(2_654_435_761) >> (12 + i % 19)))
        .collect();
    let one: String = "same\n".repeat(500);
    let sized: String =
        (0..900).map(|i| format!("{i},k{},{}\n", i * i % 31, 100 + i % 9)).collect();
    for text in [IMPORTS[0].example, &skewed, &one, &sized, "a", "a\nb"] {
        let imported = read(text);
        let mut analysis = imported.result.expect("read").inquiry.expect("a question");
        while analysis.step() {}
        for width in [10.0, 280.0, 320.0, 360.0, 619.0, 620.0, 815.0, 5_000.0] {
            assert_shapes_inside(&analysis.scene(width));
        }
        assert!(!words(&analysis.findings()).is_empty());
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: testkit::tier::count(300),
        ..ProptestConfig::default()
    })]

    #[test]
    fn any_cut_into_pieces_reads_the_same(
        cuts in prop::collection::vec(0usize..9_000, 0..6),
        which in 0usize..3,
    ) {
        let rows = "time,key,size,op\n1,a,10,get\n2,\"b,\"\"c\"\"\",20,get\nbad\n3,a,1,set\n";
        let table = rows.repeat(20);
        let text = [IMPORTS[0].example, &table, "a\r\nb\r\na\n\nc"][which].as_bytes();
        let mut cuts: Vec<usize> = cuts.into_iter().map(|cut| cut.min(text.len())).collect();
        cuts.extend([0, text.len()]);
        cuts.sort_unstable();
        let pieces: Vec<&[u8]> = cuts.windows(2).map(|pair| &text[pair[0]..pair[1]]).collect();

        let whole = read_in(&[text]);
        let parts = read_in(&pieces);
        prop_assert_eq!(whole.words(), parts.words());
        prop_assert_eq!(whole.text.rejected().lines, parts.text.rejected().lines);
    }

    #[test]
    fn nothing_makes_it_panic(lines in prop::collection::vec(prop_oneof![
        "\\PC{0,30}",
        // Damaged lines of `redis-cli monitor`, and damaged rows of a table.
        "[0-9]{1,3}\\.[0-9]{1,3} [\\[(\"](db )?[0-9a-z .:]{0,9}[\\])]? ?\
         \"?[a-zA-Z]{1,6}\"?( \"[a-z0-9\\\\x\"]{0,5}\"?){0,5}",
        "[0-9.]{0,4},[a-z\"]{0,4},[0-9e.-]{0,5},(get|set|del|x)?",
        Just("time,key,size,op".to_string()),
    ], 0..30)) {
        let imported = read(&lines.join("\n"));
        if let Some(mut analysis) = imported.result.ok().and_then(|imported| imported.inquiry) {
            while analysis.step() {}
            assert_shapes_inside(&analysis.scene(360.0));
            prop_assert!(!words(&analysis.findings()).is_empty());
        }
    }

    #[test]
    fn raw_bytes_do_not_make_it_panic(bytes in prop::collection::vec(any::<u8>(), 0..400)) {
        read_in(&[&bytes]);
    }
}
