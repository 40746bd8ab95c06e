//! Pastes of other commands' output, and of tables that other tools have changed.

use super::*;

/// Output of the wrong command produces one message naming the expected input, instead of an error
/// per line.
#[test]
fn other_output_is_named() {
    for (text, start) in [
        (
            "GROUP           TOPIC           PARTITION  NEW-OFFSET\n\
             shop            orders          0          17\n",
            "This is the result of --reset-offsets",
        ),
        (
            "GROUP   STATE\nshop    Stable\nbatch   Empty\n",
            "This text has no partitions or offsets",
        ),
        ("shop\nbatch\n", "This text has no partitions or offsets"),
        ("orders:0:123\norders:1:99\n", "These are offsets of topics"),
        ("{\"group\": \"shop\"}", "This is JSON"),
        ("GROUP TOPIC PARTITION START-OFFSET LAG\nshop orders 0 5 4\n", "This is a share group"),
        (
            "Error: Consumer group 'gone' does not exist.",
            "Kafka says that there is no group “gone”",
        ),
        (&offsets(&[]), "This is the header of a table without a row"),
        (&"a b ".repeat(50_000), "These lines are too long"),
    ] {
        let imported = read(text);
        let sentence = imported.refusal.unwrap_or_default();
        assert!(sentence.starts_with(start) && sentence.ends_with('.'), "{text:.60}: {sentence}");
        assert!(imported.bad.is_empty() && imported.found.data.is_none());
    }
    assert!(
        read("Consumer group 'shop' has no active members.")
            .report
            .contains("The group has no members")
    );
    assert!(read("").refusal.is_some_and(|sentence| sentence.starts_with("There is no text")));
}

/// `grep` leaves rows without their header, `awk` and `cut` leave columns out, and spreadsheets
/// have other separators.
#[test]
fn tables_that_other_tools_have_changed_read_as_the_original() {
    let rows = [("orders", 7, "5", "9", A), ("orders", 2, "7", "9", B)];
    let whole = group(&offsets(&rows));
    // Fill in the lags of 4 and 2, by which rows without a header are recognised.
    let text = offsets(&rows).replace(" - orders-", " 4 orders-");
    let text = text.replace("7 9 4", "7 9 2");
    let (header, body) = text.split_once('\n').expect("a header");
    for changed in [
        body.to_string(),
        format!("{body}{header}\n"),
        text.replace(' ', ","),
        text.replace(' ', "\t"),
        text.replace(' ', ";"),
        format!(
            "|{}|\n|---|---|\n|{}",
            header.replace(' ', " | "),
            body.replace(' ', "|").replace('\n', "|\n|")
        ),
        text.to_lowercase().replace("group topic", "group,topic").replace(' ', ","),
    ] {
        let found = group_of(read(changed.trim_end_matches('|')));
        assert_eq!(canonical(&found), canonical(&whole), "{changed}");
    }

    // A table with only a lag gives a log of that length, of which nothing is committed.
    let lag = group("TOPIC PARTITION LAG\norders 3 12\n");
    let partition = &lag.topics[0].partitions[0];
    assert_eq!(
        (partition.committed, partition.end, lag.state, partition.number),
        (Some(0), Some(12), None, 3)
    );
}

/// Breaks each line of an ASCII text after every `width` characters. `trim` is applied to each
/// piece.
fn wrapped(text: &str, width: usize, trim: fn(&str) -> &str) -> String {
    let wrap_line = |line: &str| {
        let pieces =
            line.as_bytes().chunks(width).map(|piece| trim(str::from_utf8(piece).unwrap()));
        let pieces: Vec<_> = pieces.collect();
        pieces.join("\n")
    };
    let lines: Vec<_> = text.lines().map(wrap_line).collect();
    lines.join("\n")
}

/// A narrow terminal wraps long lines, even in the middle of a word.
#[test]
fn wrapped_tables_read_as_whole_ones() {
    let rows =
        [("orders", 0, "5", "9", A), ("orders", 1, "7", "9", B), ("payments", 0, "12", "12", A)];
    let text = offsets(&rows);
    let whole = canonical(&group(&text));
    for width in 40..=120 {
        let wrapped = wrapped(&text, width, str::trim_end);
        let imported = read(&wrapped);
        assert!(imported.bad.is_empty(), "{width}: {:?}\n{wrapped}", imported.bad);
        assert_eq!(canonical(&group_of(imported)), whole, "{width}:\n{wrapped}");
    }
}

/// Kafka pads its columns, so a line break can fall between two of them.
#[test]
fn wrapped_output_of_several_commands_reads_as_the_whole() {
    let padding = " ".repeat(36);
    let members = format!(
        "\nGROUP           CONSUMER-ID{padding}HOST            CLIENT-ID       #PARTITIONS     \
         ASSIGNMENT\n\
         shop            {A}  /10.0.0.1       orders-1        14              \
         orders:0,1,2,3,4,5,6,7,8,9,10,11;payments:0,1\n\
         shop            {B}  /10.0.0.2       orders-2        0               -\n"
    );
    let older_members =
        members.replace("orders:", "orders(").replace(";payments:0,1", "), payments(0,1)");
    let without_reader = IMPORTS[0].example.replace(
        "billing-c-c94a5f03-7d2e-4b86-a1f0-58e3d6b7029a /10.1.0.13      billing-c",
        &format!("{:47}{:16}-", "-", "-"),
    );

    let mut wrong = Vec::new();
    for text in [IMPORTS[0].example, &without_reader, &members, &older_members] {
        let whole = canonical(&group(text));
        let lines: Vec<_> =
            text.lines().filter(|line| !line.starts_with("$ kafka-topics")).collect();
        let on_screen = lines.join("\n").replace('\t', "    ");

        for (width, trims) in (60..=180).flat_map(|width| [(width, false), (width, true)]) {
            let trim: fn(&str) -> &str = if trims { str::trim_end } else { |piece| piece };
            let imported = read(&wrapped(&on_screen, width, trim));
            let bad = format!("{:?}", imported.bad);
            let is_read = imported.bad.is_empty() && imported.found.data.is_some();
            if !is_read || canonical(&group_of(imported)) != whole {
                wrong.push(format!(
                    "{} bytes, {width} columns, trimmed: {trims}: {bad:.150}",
                    text.len()
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// PowerShell's `>` writes UTF-16 with a byte order mark, in little-endian order. Big-endian files
/// can be read, too.
#[test]
fn utf_16_files_read_like_others() {
    let text = offsets(&[("orders", 0, "5", "9", A), ("été-𝄞", 0, "7", "9", B)]);
    let marked = format!("\u{feff}{text}");
    let little: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let big: Vec<u8> = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();
    let whole = group(&text);
    for bytes in [little, big] {
        for size in [1, 2, 3, 7, bytes.len()] {
            let pieces: Vec<&[u8]> = bytes.chunks(size).collect();
            let imported = read_in(&pieces);
            assert!(imported.bad.is_empty(), "{:?}", imported.bad);
            assert_eq!(group_of(imported), whole);
        }
    }
}

#[test]
fn members_and_partitions_over_the_limits_are_left_out_with_a_message() {
    let mut text = offsets(&[]);
    // That is 30 more members than the limit.
    let uuid = &A[9..];
    for i in 0..530 {
        text += &format!("shop orders {i} 1 2 1 c-{i}-{uuid} /10.0.0.1 c-{i}\n");
    }
    // The topic has 2,003 partitions, three more than the limit. The pasted text lists each
    // partition twice: in the table with offsets, and in the description of the topic.
    text += &(530..2_003).map(|i| format!("shop orders {i} 1 2 1 - - -\n")).collect::<String>();
    text += "Topic: orders\tPartitionCount: 2003\n";
    text += &(0..2_003)
        .map(|i| format!("Topic: orders\tPartition: {i}\tLeader: 1\tReplicas: 1\tIsr: 1\n"))
        .collect::<String>();

    let imported = read(&text);
    assert!(imported.bad.is_empty(), "{:?}", imported.bad);
    assert!(imported.report.contains("leaves out 30 members"), "{}", imported.report);
    assert!(imported.report.contains("members and 3 partitions"), "{}", imported.report);
    let group = group_of(imported);
    assert_eq!((group.members.len(), group.partition_count()), (500, 2_000));
    assert!(group.topics[0].partitions[510].owner.is_none());
    assert!(
        read("Topic: orders\tPartitionCount: 4000000000\n")
            .report
            .contains("3,999,998,000 partitions")
    );
}

#[test]
fn too_many_brokers_are_all_left_out() {
    let mut text = offsets(&[("orders", 0, "1", "1", A)]);
    for i in 0..70 {
        text += &format!("Topic: orders\tPartition: {i}\tLeader: {i}\tReplicas: {i}\tIsr: {i}\n");
    }
    let imported = read(&text);
    assert!(imported.report.contains("leaves out 70 brokers"), "{}", imported.report);
    assert!(group_of(imported).brokers().is_empty());
}
