//! Imports of keys, servers and clusters into the hash ring, from the output of real tools and from
//! damaged files. `fixtures/cluster_nodes_*.txt` are the output of `redis-cli cluster nodes` of
//! Redis 7.0.15.

use explainer::{Import, Player};
use link::Link;
use parsers::paste::{Answer, Paste};
use proptest::prelude::*;

fn ring() -> Box<dyn Player> {
    (hash_ring::ENTRY.open)(&Link { slug: "hash-ring".into(), ..Link::default() }).0
}

pub fn import(key: &str) -> &'static Import {
    hash_ring::REGISTRATION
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

pub fn read(key: &str, text: impl AsRef<[u8]>) -> Answer {
    read_in(key, &[text.as_ref()])
}

/// The numbers of the lines that the import rejected.
fn rejected_lines(imported: &Answer) -> Vec<u32> {
    imported.text.rejected().lines.iter().map(|(line, _)| *line).collect()
}

/// A run with the imported data, and the link to it.
pub fn adopted(imported: Answer) -> (Box<dyn Player>, Link) {
    let mut player = ring();
    let complaints = player.use_imported_data(imported.result.unwrap_or_default());
    assert!(complaints.is_empty(), "{complaints:?}");
    let link = player.link();
    (player, link)
}

/// The value of the URL parameter `key`.
fn parameter(link: &Link, key: &str) -> Option<String> {
    link.parts.iter().find(|(part, _)| part == key).map(|(_, value)| value.clone())
}

fn servers(player: &dyn Player) -> Vec<String> {
    (1..)
        .map_while(|i| player.subject_name(player.parse_subject(&format!("server-{i}"))?))
        .collect()
}

/// Looks up a key in the run, and returns the name of the server that owns the key.
fn holder(player: &mut dyn Player, key: &str) -> String {
    player.seek(0);
    player.act(&format!("lookup({key})")).expect("a key can always be looked up");
    player.seek(player.end());
    let head =
        player.events().iter().rev().find_map(|event| event.head.strip_suffix(" holds the key."));
    head.unwrap_or("nobody").to_string()
}

#[test]
fn every_example_reads_without_complaint() {
    for import in hash_ring::REGISTRATION.imports {
        let imported = read(import.key, import.example);
        if let Some(run) =
            imported.result.as_ref().ok().and_then(|imported| imported.run.as_deref())
        {
            assert!(imported.text.rejected().lines.is_empty());
            assert_eq!((hash_ring::ENTRY.open)(run).1, []);
            continue;
        }
        assert!(
            imported.text.rejected().lines.is_empty()
                && imported.result.as_ref().is_ok_and(|imported| imported.data.is_some()),
            "{}: {:?}",
            import.key,
            imported.text.rejected().lines
        );
        let (mut player, _) = adopted(imported);
        assert!(player.has_own_data());
        player.act("add").expect("one more server");
    }
}

#[test]
fn key_lists_with_windows_line_ends_and_raw_bytes() {
    let imported =
        read("keys", b"\xef\xbb\xbfuser:1\r\n\r\n  \nuser:2\nuser:1\r\n\xff\xfe raw\nuser:3");
    assert!(imported.text.rejected().lines.is_empty());
    assert!(imported.words().contains("4 keys, the first of them user:1"), "{}", imported.words());
    assert!(imported.words().contains("1 line repeated a key"), "{}", imported.words());
    let (player, link) = adopted(imported);
    let name =
        |id: u32| player.subject_name(player.parse_subject(&format!("key-{id}")).expect("a key"));
    assert_eq!(name(0).as_deref(), Some("user:1"));
    assert_eq!(name(2).as_deref(), Some("ÿþ raw"));
    assert_eq!((name(3).as_deref(), name(4)), (Some("user:3"), None));
    assert!(parameter(&link, "own-keys").is_some());

    // This key is not valid UTF-8, so the link carries no keys, and the page says so.
    let (player, link) = adopted(read("keys", "a\n\"\\xff\""));
    assert_eq!(parameter(&link, "own-keys"), None);
    assert_eq!(player.data_missing_from_link().as_deref(), Some("your 2 keys"));
}

#[test]
fn a_short_key_list_is_stored_in_the_link() {
    let (player, link) = adopted(read("keys", "a,b\n50%\nx&y=z\n😀\n#/?"));
    let text = link::write(&link);
    let (copy, complaints) = (hash_ring::ENTRY.open)(&link::parse(&text).0);
    assert!(complaints.is_empty(), "{text}: {complaints:?}");
    assert_eq!(copy.digest(), player.digest(), "{text}");
}

#[test]
fn long_lines_are_named_and_good_ones_stay() {
    let long = "x".repeat(1_025);
    let imported = read("keys", format!("a\n{long}\nb\n{}\n", "y".repeat(1_024)));
    assert_eq!(rejected_lines(&imported), [2]);
    assert!(
        imported.text.rejected().lines[0].1.contains("1,025"),
        "{:?}",
        imported.text.rejected().lines
    );
    assert!(imported.words().contains("3 keys: a, b and yyy"), "{}", imported.words());

    // Only 20 rejected lines are listed, and the others are counted.
    let many = read("keys", format!("{long}\n").repeat(50));
    assert_eq!(
        (many.text.rejected().lines.len(), many.text.rejected().more, many.result.is_err()),
        (20, 30, true)
    );
    // Without usable data, the run does not change.
    let before = ring().digest();
    assert_eq!(adopted(many).0.digest(), before);
    assert_eq!(adopted(read("keys", "")).0.digest(), before);
}

#[test]
fn lines_beyond_the_limit_are_left_out_with_a_message() {
    let mut reader = Paste::of(import("keys"));
    reader.push(b"first\n");

    // 70 pieces of about 1 MB each exceed the limit of 64 MB.
    let piece = [b"z".repeat(1_000), b"\n".to_vec()].concat().repeat(1_024);
    (0..70).for_each(|_| reader.push(&piece));
    let imported = reader.finish();
    assert!(imported.words().contains("2 keys: first and zzz"), "{}", imported.words());
    assert!(imported.words().contains("Only the first 64 MB"));
}

#[test]
fn server_lists_with_weights() {
    let text = "a\nb 2\r\nc\t50%\nd,0.1\n\na 3\ne heavy\nf 0\ng 1 2\nodd*name 1\ni NaN";
    let imported = read("servers", text);
    assert_eq!(rejected_lines(&imported), [6, 7, 9, 11]);
    assert!(imported.words().contains("f is left out."));
    assert_eq!(
        imported.result.as_ref().expect("understood").summary,
        "5 servers: a with weight 1, b with weight 2, c with weight 0.5, d with weight 0.1, \
         odd*name with weight 1"
    );
    let (player, link) = adopted(imported);
    assert_eq!(servers(&*player), ["a", "b", "c", "d", "odd*name"]);
    assert_eq!(parameter(&link, "own-servers").as_deref(), Some("a,b*200,c*50,d*10,odd%2Aname"));
    let (copy, complaints) = (hash_ring::ENTRY.open)(&link::parse(&link::write(&link)).0);
    assert!(complaints.is_empty(), "{complaints:?}");
    assert_eq!(copy.digest(), player.digest());
    let most: String = (0..1_002).map(|i| format!("s{i}\n")).collect();
    assert_eq!(rejected_lines(&read("servers", most)), [1_001]);
}

const NODETOOL: &str = r#"
Datacenter: datacenter1
==========
Address        Rack        Status State   Load            Owns                Token                                       
                                                                              9196082894543812321                         
10.0.0.1       rack1       Up     Normal  105.94 KiB      ?                   -9138497394851024731                        
10.0.0.2       rack1       Down   Normal  ?               33.30%              -4611686018427387904                        
2001:db8::7    rack2       Up     Leaving 1.2 GiB         33.30%              -12                                         
10.0.0.1       rack1       Up     Normal  105.94 KiB      33.40%              4611686018427387904                         
To-3.example   rack1       Up     Joining 70 bytes        ?                   5000000000000000000                         
Note:7000      rack1       ?      Normal  70 bytes        ?                   5000000000000000001                         
10.0.0.2       rack1       Down   Normal  ?               33.30%              9196082894543812321                         

Datacenter: dc2
==========
Address        Rack        Status State   Load            Owns                Token                                       
                                                                              7                                           
10.1.0.1       rack1       Up     Normal  105.94 KiB      100.00%             7                                           

  Warning: "nodetool ring" is used to output all the tokens of a node.
  To view status related info of a node use "nodetool status" instead.


  "#;

#[test]
fn nodetool_ring_with_virtual_nodes_and_two_data_centres() {
    let imported = read(
        "nodetool",
        format!(
            "Note: Non-system keyspaces don't have the same replication settings, effective ownership information is meaningless\n\
             {NODETOOL}"
        ),
    );
    assert!(imported.text.rejected().lines.is_empty(), "{:?}", imported.text.rejected().lines);
    for said in [
        "10.0.0.2 is down. ",
        "6 nodes in 2 data centres",
        "without To-3.example and 10.1.0.1",
        "To-3.example is still joining",
    ] {
        assert!(imported.words().contains(said), "{said}: {}", imported.words());
    }
    let (player, link) = adopted(imported);
    assert_eq!(servers(&*player), ["10.0.0.1", "10.0.0.2", "2001:db8::7", "Note:7000"]);
    assert_eq!(parameter(&link, "placement").as_deref(), Some("cassandra"));
    // While 10.0.0.2 is down, its two points are not on the ring.
    assert_eq!(parameter(&link, "own-down").as_deref(), Some("2"));
    assert!(player.events()[0].text.contains("4 points"), "{}", player.events()[0].text);
}

#[test]
fn nodetool_ring_of_other_partitioners_and_torn_lines() {
    let text = "10.0.0.1  rack1  Up  Normal  1 KiB  50%  85070591730234615865843651857942052864\n\
                10.0.0.2  rack1  Up  Normal  1 KiB  50%  0\n\
                10.0.0.3  rack1  Up  Normal  1 KiB  50%  0\n\
                10.0.0.4 Down 50%\n";
    let imported = read("nodetool", text);
    assert_eq!(rejected_lines(&imported), [3, 4]);
    // RandomPartitioner's tokens go from 0 to 2^127, so the tokens of the two nodes are half a ring
    // apart.
    assert!(imported.words().contains("The ring is divided about evenly"), "{}", imported.words());
    assert!(imported.words().contains("RandomPartitioner"), "{}", imported.words());
    let (player, link) = adopted(imported);
    assert_eq!(servers(&*player), ["10.0.0.1", "10.0.0.2"]);
    assert_eq!(parameter(&link, "own-tokens").as_deref(), Some("0/-9223372036854775808"));
}

/// `nodetool status` has only the number of tokens of each node, which becomes its weight.
#[test]
fn nodetool_status_has_numbers_of_tokens() {
    let imported = read(
        "nodetool",
        "Datacenter: dc1\n===============\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n\
         --  Address   Load       Tokens  Owns (effective)  Host ID                               Rack\n\
         UN  10.0.0.1  99.10 KiB  256     76.0%             3f2b8a4e-6c1d-4e7a-9b05-d2c4f6a81e37  r1\n\
         DN  10.0.0.2  ?          128     24.0%             91c7d05e-2f48-4b3a-8d66-0a5e3b7f19c2  r1\n",
    );
    assert!(imported.text.rejected().lines.is_empty(), "{:?}", imported.text.rejected().lines);
    assert!(
        imported.words().contains("10.0.0.2 is down.")
            && imported.words().contains("10.0.0.1 owns 76%"),
        "{}",
        imported.words()
    );
    let (player, link) = adopted(imported);
    assert_eq!(parameter(&link, "vnodes").as_deref(), Some("256"));
    assert_eq!(parameter(&link, "own-servers").as_deref(), Some("10.0.0.1,10.0.0.2*50"));
    assert_eq!(
        player.subject_state(player.parse_subject("server-2").expect("a server")).as_deref(),
        Some("down")
    );
    let (copy, complaints) = (hash_ring::ENTRY.open)(&link::parse(&link::write(&link)).0);
    assert!(complaints.is_empty(), "{complaints:?}");
    assert_eq!(copy.digest(), player.digest());
}

#[test]
fn cassandra_keys_belong_to_the_node_with_their_token() {
    // token("123") is −7468325962851647638 (Cassandra's own vector, see tests/truth).
    let text =
        "10.0.0.1 r Up Normal 1 KiB 50% -7468325962851647638\n10.0.0.2 r Up Normal 1 KiB 50% 0";
    let (mut player, _) = adopted(read("nodetool", text));
    assert_eq!(holder(&mut *player, "123"), "10.0.0.1");
    let text = text.replace("7638\n", "7639\n");
    let (mut player, _) = adopted(read("nodetool", text));
    assert_eq!(holder(&mut *player, "123"), "10.0.0.2");
}

#[test]
fn other_redis_commands_read_like_cluster_nodes() {
    let ids =
        ["e7d1eecce10fd6bb5eb35b9f99a514335d9ba9ca", "67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1"];
    let nodes = format!(
        "{} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-8191\n\
         {} 10.0.0.2:6379@16379 master - 0 0 2 connected 8192-16383",
        ids[0], ids[1]
    );

    // `CLUSTER SLOTS`, with and without the numbers of the entries.
    let slots = format!(
        "1) 1) (integer) 0\n   2) (integer) 8191\n   3) 1) \"10.0.0.1\"\n      2) (integer) 6379\n      3) \"{}\"\n      4) (empty array)\n\
         2) 1) (integer) 8192\n   2) (integer) 16383\n   3) 1) \"10.0.0.2\"\n      2) (integer) 6379\n      3) \"{}\"\n      4) 1) \"hostname\"\n         2) \"host-2\"",
        ids[0], ids[1]
    );
    let bare =
        format!("0\n8191\n10.0.0.1\n6379\n{}\n8192\n16383\n10.0.0.2\n6379\n{}", ids[0], ids[1]);

    // `CLUSTER SHARDS`.
    let shard = |n: usize, from: u32, to: u32| {
        format!(
            "{n}) 1) \"slots\"\n   2) 1) (integer) {from}\n      2) (integer) {to}\n   3) \"nodes\"\n   4) 1)  1) \"id\"\n          2) \"{}\"\n          \
             3) \"port\"\n          4) (integer) 6379\n          5) \"ip\"\n          6) \"10.0.0.{n}\"\n          7) \"role\"\n          8) \"master\"\n          \
             9) \"health\"\n         10) \"online\"\n",
            ids[n - 1]
        )
    };
    let shards = shard(1, 0, 8191) + &shard(2, 8192, 16383);

    // `--cluster check`.
    let check = format!(
        ">>> Performing Cluster Check (using node 10.0.0.1:6379)\nM: {} 10.0.0.1:6379\n   slots:[0-8191] (8192 slots) master\n\
         M: {} 10.0.0.2:6379\n   slots:[8192-16383] (8192 slots) master\n[OK] All nodes agree about slots configuration.",
        ids[0], ids[1]
    );

    let expected = adopted(read("redis", nodes)).0.digest();
    for text in [slots, bare, shards, check] {
        let imported = read("redis", &text);
        assert!(
            imported.text.rejected().lines.is_empty() && imported.result.is_ok(),
            "{text}\n{:?} {:?}",
            imported.text.rejected().lines,
            imported.words()
        );
        assert_eq!(adopted(imported).0.digest(), expected, "{text}");
    }
}

#[test]
fn output_of_redis_cluster_nodes() {
    // The paste, a phrase of the answer, the number of masters, and the setting `copies`.
    for (text, summary, named, copies) in [
        (
            include_str!("fixtures/cluster_nodes_created.txt"),
            "3 masters and 3 replicas",
            3,
            Some("2"),
        ),
        (include_str!("fixtures/cluster_nodes_migrating.txt"), "The move of 1 slot", 5, None),
        (include_str!("fixtures/cluster_nodes_importing.txt"), "The move of 1 slot", 5, None),
        (
            include_str!("fixtures/cluster_nodes_lost_master.txt"),
            "5 masters and 3 replicas",
            5,
            None,
        ),
        (
            include_str!("fixtures/cluster_nodes_failed_over.txt"),
            "1 node without slots that failed",
            5,
            None,
        ),
    ] {
        let imported = read("redis", text);
        assert!(imported.text.rejected().lines.is_empty(), "{:?}", imported.text.rejected().lines);
        assert!(imported.words().contains(summary), "{summary}: {}", imported.words());
        let (mut player, link) = adopted(imported);
        assert_eq!(servers(&*player).len(), named);
        assert_eq!(parameter(&link, "placement").as_deref(), Some("redis"));
        assert_eq!(parameter(&link, "copies").as_deref(), copies);
        // CLUSTER KEYSLOT gives the slots 4052 and 14930 for these keys. Each key must be on the
        // node whose line has the slot of the key.
        for (key, slot) in [("user:8812", 4052), ("user:1047", 14930)] {
            let has = |line: &&str| {
                line.split(' ').skip(8).any(|word| {
                    let (from, to) = word.split_once('-').unwrap_or((word, word));
                    from.parse::<u32>().is_ok_and(|from| from <= slot)
                        && to.parse::<u32>().is_ok_and(|to| slot <= to)
                })
            };
            let line = text.lines().find(has).expect("every slot is served");
            let address = line.split([' ', '@']).nth(1).expect("an address");
            assert_eq!(holder(&mut *player, key), address, "{line}");
        }
    }
}

#[test]
fn rare_lines_of_redis_cluster_nodes() {
    let id = |n: u8| format!("{n:02x}").repeat(20);
    let text = [
        format!("{} :7000@17000 myself,master - 0 0 0 connected 0 2-4 [93-<-{}]", id(1), id(2)),
        format!("{} :0@0 master,noaddr - 0 1 1 disconnected", id(2)),
        format!("{} 10.0.0.9:7000@17000 handshake - 0 0 0 disconnected", id(3)),
        format!(
            "{} ::1:7001@17001,host,tls-port=0,shard-id=ab master,fail - 0 0 2 disconnected 1 \
             5-16383",
            id(4)
        ),
        format!("{} 10.0.0.5:7000 slave {} 0 0 2 connected", id(5), id(4)),
        format!("{} 10.0.0.6:7000@17000 master - 0 0 3 connected", id(6)),
        format!("{} 10.0.0.7:7000@17000 master - 0 0 3 connected 4-9", id(7)),
        format!("{} 10.0.0.8:7000@17000 master - 0 0 3 connected 16384", id(8)),
        "127.0.0.1:7000> cluster nodes".to_string(),
        "(error) ERR This instance has cluster support disabled, and that is all there is to say"
            .to_string(),
    ]
    .join("\r\n");
    let imported = read("redis", text);
    assert_eq!(rejected_lines(&imported), [7, 8], "{:?}", imported.text.rejected().lines);
    for said in [
        "::1:7001 has failed, and nobody serves 16,380 slots",
        "3 masters and 1 replica",
        "10.0.0.6:7000 has no slots",
        "2 nodes without slots that failed or never joined",
        "The move of 1 slot",
    ] {
        assert!(imported.words().contains(said), "{said}: {}", imported.words());
    }
    assert_eq!(servers(&*adopted(imported).0), [":7000", "::1:7001", "10.0.0.6:7000"]);
}

/// Random texts of whole and broken lines from the output of `redis-cli` and `nodetool`.
fn damaged_output() -> impl Strategy<Value = Vec<u8>> {
    let nodes = include_str!("fixtures/cluster_nodes_migrating.txt");
    let words: Vec<&str> = nodes.split(' ').chain(NODETOOL.split(' ')).collect();
    let word = prop::sample::select(words).prop_map(|word| [word.as_bytes(), b" "].concat());
    let line = prop::sample::select(nodes.lines().chain(NODETOOL.lines()).collect::<Vec<_>>());
    let one = prop_oneof![
        word,
        line.prop_map(|line| [line.as_bytes(), b"\n"].concat()),
        prop::collection::vec(any::<u8>(), 0..20),
        Just(b"\r\n".to_vec()),
        Just(b"\xef\xbb\xbf".to_vec()),
    ];
    prop::collection::vec(one, 0..30).prop_map(|parts| parts.concat())
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: testkit::tier::count(128),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_input_panics_and_reading_in_pieces_changes_nothing(
        bytes in damaged_output(),
        cuts in prop::collection::vec(any::<prop::sample::Index>(), 0..6),
    ) {
        for import in hash_ring::REGISTRATION.imports {
            let whole = read(import.key, &bytes);
            let mut at: Vec<usize> = cuts.iter().map(|cut| cut.index(bytes.len() + 1)).collect();
            at.extend([0, bytes.len()]);
            at.sort_unstable();
            let pieces: Vec<&[u8]> = at.windows(2).map(|pair| &bytes[pair[0]..pair[1]]).collect();
            let pieced = read_in(import.key, &pieces);
            prop_assert_eq!(&pieced.words(), &whole.words());
            prop_assert_eq!(
                pieced.result.as_ref().map(|imported| &imported.set),
                whole.result.as_ref().map(|imported| &imported.set)
            );

            // Every rejection names a line that exists, and gives a reason.
            let line_ends = bytes.iter().filter(|byte| matches!(**byte, b'\n' | b'\r'));
            let count = line_ends.count() as u32 + 1;
            for (line, why) in &whole.text.rejected().lines {
                prop_assert!((1..=count).contains(line) && !why.is_empty());
            }
            let mut from_whole = ring();
            let mut from_pieces = ring();
            from_whole.use_imported_data(whole.result.unwrap_or_default());
            from_pieces.use_imported_data(pieced.result.unwrap_or_default());
            prop_assert_eq!(from_whole.digest(), from_pieces.digest());

            // The link opens the same run, if the data fits into it.
            let text = link::write(&from_whole.link());
            if from_whole.data_missing_from_link().is_none() {
                let (copy, complaints) = (hash_ring::ENTRY.open)(&link::parse(&text).0);
                prop_assert!(complaints.is_empty(), "{} {:?}", &text, complaints);
                prop_assert_eq!(copy.digest(), from_whole.digest(), "{}", &text);
            }

            // Actions may be refused, but must not panic.
            let _ = from_whole.act("add");
            let _ = from_whole.act("crash(1)");
        }
    }
}

/// ANSI colour codes are stripped throughout a long input, so coloured keys count as duplicates of
/// plain keys.
#[test]
fn colour_codes_are_stripped_far_into_a_long_input() {
    let keys = |colour: &str, end: &str| {
        (0..20_000).map(|i| format!("{colour}key-{i}{end}\n")).collect::<String>()
    };
    let text = keys("", "") + &keys("\u{1b}[32m", "\u{1b}[0m");
    let (said, _) =
        parsers::paste::import_report(&hash_ring::REGISTRATION, "keys", text.as_bytes());
    assert!(said.starts_with("Your keys. 20,000 keys"), "{said}");
    assert!(said.contains("20,000 lines repeated a key"), "{said}");
}

#[test]
fn the_info_of_redis_fits_no_import() {
    for import in hash_ring::REGISTRATION.imports {
        assert_eq!(
            (import.fit)(include_str!("pastes/keys/info-replication.txt")),
            explainer::Fit::No,
            "{}",
            import.key
        );
    }
}
