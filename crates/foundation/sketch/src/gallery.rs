//! Draws every piece into `docs/parts.svg`, which is also their golden picture.

use crate::sizes::MEDIUM;
use crate::*;
use draw::scene::Token::{Blue, Green, Ink, Orange, Pink, Red, Soft};
use explainer::View;
use sim::SECOND;

type Draw<'a> = &'a dyn Fn(&mut Sketch, Area);

/// Pieces side by side, each over its name.
fn shelf(sketch: &mut Sketch, area: Area, pieces: &[(&str, Draw)]) {
    for (cell, (name, draw)) in area.grid(pieces.len(), 1, sketch.space.medium).cells().zip(pieces)
    {
        let [piece, caption] = cell.rows(sketch.space.small, [Track::rest(), sketch.lines(1)]);
        draw(sketch, piece);
        sketch.label(Text::soft(name), Place::inside(caption));
    }
}

fn looks(sketch: &mut Sketch, area: Area) {
    let looks =
        [Look::Plain, Look::Tinted(Blue), Look::Solid(Green), Look::Ghost(Orange), Look::Down];
    let names = ["Plain", "Tinted", "Solid", "Ghost", "Down"];
    let each = |draw: fn(&mut Sketch, Area, Look)| {
        move |sketch: &mut Sketch, column: Area| {
            column
                .grid(1, looks.len(), 8.0)
                .cells()
                .zip(looks)
                .for_each(|(cell, look)| draw(sketch, cell, look));
        }
    };
    let write_names = |sketch: &mut Sketch, column: Area| {
        for (cell, name) in column.grid(1, names.len(), 8.0).cells().zip(names) {
            sketch.label(Text::name(name), Place::inside(cell));
        }
    };
    let entry = |sketch: &mut Sketch, cell: Area, look| {
        sketch.log_cell(cell.fitted(0.9), Some(Entry { head: "7", content: "x=1", look }));
    };
    shelf(
        sketch,
        area,
        &[
            ("Look", &write_names),
            ("server", &each(|sketch, cell, look| sketch.server(cell.fitted(1.0), look))),
            ("database", &each(|sketch, cell, look| sketch.database(cell.fitted(0.9), look, "A"))),
            (
                "node",
                &each(|sketch, cell, look| {
                    sketch.node(cell.middle(), cell.h / 2.0, look, "B", "term 3")
                }),
            ),
            (
                "gear",
                &each(|sketch, cell, look| sketch.gear(cell.middle(), cell.h / 2.0, 0.0, look)),
            ),
            ("log_cell", &each(entry)),
            (
                "envelope",
                &each(|sketch, cell, look| {
                    sketch.envelope(cell.fitted(1.4).scaled(0.7), look, "12")
                }),
            ),
            (
                "message",
                &each(|sketch, cell, look| sketch.message(cell.middle(), "append 8", look)),
            ),
        ],
    );
}

fn marks(sketch: &mut Sketch, area: Area) {
    let bend =
        |area: Area| Path::rounded(&[area.top_left(), area.top_right(), area.bottom_right()], 16.0);
    shelf(
        sketch,
        area,
        &[
            ("person", &|sketch, area| sketch.person(area.middle(), area.h, Blue)),
            ("crown", &|sketch, area| sketch.crown(area.middle(), 34.0, Green)),
            ("timer_ring", &|sketch, area| {
                sketch.timer_ring(area.middle(), area.h / 2.0, 0.7, Pink)
            }),
            ("meter", &|sketch, area| sketch.meter(area.flattened_to(8.0), 0.6, Blue)),
            ("zigzag", &|sketch, area| sketch.zigzag(area.left_middle(), area.right_middle())),
            ("tray", &|sketch, area| sketch.tray(area.bottom_part(26.0))),
            ("pile", &|sketch, area| sketch.pile(area, 70, 100, 5.0, Orange)),
            ("pipe", &|sketch, area| sketch.pipe(&bend(area.inset(10.0)), 16.0)),
            ("arrow_along", &|sketch, area| {
                sketch.arrow_along(&bend(area.inset(6.0)), Style::line(Blue, MEDIUM))
            }),
        ],
    );
}

fn signs(sketch: &mut Sketch, area: Area) {
    shelf(
        sketch,
        area,
        &[
            ("tick", &|sketch, area| sketch.tick(area.middle(), 7.0)),
            ("cross", &|sketch, area| sketch.cross(area.middle(), 6.0)),
            ("chevron", &|sketch, area| sketch.chevron(area.middle(), 6.0, 0.25, Soft)),
            ("failure_badge", &|sketch, area| sketch.failure_badge(area.middle(), 11.0)),
            ("pause_badge", &|sketch, area| sketch.pause_badge(area.middle(), 11.0)),
            ("heart", &|sketch, area| sketch.heart(area.middle(), 12.0)),
            ("key", &|sketch, area| sketch.key(area.middle(), 32.0, Blue)),
            ("ocean", &|sketch, area| sketch.ocean(area)),
        ],
    );
}

fn shop(sketch: &mut Sketch, area: Area) {
    let products = |sketch: &mut Sketch, area: Area| {
        for (cell, product) in area.grid(Product::ALL.len(), 1, 8.0).cells().zip(Product::ALL) {
            sketch.product(cell.middle(), cell.h, product, product.colour());
        }
    };
    let tags = |sketch: &mut Sketch, area: Area| {
        for (cell, look) in
            area.grid(3, 1, 8.0).cells().zip([Look::Plain, Look::Solid(Orange), Look::Tinted(Red)])
        {
            sketch.price_tag(sketch.price_tag_at(cell.middle(), "$12"), "$12", look);
        }
    };
    shelf(sketch, area, &[("product", &products), ("price_tag", &tags)]);
}

fn words(sketch: &mut Sketch, area: Area) {
    let tally = Tally { seats: 5, needed: 3, yes: 2, no: 1, letters: "AC", colour: Green };
    let keys = || {
        let key = |words, colour| Key::square(Text::soft(words), Style::filled(colour));
        vec![key("alive", Green), key("dead", Pink)]
    };
    shelf(
        sketch,
        area,
        &[
            ("Text::tag", &|sketch, area| {
                sketch.label(
                    Text::tag("network partition", Look::Solid(Red)),
                    Place::inside(area.grown(12.0)),
                )
            }),
            ("pill", &|sketch, area| {
                sketch.pill(area.flattened_to(22.0), Look::Tinted(Orange), Text::new("3 oks"))
            }),
            ("labelled_bar", &|sketch, area| {
                sketch.labelled_bar(area, Look::Solid(Blue), Text::new("leads term 2"))
            }),
            ("tally", &|sketch, area| sketch.tally(area.flattened_to(20.0), tally)),
            ("door", &|sketch, area| {
                _ = sketch.door(area.left_middle().right(16.0), "cache", "#/cache")
            }),
            ("legend", &|sketch, area| sketch.legend(area, keys())),
        ],
    );
}

fn panels(sketch: &mut Sketch, area: Area) {
    let ledger = |sketch: &mut Sketch, area| {
        for (line, look) in sketch
            .ledger(area, "Ledger", "2 charges", 3)
            .into_iter()
            .zip([Look::Plain, Charge::TWICE])
        {
            sketch.charge(
                line,
                Charge { text: Text::new("charge Ann"), amount: "$5", look, indent: 0.0 },
            );
        }
    };
    let lanes = |sketch: &mut Sketch, area: Area| {
        let [note, area] = area.rows(sketch.space.large, [sketch.note_row(1), Track::rest()]);
        let lanes = sketch.lanes(
            area,
            0,
            4 * SECOND,
            ["A", "B"].map(|name| (Text::name(name), Track::rest())).into(),
        );
        let bar = lanes.scale.during(SECOND, 3 * SECOND, lanes.row(1).flattened_to(20.0));
        sketch.labelled_bar(bar, Look::Tinted(Blue), Text::new("leads"));
        sketch.note(note, Text::note("A note has a line."), bar.top_right());
    };
    shelf(sketch, area, &[("ledger, charge", &ledger), ("lanes, note", &lanes)]);
}

fn chart(sketch: &mut Sketch, area: Area) {
    let [sent, good] = [[(0, 14.0), (5, 56.0), (8, 56.0)], [(0, 13.0), (5, 0.0), (8, 0.0)]]
        .map(|values| values.map(|(second, value)| (second * SECOND, value)));
    let chart = TimeChart {
        title: "time_chart",
        from: 0,
        to: 10 * SECOND,
        series: &[
            Series { label: "56 sent", colour: Ink, is_filled: false, values: &sent },
            Series { label: "0 succeed", colour: Green, is_filled: true, values: &good },
        ],
        least_top: 0.0,
        limit: Some((20.0, "a limit of 20")),
        bands: &[Band { from: 5 * SECOND, until: 7 * SECOND, label: "a fault" }],
    };
    sketch.time_chart(area, &chart);
}

#[test]
fn the_pieces_look_as_the_manual_shows_them() {
    let mut sketch = Sketch::new(&View::sized(880.0, 1040.0));
    let rows = sketch
        .stage()
        .rows(sketch.space.large, [330.0, 70.0, 55.0, 55.0, 50.0, 150.0, 130.0].map(Track::share));
    for (row, draw) in rows.into_iter().zip([looks, marks, signs, shop, words, panels, chart]) {
        draw(&mut sketch, row);
    }
    let scene = sketch.finish();
    let picture =
        draw::svg::svg(&scene, draw::theme::Theme::Light, "The parts that pictures share");
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/parts.svg");
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(file, &picture).unwrap();
    }
    assert_eq!(scene.left_out().map(|it| it.words).collect::<Vec<_>>(), [""; 0]);
    assert_eq!(draw::legible::obstructed_texts(&scene), [""; 0]);
    assert!(
        std::fs::read_to_string(file).unwrap() == picture,
        "run with UPDATE_GOLDEN=1, and look at docs/parts.svg"
    );
}
