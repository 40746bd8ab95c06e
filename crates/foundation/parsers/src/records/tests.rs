//! The same two rows, as many tools print them.

use super::{Filter, Notation, Records, Sample};
use explainer::own_data::{Mark, Text};

/// The values of the field whose name ends with `name`, and the number of lines that were listed as
/// faulty.
fn read(text: &str, name: &str) -> (Vec<String>, usize) {
    let lines: Vec<_> = text.lines().filter(|line| !line.trim_ascii().is_empty()).collect();
    let sample = Sample::of(&lines);
    let field = sample.fields.iter().find(|field| field.name.to_lowercase().ends_with(name));
    let mut records = super::layout::Parser::new(&sample.layout);
    let faulty = lines.iter().filter(|line| records.split(line, &mut |_| Ok(())).is_err()).count();
    (field.map(|field| field.values.clone()).unwrap_or_default(), faulty)
}

const PRINTED: &[&str] = &[
    "=======\nware\n=======\ntea pot\nrug\n=======",
    "# A tibble: 2 × 2\n  ware        n\n  <chr>   <int>\n1 tea pot     7\n2 rug        12",
    "Id   : 1\nWare : tea pot\n\nId   : 2\nWare : rug",
    "  ware\n---------\n tea pot\n rug\n(2 rows)\n\nTime: 0.412 ms\nshop=#",
    "shop=# select ware\nshop-# from t;\n  ware\n---------\n tea pot\n rug\n(2 Zeilen)",
    " ware | n\n------+---\n tea +| 1\n pot  |\n rug  | 2\n(2 rows)",
    "ware\ntea pot\nrug\n(2 rows)",
    " a | ware\n\
     ---+--------\n x | tea pot\n\n\
     ---MORE---\n a | ware\n\
     ---+-----\n y |  rug\n\n\
     (2 rows)",
    "+---------+\n\
     | ware    |\n\
     +---------+\n\
     | tea pot |\n\
     | rug     |\n\
     +---------+\n\
     2 rows in set (0.00 sec)",
    "+-------+\n|   ware|\n+-------+\n|tea pot|\n|    rug|\n+-------+\nonly showing top 2 rows",
    "| ware |\n|---|\n| tea pot |\n| `rug` |",
    "a  ware\n-  -------\n   tea pot\ny  rug",
    "ware\n-------\ntea pot\nrug",
    "a    ware\n---- --------\nx    tea pot\ny    rug\n\n(2 rows affected)",
    "┌─────────┐\n\
     │  ware   │\n\
     │ varchar │\n\
     ├─────────┤\n\
     │ tea pot │\n\
     │ rug     │\n\
     ├─────────┤\n\
     │ 2 rows  │\n\
     └─────────┘",
    "shape: (2, 2)\n\
     ┌─────┬─────────┐\n\
     │ a   ┆ ware    │\n\
     │ --- ┆ ---     │\n\
     │ i64 ┆ str     │\n\
     ╞═════╪═════════╡\n\
     │ 1   ┆ tea pot │\n\
     │ 2   ┆ rug     │\n\
     └─────┴─────────┘",
    "   ┌─ware────┐\n\
     1. │ tea pot │\n   └─────────┘\n   ┌─ware─┐\n\
     2. │ rug  │\n   └──────┘\n\
     2 rows in set. Elapsed: 0.002 sec.",
    "      ware                  at\n\
     0  tea pot 2026-03-03 10:00:00\n\
     1      rug 2026-03-03 10:00:01\n\n\
     [2 rows x 2 columns]",
    " id    ware\n  7 tea pot\n 12     rug",
    "       ware\nid\n7   tea pot\n12      rug",
    "┌─────────┬───────────┐\n\
     │ (index) │ ware      │\n\
     ├─────────┼───────────┤\n\
     │ 0       │ 'tea pot' │\n\
     │ 1       │ 'rug'     │\n\
     └─────────┴───────────┘",
    "0    tea pot\n1        rug\nName: ware, dtype: object",
    "ware\ntea pot    7\nrug        2\nName: count, dtype: int64",
    "-[ RECORD 1 ]-\na    | x\nware | tea+\n     | pot\n-[ RECORD 2 ]-\na    |\nware | rug",
    "*** 1. row ***\n   a: 10:00\n\
     ware: tea pot\n\
     *** 2. row ***\n   a: \n\
     ware: rug\n\
     2 rows in set (0.00 sec)",
    "@ Row 1\n------+----\n ware | tea pot\n\n@ Row 2\n------+----\n ware | rug\n\n(2 rows)",
    "   a = 1\nware = tea pot\n\n   a = 2\nware = rug",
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
    r#"{"took":2,"hits":{"hits":[{"_source":{"ware":"tea pot"},"sort":[1773482400000]},{"_source":{"ware":"rug"}}]}}"#,
    r#"{"responseHeader":{"params":{"_":"1773482400000"}},"response":{"start":0,"docs":[{"ware":["tea pot"]},{"ware":["rug"]}]}}"#,
    r#"{"results":[{"hits":[{"ware":"tea pot"},{"ware":"rug"}],"nbHits":2,"page":0,"query":"a"}]}"#,
    r#"{"errors":[{"message":"a","path":["b"]}],"data":{"shop":{"edges":[{"node":{"ware":"tea pot"}},{"node":{"ware":"rug"}}]}}}"#,
    r#"{"url":"/a","goods":[{"ware":"tea pot","images":[{"url":"/b","w":1},{"url":"/c"}]},{"ware":"rug"}]}"#,
    r#"{"columns":[{"name":"a"},{"name":"ware"}],"rows":[[null,"tea pot"],[1,"rug"]]}"#,
    r#"{"ResultSet":{"Rows":[{"Data":[{"VarCharValue":"a"},{"VarCharValue":"ware"}]},{"Data":[{},{"VarCharValue":"tea pot"}]},{"Data":[{},{"VarCharValue":"rug"}]}]}}"#,
    r#"{"Items":[{"ware":{"S":"tea pot"}},{"ware":{"S":"rug"}}],"Count":2}"#,
    "{\"page\":1,\"data\":[{\"ware\":\"tea pot\"}]}\n{\"page\":2,\"data\":[{\"ware\":\"rug\"}]}",
    "{\"ware\":\"tea pot\",\"items\":[{\"a\":1,\"b\":2}]}\n\
     {\"ware\":\"rug\",\"items\":[{\"a\":2}]}",
    "HTTP/1.1 200 OK\n\
     content-type: application/json\n\n\
     {\"data\":[{\"ware\":\"tea pot\"},{\"ware\":\"rug\"}]}",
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
    let found = PRINTED.iter().chain(JSON).map(|text| (text, read(text, "ware")));
    let wrong: Vec<_> = found
        .filter(|(_, (values, faulty))| *values != ["tea pot", "rug"] || *faulty > 0)
        .collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn data_that_resembles_decoration_is_kept() {
    let text = "      ware\n-----------------\n #tea\n 3 rows of seats\n c++\n(3 rows)";
    assert_eq!(read(text, "ware").0, ["#tea", "3 rows of seats", "c++"]);
}

#[test]
fn an_empty_reply_has_no_records() {
    assert!(Sample::of(&[r#"{"took":2,"timed_out":false,"hits":{"hits":[]}}"#]).is_empty());
}

#[test]
fn rows_that_are_left_out_are_listed() {
    for text in [
        "   ware\n0   rug\n..  ...",
        " ware\n------\n rug\n(1 row)\n other",
        "INSERT INTO a (ware) VALUES ('rug');\nINSERT INTO b (ware) VALUES ('mug');",
    ] {
        assert_eq!(read(text, "ware"), (vec!["rug".into()], 1), "{text}");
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
fn no_cut_or_stray_letter_panics() {
    for text in PRINTED.iter().chain(JSON) {
        for (start, end) in text.char_indices().step_by(7).map(|(at, _)| text.split_at(at)) {
            for damaged in [start, end, &format!("{start}é{end}")] {
                read(damaged, "ware");
            }
        }
    }
}

#[test]
fn arrays_are_columns_only_if_they_make_a_table() {
    assert_eq!(read(r#"{"id": [1, 2, 3], "ware": ["a", null, "c"]}"#, "ware").0, ["a", "", "c"]);
    assert_eq!(read(r#"[{"ware": "a", "tags": ["x", "y"], "sizes": [1, 2]}]"#, "ware").0, ["a"]);
    assert_eq!(
        read(
            r#"{"columns": ["n", "ware"], "types": ["int", "text"], "values": [[1, "a"]]}"#,
            "ware"
        )
        .0,
        ["a"]
    );
}

#[test]
fn a_reply_says_what_it_lacks() {
    let remark = |members: &str| {
        let reply = format!(r#"{{{members}, "docs": [{{"ware": "a"}}, {{"ware": "b"}}]}}"#);
        let mut records = Records::new(&Sample::of(&[&reply]).layout, Vec::new());
        records
            .line(explainer::own_data::Text::new(&reply, "").line(1).unwrap(), &mut |_| Ok(()))
            .unwrap();
        records.shortfall().map_or(String::new(), |finding| finding.head)
    };
    for whole in [
        r#""timed_out": false"#,
        r#""numFound": 2"#,
        r#""NextToken": null"#,
        r#""_shards": {"failed": 0}"#,
    ] {
        assert_eq!(remark(whole), "", "{whole}");
    }
    assert!(remark(r#""timed_out": true"#).contains("timed out"));
    assert!(remark(r#""numFound": 3"#).contains("only a part"));
    assert!(remark(r#""has_more": true"#).contains("only a part"));
}

/// The marks in a paste of which the field `name` is read, each after the number of its line.
fn marks(paste: &str, name: &str) -> String {
    let text = Text::new(paste, "role\t\tA field.");
    let lines = super::first_lines(&text).unwrap();
    let sample = Sample::of(&lines);
    let field =
        sample.fields.iter().find(|field| field.label.to_lowercase().contains(name)).expect(paste);
    let filter = Filter::for_requests(&sample, "http_reqs");
    let mut records = Records::new(&sample.layout, vec![("role", field.place.clone())]);
    for line in text.lines() {
        _ = records.line(line, &mut |row| {
            filter.keeps(row);
            Ok(())
        });
    }
    let marks = text.marks();
    let is_skipped =
        |at| marks.iter().any(|(other, mark)| *other == at && matches!(mark, Mark::Skipped(_)));
    let shown = marks
        .iter()
        .filter(|(at, _)| !is_skipped(*at))
        .map(|(at, _)| format!("{}:{}", at.line, text.at(*at)));
    shown.into_iter().collect::<Vec<_>>().join(" ")
}

#[test]
fn values_are_marked_where_they_stand() {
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
        assert_eq!(marks(paste, name), expected, "{paste}");
    }
    for paste in PRINTED {
        let marks = marks(paste, "ware");
        assert!(marks.contains(":tea") && marks.contains(":rug"), "{paste}: {marks}");
    }
}
