//! Replays what `recorder/record.py` got from the real libraries.

use super::runs;
use columns::model::parquet::{Encoding, Writer};
use columns::model::record::read::Reader;
use columns::model::record::{Field, Format, Message, Value, json};
use columns::model::table::{Cell, Column, Kind, Query, Table};
use testkit::Json;

/// Expands a `Recipe` of `recorder/tables.py`.
fn column(recipe: &testkit::Value, rows: i64) -> Column {
    let [start, step] = ["start", "step"].map(|key| recipe.i64(key));
    let spread = recipe.u64("spread");
    let run = recipe.u64("run");
    let letters = recipe.usize("letters");
    let mut state = start as u64;
    let mut number = start;
    let mut is_null = false;
    let gaps = recipe.u64("gaps");
    let kind = match recipe.text("kind") {
        "integer" => Kind::Integer,
        "double" => Kind::Double,
        "date" => Kind::Date,
        "timestamp" => Kind::Timestamp,
        _ => Kind::Text,
    };

    let cell = |row| {
        // The recorder's random generator, a linear congruential one.
        state = state.wrapping_mul(6364136223846793005).wrapping_add(1442695040888963407);
        if (state >> 40).is_multiple_of(run) {
            number = start + step * row + ((state >> 7) % spread) as i64;
            is_null = row > 0 && (state >> 20) % 10 < gaps;
        }
        match kind {
            _ if is_null => Cell::Null,
            Kind::Text => Cell::Text(format!("{number:é<letters$}")),
            Kind::Double => Cell::double(
                number.rem_euclid(4096) as f64 / 2.0 - (start.rem_euclid(2) * 100) as f64,
            ),
            _ => Cell::Number(number),
        }
    };
    Column { kind, ..Column::new(recipe.text("name"), &(0..rows).map(cell).collect::<Vec<_>>()) }
}

fn crc32(bytes: &[u8]) -> u32 {
    let table: Vec<_> = (0..256)
        .map(|byte| (0..8).fold(byte, |crc: u32, _| (crc >> 1) ^ ((crc & 1) * 0xedb8_8320)))
        .collect();
    !bytes.iter().fold(!0, |crc, byte| (crc >> 8) ^ table[usize::from(crc as u8 ^ byte)])
}

#[test]
fn recorded_parquet_files_have_the_same_bytes_and_skip_the_same_row_groups() {
    const LENGTH_AND_MARK: u64 = 8;
    let cases = runs::vectors("parquet");
    for case in &cases {
        let recipes = case.list("columns");
        let mut table = Table {
            columns: recipes.iter().map(|recipe| column(recipe, case.i64("rows"))).collect(),
            summed: None,
        };
        if let Some(sort) = case["sort"].as_u64() {
            table = table.sorted_by(sort as usize);
        }

        let encodings: Vec<_> = recipes
            .iter()
            .map(|recipe| match recipe.text("encoding") {
                "plain" => Encoding::Plain,
                "delta" => Encoding::Delta,
                _ => Encoding::Dictionary,
            })
            .collect();
        let (file, bytes) =
            Writer::new(&table, &encodings).file(0..table.rows(), case.usize("groups"));
        let chunks: Vec<_> = file.groups[0].chunks.iter().map(|chunk| chunk.bytes).collect();
        assert_eq!(chunks, case.list_of::<u64>("first_chunks"), "{case}");
        assert_eq!(file.footer_bytes, case.u64("footer") + LENGTH_AND_MARK, "{case}");
        assert_eq!((file.bytes, crc32(&bytes)), (case.u64("bytes"), case.u32("crc32")), "{case}");
        for filter in case.list("filters") {
            let wanted = match table.columns[filter.usize(0)].kind {
                Kind::Text => Cell::Text(filter.text(1).into()),
                Kind::Double => Cell::double(filter.text(1).parse().unwrap()),
                _ => Cell::Number(filter.text(1).parse().unwrap()),
            };
            let query = Query::Where(filter.usize(0), wanted);
            let kept = (0..file.groups.len())
                .filter(|group| table.needs_group(&query, &file.groups[*group]));
            assert_eq!(kept.into_iter().collect::<Vec<_>>(), filter.list_of::<usize>(2), "{case}");
        }
    }

    let what = "files: Parquet of pyarrow 27 without compression, in size, in the checksum of all \
                bytes, and in the row groups that filters skip";
    runs::agrees(what, cases.len());
}

fn hex(fields: &[Field], format: Format) -> String {
    Message::of(fields, format)
        .bytes
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect::<Vec<_>>()
        .concat()
}

#[test]
fn recorded_records_have_the_same_bytes() {
    let cases = runs::vectors("records");
    for case in &cases {
        let fields = json::parse(case.text("record")).unwrap().fields;
        for format in Format::ALL {
            assert_eq!(
                hex(&fields, format),
                case["bytes"].text(format.name()),
                "{format:?}: {}",
                case["record"]
            );
        }
    }

    let what =
        "messages: protobuf 7.37, thriftpy2 0.7, fastavro 1.14 and Python’s json, byte for byte";
    runs::agrees(what, cases.len() * Format::ALL.len());
}

fn value(recorded: &testkit::Value) -> Option<Value> {
    recorded.as_i64().map(Value::Number).or(recorded.as_str().map(|text| Value::Text(text.into())))
}

#[test]
fn recorded_readers_with_other_schemas_get_the_same_values() {
    let mut readings = 0;
    for case in runs::vectors("versions") {
        let field = |recorded: &testkit::Value| Field {
            number: recorded.u32(0),
            name: recorded.text(1).into(),
            value: value(&recorded[2]).unwrap(),
        };
        let [writer, schema] =
            ["writer", "reader"].map(|side| case.list(side).iter().map(field).collect::<Vec<_>>());
        for format in [Format::Protobuf, Format::Thrift] {
            assert_eq!(hex(&writer, format), case["bytes"].text(format.name()), "{case}");
        }

        let usual = || Reader { schema: &schema, writer_schema: Some(&writer), has_defaults: true };
        for (key, format, reader) in [
            ("json", Format::Json, usual()),
            ("protobuf", Format::Protobuf, usual()),
            ("thrift", Format::Thrift, usual()),
            ("avro", Format::Avro, usual()),
            ("avro_without_defaults", Format::Avro, Reader { has_defaults: false, ..usual() }),
            ("avro_without_schema", Format::Avro, Reader { writer_schema: None, ..usual() }),
        ] {
            let slots = reader.read(&Message::of(&writer, format)).ok();
            let found =
                slots.map(|slots| slots.into_iter().map(|slot| slot.value).collect::<Vec<_>>());
            assert_eq!(
                found,
                case[key].as_array().map(|all| all.iter().map(value).collect()),
                "{key}: {case}"
            );
            readings += 1;
        }
    }

    let what = "readings: protobuf, thriftpy2, fastavro and Python’s json with another schema \
                than the writer’s, in values and failures";
    runs::agrees(what, readings);
}
