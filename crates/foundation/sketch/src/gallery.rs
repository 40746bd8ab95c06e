//! A snapshot test that draws the crate's icons and widgets, each above the name of its method. The
//! expected picture is `docs/parts.svg`, which the manual shows too.

use crate::sizes::MEDIUM;
use crate::*;
use draw::scene::Token::{Blue, Green, Ink, Orange, Pink, Red, Soft};
use explainer::View;
use sim::SECOND;

/// Draws one sample into an area.
type Draw<'a> = &'a dyn Fn(&mut Sketch, Area);

/// Draws samples side by side, each above its name.
fn draw_row(sketch: &mut Sketch, area: Area, samples: &[(&str, Draw)]) {
    let grid = area.grid(samples.len(), 1, sketch.space.medium);
    for (cell, (name, draw)) in grid.cells().zip(samples) {
        let [sample, caption] = cell.rows(sketch.space.small, [Track::rest(), sketch.lines(1)]);
        draw(sketch, sample);
        sketch.label(Text::soft(name), Place::inside(caption));
    }
}

const LOOKS: [(&str, Look); 5] = [
    ("Plain", Look::Plain),
    ("Tinted", Look::Tinted(Blue)),
    ("Solid", Look::Solid(Green)),
    ("Ghost", Look::Ghost(Orange)),
    ("Down", Look::Down),
];

/// Turns a function that draws in one look into one that fills a column with all looks.
fn in_every_look(draw: fn(&mut Sketch, Area, Look)) -> impl Fn(&mut Sketch, Area) {
    move |sketch, column| {
        for (cell, (_, look)) in column.grid(1, LOOKS.len(), 8.0).cells().zip(LOOKS) {
            draw(sketch, cell, look);
        }
    }
}

/// A table with a row for each look, and a column for each icon that takes a look.
fn looks(sketch: &mut Sketch, area: Area) {
    let names = |sketch: &mut Sketch, column: Area| {
        for (cell, (name, _)) in column.grid(1, LOOKS.len(), 8.0).cells().zip(LOOKS) {
            sketch.label(Text::name(name), Place::inside(cell));
        }
    };
    let servers = in_every_look(|sketch, cell, look| sketch.server(cell.fitted(1.0), look));
    let databases =
        in_every_look(|sketch, cell, look| sketch.database(cell.fitted(0.9), look, "A"));
    let nodes = in_every_look(|sketch, cell, look| {
        sketch.node(cell.middle(), cell.h / 2.0, look, "B", "term 3");
    });
    let gears = in_every_look(|sketch, cell, look| {
        sketch.gear(cell.middle(), cell.h / 2.0, 0.0, look);
    });
    let log_cells = in_every_look(|sketch, cell, look| {
        sketch.log_cell(cell.fitted(0.9), Some(Entry { head: "7", content: "x=1", look }));
    });
    let envelopes = in_every_look(|sketch, cell, look| {
        sketch.envelope(cell.fitted(1.4).scaled(0.7), look, "12");
    });
    let messages = in_every_look(|sketch, cell, look| {
        sketch.message(cell.middle(), "append 8", look);
    });

    draw_row(
        sketch,
        area,
        &[
            ("Look", &names),
            ("server", &servers),
            ("database", &databases),
            ("node", &nodes),
            ("gear", &gears),
            ("log_cell", &log_cells),
            ("envelope", &envelopes),
            ("message", &messages),
        ],
    );
}

fn marks(sketch: &mut Sketch, area: Area) {
    let bend =
        |area: Area| Path::rounded(&[area.top_left(), area.top_right(), area.bottom_right()], 16.0);
    draw_row(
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
    draw_row(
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
        let looks = [Look::Plain, Look::Solid(Orange), Look::Tinted(Red)];
        for (cell, look) in area.grid(looks.len(), 1, 8.0).cells().zip(looks) {
            sketch.price_tag(sketch.price_tag_at(cell.middle(), "$12"), "$12", look);
        }
    };
    draw_row(sketch, area, &[("product", &products), ("price_tag", &tags)]);
}

fn widgets_with_text(sketch: &mut Sketch, area: Area) {
    let tally = Tally { seats: 5, needed: 3, yes: 2, no: 1, letters: "AC", colour: Green };
    let keys = || {
        let key = |words, colour| Key::square(Text::soft(words), Style::filled(colour));
        vec![key("alive", Green), key("dead", Pink)]
    };
    draw_row(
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
                _ = sketch.link_button(area.left_middle().right(16.0), "cache", "#/cache")
            }),
            ("legend", &|sketch, area| sketch.legend(area, keys())),
        ],
    );
}

fn panels(sketch: &mut Sketch, area: Area) {
    let ledger = |sketch: &mut Sketch, area| {
        let lines = sketch.ledger(area, "Ledger", "2 charges", 3);
        for (line, look) in lines.into_iter().zip([Look::Plain, Charge::TWICE]) {
            let charge = Charge { text: Text::new("charge Ann"), amount: "$5", look, indent: 0.0 };
            sketch.charge(line, charge);
        }
    };
    let lanes = |sketch: &mut Sketch, area: Area| {
        let [note, area] = area.rows(sketch.space.large, [sketch.note_row(1), Track::rest()]);
        let names = vec![(Text::name("A"), Track::rest()), (Text::name("B"), Track::rest())];
        let lanes = sketch.lanes(area, 0, 4 * SECOND, names);
        let bar = lanes.scale.during(SECOND, 3 * SECOND, lanes.row(1).flattened_to(20.0));
        sketch.labelled_bar(bar, Look::Tinted(Blue), Text::new("leads"));
        sketch.note(note, Text::note("A note has a line."), bar.top_right());
    };
    draw_row(sketch, area, &[("ledger, charge", &ledger), ("lanes, note", &lanes)]);
}

fn chart(sketch: &mut Sketch, area: Area) {
    let sent = [(0, 14.0), (5 * SECOND, 56.0), (8 * SECOND, 56.0)];
    let good = [(0, 13.0), (5 * SECOND, 0.0), (8 * SECOND, 0.0)];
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
    let sections = [looks, marks, signs, shop, widgets_with_text, panels, chart];
    let relative_heights = [330.0, 70.0, 55.0, 55.0, 50.0, 150.0, 130.0].map(Track::share);
    let rows = sketch.stage().rows(sketch.space.large, relative_heights);
    for (row, draw_section) in rows.into_iter().zip(sections) {
        draw_section(&mut sketch, row);
    }
    let scene = sketch.finish();

    let picture =
        draw::svg::svg(&scene, draw::theme::Theme::Light, "The parts that pictures share");
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/parts.svg");
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(file, &picture).unwrap();
    }

    let left_out: Vec<&str> = scene.left_out().map(|label| label.words).collect();
    assert_eq!(left_out, [""; 0]);
    assert_eq!(draw::legible::obstructed_texts(&scene), [""; 0]);
    assert!(
        std::fs::read_to_string(file).unwrap() == picture,
        "run with UPDATE_GOLDEN=1, and look at docs/parts.svg"
    );
}
