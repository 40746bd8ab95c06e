//! Tests the reading of tables and JSON as many tools print them. Most inputs have the same two
//! records, in which the field `ware` is “tea pot” and “rug”.

use super::parser::Parser;
use super::{Filter, Notation, Picker, Records, Sample, find};
use explainer::own_data::{Mark, Text};

#[derive(Debug)]
struct Outcome {
    /// The values of the field whose name ends with `ware`.
    wares: Vec<String>,
    /// How many lines were reported as unusable.
    rejected_lines: usize,
}

fn read(text: &str) -> Outcome {
    let lines: Vec<_> = text.lines().filter(|line| !line.trim_ascii().is_empty()).collect();
    let sample = Sample::of(&lines);
    let field = sample.fields.iter().find(|field| field.name.to_lowercase().ends_with("ware"));
    let wares = field.map(|field| field.values.clone()).unwrap_or_default();

    let mut parser = Parser::new(&sample.layout);
    let rejected = lines.iter().filter(|line| parser.split(line, &mut |_| Ok(())).is_err());
    Outcome { wares, rejected_lines: rejected.count() }
}

const PRINTED: &[&str] = &[
    // reStructuredText
    "=======\nware\n=======\ntea pot\nrug\n=======",
    // R's tibble
    "# A tibble: 2 × 2\n  ware        n\n  <chr>   <int>\n1 tea pot     7\n2 rug        12",
    // PowerShell's Format-List
    "Id   : 1\nWare : tea pot\n\nId   : 2\nWare : rug",
    // psql: with remarks, with its query, with a wrapped cell, and unaligned
    "  ware\n---------\n tea pot\n rug\n(2 rows)\n\nTime: 0.412 ms\nshop=#",
    "shop=# select ware\nshop-# from t;\n  ware\n---------\n tea pot\n rug\n(2 Zeilen)",
    " ware | n\n------+---\n tea +| 1\n pot  |\n rug  | 2\n(2 rows)",
    "ware\ntea pot\nrug\n(2 rows)",
    // cqlsh, in two pages
    " a | ware\n\
     ---+--------\n x | tea pot\n\n\
     ---MORE---\n a | ware\n\
     ---+-----\n y |  rug\n\n\
     (2 rows)",
    // MySQL
    "+---------+\n\
     | ware    |\n\
     +---------+\n\
     | tea pot |\n\
     | rug     |\n\
     +---------+\n\
     2 rows in set (0.00 sec)",
    // Spark
    "+-------+\n|   ware|\n+-------+\n|tea pot|\n|    rug|\n+-------+\nonly showing top 2 rows",
    // Markdown
    "| ware |\n|---|\n| tea pot |\n| `rug` |",
    // sqlite, with two columns and with one
    "a  ware\n-  -------\n   tea pot\ny  rug",
    "ware\n-------\ntea pot\nrug",
    // sqlcmd
    "a    ware\n---- --------\nx    tea pot\ny    rug\n\n(2 rows affected)",
    // DuckDB
    "┌─────────┐\n\
     │  ware   │\n\
     │ varchar │\n\
     ├─────────┤\n\
     │ tea pot │\n\
     │ rug     │\n\
     ├─────────┤\n\
     │ 2 rows  │\n\
     └─────────┘",
    // Polars
    "shape: (2, 2)\n\
     ┌─────┬─────────┐\n\
     │ a   ┆ ware    │\n\
     │ --- ┆ ---     │\n\
     │ i64 ┆ str     │\n\
     ╞═════╪═════════╡\n\
     │ 1   ┆ tea pot │\n\
     │ 2   ┆ rug     │\n\
     └─────┴─────────┘",
    // ClickHouse, in two blocks
    "   ┌─ware────┐\n\
     1. │ tea pot │\n   └─────────┘\n   ┌─ware─┐\n\
     2. │ rug  │\n   └──────┘\n\
     2 rows in set. Elapsed: 0.002 sec.",
    // pandas: a data frame with row numbers, without an index, and with a named one
    "      ware                  at\n\
     0  tea pot 2026-03-03 10:00:00\n\
     1      rug 2026-03-03 10:00:01\n\n\
     [2 rows x 2 columns]",
    " id    ware\n  7 tea pot\n 12     rug",
    "       ware\nid\n7   tea pot\n12      rug",
    // JavaScript's console.table
    "┌─────────┬───────────┐\n\
     │ (index) │ ware      │\n\
     ├─────────┼───────────┤\n\
     │ 0       │ 'tea pot' │\n\
     │ 1       │ 'rug'     │\n\
     └─────────┴───────────┘",
    // pandas: a series, and value_counts()
    "0    tea pot\n1        rug\nName: ware, dtype: object",
    "ware\ntea pot    7\nrug        2\nName: count, dtype: int64",
    // A field on each line: psql, MySQL, cqlsh and sqlite
    "-[ RECORD 1 ]-\na    | x\nware | tea+\n     | pot\n-[ RECORD 2 ]-\na    |\nware | rug",
    "*** 1. row ***\n   a: 10:00\n\
     ware: tea pot\n\
     *** 2. row ***\n   a: \n\
     ware: rug\n\
     2 rows in set (0.00 sec)",
    "@ Row 1\n------+----\n ware | tea pot\n\n@ Row 2\n------+----\n ware | rug\n\n(2 rows)",
    "   a = 1\nware = tea pot\n\n   a = 2\nware = rug",
    // Dumps: PostgreSQL, SQL Server, MySQL and pg_dump
    "INSERT INTO t (a, ware) VALUES\n\
     ('it''s, (so)', 'tea pot'),\n\
     (f(1, 2), 'rug'::text)\n\
     ON CONFLICT (a) DO NOTHING;",
    "INSERT [dbo].[t] ([a], [ware]) VALUES (1, N'tea pot')\n\
     GO\n\
     insert into dbo.t (ware, a)\n\
     values ('rug', 2);",
    "CREATE TABLE `t` (\n `a` decimal(5,2) DEFAULT '0',\n `ware` text,\n PRIMARY KEY (`a`)\n\
     );\n\
     INSERT INTO `t` VALUES ('\\',','tea pot'),(2,'rug');",
    "SET x = 0;\nCOPY public.t (a, ware) FROM stdin;\n1\ttea pot\n\\N\trug\n\\.",
];

const JSON: &[&str] = &[
    // Elasticsearch
    concat!(
        r#"{"took":2,"hits":{"hits":[{"_source":{"ware":"tea pot"},"sort":[1773482400000]},"#,
        r#"{"_source":{"ware":"rug"}}]}}"#,
    ),
    // Solr
    concat!(
        r#"{"responseHeader":{"params":{"_":"1773482400000"}},"response":{"start":0,"#,
        r#""docs":[{"ware":["tea pot"]},{"ware":["rug"]}]}}"#,
    ),
    // Algolia
    r#"{"results":[{"hits":[{"ware":"tea pot"},{"ware":"rug"}],"nbHits":2,"page":0,"query":"a"}]}"#,
    // GraphQL
    concat!(
        r#"{"errors":[{"message":"a","path":["b"]}],"data":{"shop":{"edges":["#,
        r#"{"node":{"ware":"tea pot"}},{"node":{"ware":"rug"}}]}}}"#,
    ),
    // Records that have arrays of their own
    concat!(
        r#"{"url":"/a","goods":[{"ware":"tea pot","images":[{"url":"/b","w":1},"#,
        r#"{"url":"/c"}]},{"ware":"rug"}]}"#,
    ),
    // Rows as arrays, with the column names beside them
    r#"{"columns":[{"name":"a"},{"name":"ware"}],"rows":[[null,"tea pot"],[1,"rug"]]}"#,
    // Athena
    concat!(
        r#"{"ResultSet":{"Rows":[{"Data":[{"VarCharValue":"a"},{"VarCharValue":"ware"}]},"#,
        r#"{"Data":[{},{"VarCharValue":"tea pot"}]},{"Data":[{},{"VarCharValue":"rug"}]}]}}"#,
    ),
    // DynamoDB
    r#"{"Items":[{"ware":{"S":"tea pot"}},{"ware":{"S":"rug"}}],"Count":2}"#,
    // A page of records in each line
    "{\"page\":1,\"data\":[{\"ware\":\"tea pot\"}]}\n{\"page\":2,\"data\":[{\"ware\":\"rug\"}]}",
    // A record in each line, with a list named like a result
    "{\"ware\":\"tea pot\",\"items\":[{\"a\":1,\"b\":2}]}\n\
     {\"ware\":\"rug\",\"items\":[{\"a\":2}]}",
    // A reply with its HTTP headers
    "HTTP/1.1 200 OK\n\
     content-type: application/json\n\n\
     {\"data\":[{\"ware\":\"tea pot\"},{\"ware\":\"rug\"}]}",
    // MongoDB: exported, and as its shells print it
    "{\"ware\":{\"$oid\":\"tea pot\"}}\n{\"ware\":{\"$date\":{\"$numberLong\":\"rug\"}}}",
    "rs0 [direct: primary] shop> db.t.find({a: 1})\n\
     [\n  { t: Timestamp({ t: 1, i: 2 }), ware: 'tea ' +\n 'pot' },\n  { ware: ObjectId('rug') }\n\
     ]\n\
     Type \"it\" for more",
    "{ ware: new ObjectId(\"tea pot\") }\n{ ware: BinData(3, \"rug\") }",
    "/* 1 */\n{\n \"ware\" : \"tea pot\"\n}\n/* 2 */\n{\n \"ware\" : \"rug\"\n}",
];

#[test]
fn decoration_and_envelopes_are_no_data() {
    for text in PRINTED.iter().chain(JSON) {
        let outcome = read(text);
        assert_eq!(outcome.wares, ["tea pot", "rug"], "{text}");
        assert_eq!(outcome.rejected_lines, 0, "{text}");
    }
}

#[test]
fn data_that_resembles_decoration_is_kept() {
    let text = "      ware\n-----------------\n #tea\n 3 rows of seats\n c++\n(3 rows)";
    assert_eq!(read(text).wares, ["#tea", "3 rows of seats", "c++"]);
}

#[test]
fn an_empty_reply_has_no_records() {
    assert!(Sample::of(&[r#"{"took":2,"timed_out":false,"hits":{"hits":[]}}"#]).is_empty());
}

#[test]
fn a_line_that_is_left_out_is_reported() {
    for text in [
        "   ware\n0   rug\n..  ...",
        " ware\n------\n rug\n(1 row)\n other",
        "INSERT INTO a (ware) VALUES ('rug');\nINSERT INTO b (ware) VALUES ('mug');",
    ] {
        let outcome = read(text);
        assert_eq!(outcome.wares, ["rug"], "{text}");
        assert_eq!(outcome.rejected_lines, 1, "{text}");
    }
}

#[test]
fn counts_have_no_decimals() {
    for text in ["12400", "12.400", "12,400", "12 400", "12’400", "12400.0", "12.400,00"] {
        assert_eq!(Notation::whole(text), Some(12_400), "{text}");
    }
    for text in ["12.4", "0.400", "1234.567", "1,200.500", "-3", ""] {
        assert_eq!(Notation::whole(text), None, "{text}");
    }
}

#[test]
fn a_text_that_is_cut_or_has_a_stray_letter_causes_no_panic() {
    for text in PRINTED.iter().chain(JSON) {
        for (offset, _) in text.char_indices().step_by(7) {
            let (start, end) = text.split_at(offset);
            read(start);
            read(end);
            read(&format!("{start}é{end}"));
        }
    }
}

#[test]
fn arrays_are_columns_only_if_they_make_a_table() {
    let columns = r#"{"id": [1, 2, 3], "ware": ["a", null, "c"]}"#;
    assert_eq!(read(columns).wares, ["a", "", "c"]);

    let lists_in_a_record = r#"[{"ware": "a", "tags": ["x", "y"], "sizes": [1, 2]}]"#;
    assert_eq!(read(lists_in_a_record).wares, ["a"]);

    let schema = r#"{"columns": ["n", "ware"], "types": ["int", "text"], "values": [[1, "a"]]}"#;
    assert_eq!(read(schema).wares, ["a"]);
}

/// The warning for a reply with two records and these further members. Empty if there is none.
fn warning_for(members: &str) -> String {
    let reply = format!(r#"{{{members}, "docs": [{{"ware": "a"}}, {{"ware": "b"}}]}}"#);
    let text = Text::new(&reply, "");
    let mut records = Records::new(&Sample::of(&[&reply]).layout, Vec::new());
    records.line(text.line(1).unwrap(), &mut |_| Ok(())).unwrap();
    records.shortfall().map_or(String::new(), |finding| finding.head)
}

#[test]
fn a_complete_reply_gets_no_warning() {
    for members in [
        r#""timed_out": false"#,
        r#""numFound": 2"#,
        r#""NextToken": null"#,
        r#""_shards": {"failed": 0}"#,
    ] {
        assert_eq!(warning_for(members), "", "{members}");
    }
}

#[test]
fn a_reply_that_lacks_records_gets_a_warning() {
    assert!(warning_for(r#""timed_out": true"#).contains("timed out"));
    assert!(warning_for(r#""numFound": 3"#).contains("only a part"));
    assert!(warning_for(r#""has_more": true"#).contains("only a part"));
}

/// Reads the field whose label contains `name` from the requests in a paste. Returns the marked
/// texts that are not skipped, each as `LINE:TEXT`, with spaces between them.
fn marked_texts(paste: &str, name: &str) -> String {
    let text = Text::new(paste, "role\t\tA field.");
    let lines = super::first_lines(&text).unwrap();
    let sample = Sample::of(&lines);
    let field =
        sample.fields.iter().find(|field| field.label.to_lowercase().contains(name)).expect(paste);

    let filter = Filter::for_requests(&sample, "http_reqs");
    let mut records = Records::new(&sample.layout, vec![("role", field.place.clone())]);
    for line in text.lines() {
        _ = records.line(line, &mut |row| {
            // This marks the other records as skipped.
            filter.keeps(row);
            Ok(())
        });
    }

    let marks = text.marks();
    let is_skipped =
        |at| marks.iter().any(|(other, mark)| *other == at && matches!(mark, Mark::Skipped(_)));
    let spans = marks.iter().map(|(at, _)| *at).filter(|at| !is_skipped(*at));
    let texts: Vec<String> = spans.map(|at| format!("{}:{}", at.line, text.at(at))).collect();
    texts.join(" ")
}

#[test]
fn values_and_their_names_are_marked_in_the_paste() {
    for (paste, name, expected) in [
        ("time,key\n1,1\n2,\"a,b\"", "key", "1:key 2:1 3:a,b"),
        ("{\"a\":\"x\",\"key\":\"x\"}\n{\"key\":\"y\",\"a\":1}", "key", "1:x 1:key 2:y 2:key"),
        ("{\"key\":[\"x\",\n\"y\",\n\"x\"],\n\"n\":[1,2,3]}", "key", "1:x 1:key 2:y 3:x"),
        ("a=1 key=x b=2\na=1 key=y b=2", "key", "1:x 1:key 2:y 2:key"),
        (
            "metric_name,timestamp,url\nhttp_reqs,1,/a\nvus,1,/b\nhttp_reqs,2,/c",
            "url",
            "1:url 2:/a 4:/c",
        ),
        ("[{\n\"message\": \"::1 - - \\\"GET /a HTTP/1.1\\\" 200 5\"\n}]", "path", "2:/a"),
    ] {
        assert_eq!(marked_texts(paste, name), expected, "{paste}");
    }
}

#[test]
fn values_are_marked_in_every_printed_form() {
    for paste in PRINTED {
        let marks = marked_texts(paste, "ware");
        assert!(marks.contains(":tea") && marks.contains(":rug"), "{paste}: {marks}");
    }
}

#[test]
fn a_delay_has_the_unit_that_its_name_states() {
    for (name, micros) in [("latency_ms", 1e3), ("latency_seconds", 1e6), ("latency_hours", 3.6e9)]
    {
        let paste = format!("path,{name}\n/cart,2\n/search,3\n");
        let text = Text::new(&paste, "");
        let lines: Vec<&str> = paste.lines().collect();
        let sample = Sample::of(&lines);
        let field = sample.fields.iter().find(|field| field.name == name).unwrap();

        let unit = find::delay_unit(&sample, field, &mut Picker::new(&sample, &text));
        assert_eq!(unit, micros, "{name}");
    }
}
