//! What the lessons say about runs that they do not show themselves.

use super::runs::{broken, value_of};
use columns::import::Data;
use columns::picture::Headings;
use columns::settings::{Action, Order, Setting, Settings, Show};
use columns::subjects::{SubjectKind, subject};
use columns::world::World;
use explainer::{Actions, Drawing, Drawn, OwnData, SettingsSchema, Simulation, Strokes, View};
use parsers::paste::Paste;

#[test]
fn skipping_never_changes_the_answer() {
    for query in ["ask(day,4)", "ask(day,30)", "ask(city,Baku)", "ask(price,50)"] {
        let answer = |layout: &str| {
            value_of(&format!("columns?rows=1000&{layout}&do=0s:{query}&t=3"), "answer")
        };
        let unskipped = answer("show=file&groups=1");
        assert!(unskipped > 0.0);
        for order in ["day", "city", "price", "shuffled"] {
            assert_eq!(
                answer(&format!("show=files&files=7&groups=30&order={order}")),
                unskipped,
                "{query}, {order}"
            );
        }
    }
}

#[test]
fn small_columns_have_the_sizes_counted_by_hand() {
    for (run, bytes) in [
        ("column=city", 2 * 8 + 2),
        ("column=day&encoding=runs", 5 * 5),
        ("column=id&encoding=delta", 4 + 11),
    ] {
        assert_eq!(
            value_of(&format!("columns?show=column&{run}&t=3"), "encoded"),
            f64::from(bytes),
            "{run}"
        );
    }
}

#[test]
fn the_month_behaves_as_its_lesson_says() {
    let of = |run: &str, key| value_of(&format!("columns?{run}&t=3"), key);
    assert_eq!(of("show=file&groups=10", "requests"), 3.0);
    assert_eq!(of("show=files&files=200", "groups-read"), 8.0);
    assert!(of("show=file&groups=1", "read") > 12_000.0);
    assert!(of("show=file&groups=10", "ids") > of("show=file&groups=10&packing=plain", "ids"));
}

#[test]
fn a_change_harms_the_formats_that_rely_on_what_it_changes() {
    let by_number = "protobuf thrift";
    for (change, harmed) in [
        ("add", ""),
        ("remove", ""),
        ("rename", "json avro"),
        ("swap", by_number),
        ("reuse", by_number),
    ] {
        for format in ["json", "protobuf", "thrift", "avro"] {
            for reader in ["old", "new"] {
                let link = format!(
                    "columns?show=versions&change={change}&format={format}&reader={reader}&t=3"
                );
                assert_eq!(
                    broken(&link),
                    harmed.contains(format).then_some("faithful").into_iter().collect::<Vec<_>>(),
                    "{link}"
                );
            }
        }
    }
}

#[test]
fn a_click_on_a_heading_sorts_the_rows() {
    let world = World::new(&Settings::new(), 1, &Data::default());
    let view = View::sized(760.0, 460.0);
    let scene = world.scene(0, &view, &mut ());
    let (heading, _) =
        scene.hits().find(|(_, hit)| hit.subject == Some(subject(SubjectKind::Column, 1))).unwrap();
    let (left, top, right, bottom) = heading.bounds();
    let point = ((left + right) / 2.0, (top + bottom) / 2.0);
    let stroke = Headings.stroke(&world, 0, &view, point, point);
    assert!(matches!(stroke, Ok(Drawn::Set(set)) if set == [Setting::Order.to(Order::City)]));
}

#[test]
fn dates_are_ordered_by_time_and_a_group_of_nulls_is_skipped() {
    let mut paste = Paste::new(Data::IMPORTS, 0);
    let mut data = Data::default();
    paste.push(b"date,shop,items,note\n9/30/2025,a,1,\n10/1/2025,b,2,\n,c,,\nNA,d,4,\n11/2/2025,e,5,\n1/3/2026,f,6,\n");
    data.adopt(paste.finish().result.unwrap().data.unwrap());
    let mut world =
        World::new(&Settings { show: Show::File, groups: 3, ..Settings::new() }, 1, &data);
    assert_eq!(world.store.table.rows(), 6);
    world.act(0, &Action::Find("11/2/2025".into())).unwrap();
    assert_eq!(
        (world.store.cost(&world.query).groups, world.store.answer(&world.query)),
        (1, Some(1))
    );
    assert!(world.act(0, &Action::Ask("note".into(), "1".into())).is_err());
    assert!(world.scene(0, &View::sized(760.0, 460.0), &mut ()).hits().next().is_some());
}

#[test]
fn own_data_reaches_the_run_and_a_record_survives_its_link() {
    let [table, record] = [0, 1].map(|index| {
        let mut paste = Paste::new(Data::IMPORTS, index);
        let mut data = Data::default();
        paste.push(Data::IMPORTS[index].example.as_bytes());
        data.adopt(paste.finish().result.unwrap().data.unwrap());
        data
    });
    for (is_sorted, groups_read) in [(false, 2), (true, 1)] {
        let world = World::new(
            &Settings { show: Show::File, groups: 2, is_sorted, ..Settings::new() },
            1,
            &table,
        );
        assert_eq!(
            (world.store.cost(&world.query).groups, world.store.answer(&world.query)),
            (groups_read, Some(2))
        );
    }

    let mut opened = Data::default();
    assert_eq!(opened.read_link("record", &record.to_link().0[0].1), Some(Ok(())));
    assert_eq!(opened.record, record.record);
}
