//! The picture of recrawling: a timeline of one month for each of three pages. Dots above it are
//! the page's changes, and arrows below it the crawler's visits. The bar between them is coloured
//! while the stored copy is up to date.

use super::host_name;
use crate::model::web::Host;
use crate::subjects::colour;
use crate::world::elapsed_share;
use crate::world::revisits::{MONTH, Revisits};
use draw::scene::Token;
use explainer::words::{count, whole_percent};
use sim::Micros;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, MEDIUM};
use sketch::{Area, Em, Key, Place, Sketch, Style, Text, Track, WIRE};

const ARROW_KEY: Em = Em(0.8);

pub fn draw(sketch: &mut Sketch, stage: Area, pages: &Revisits, elapsed: Micros) {
    let now = elapsed.min(MONTH);
    let [legend, body, axis] =
        stage.rows(sketch.space.small, [sketch.lines(1), Track::rest(), sketch.lines(1)]);

    let visit = Style::line(Token::Ink, MEDIUM);
    let keys = vec![
        Key::dot(Text::soft("change"), Style::filled(Token::Ink)),
        Key::drawn(Text::soft("visit"), ARROW_KEY, |sketch, area| {
            sketch.arrow(area.bottom_middle(), area.top_middle(), visit)
        }),
        Key::square(Text::soft("fresh"), Style::filled(Token::Blue)),
        Key::square(Text::soft("out of date"), Style::filled(Token::Line)),
    ];
    sketch.legend(legend, keys);
    sketch.label(Text::soft("day 1"), Place::left_in(axis));
    sketch.label(Text::soft("day 30"), Place::right_in(axis));

    for (page, host) in pages.histories.iter().zip(Host::ALL) {
        let row = body
            .row(host as usize, pages.histories.len())
            .padded(sketch.space.small, sketch.space.small);
        let [title, changes, bar, visits] =
            row.rows(0.0, [sketch.lines(1), Track::rest(), Track::share(1.6), Track::share(1.2)]);

        let counts = format!(
            "{}, {}",
            count(page.changes.len(), "change"),
            count(page.visits.len(), "visit")
        );
        sketch.label(host_name(host).then(Text::soft(&counts)), Place::left_in(title));
        if now == MONTH {
            sketch.label(
                Text::name(&format!("{} fresh", whole_percent(page.fresh_share(now)))),
                Place::right_in(title),
            );
        }

        let x = |at: Micros| elapsed_share(at, 0, MONTH);
        sketch.rect(bar.left_part(bar.w * x(now)), 0.0, Style::filled(Token::Line));
        for span in page.fresh_spans(now) {
            let fresh = Area::between(bar.point(x(span.start), 0.0), bar.point(x(span.end), 1.0));
            sketch.rect(fresh, 0.0, Style::filled(colour(host)));
        }

        sketch.rect(bar, 0.0, Style::line(WIRE, HAIRLINE));
        let radius = (DOT_RADIUS * sketch.em).min(changes.h / 4.0);
        sketch.dots(page.changes.iter().map(|at| changes.point(x(*at), 0.6)), radius, Token::Ink);
        for at in &page.visits {
            let style = if *at <= now { visit } else { Style::line(WIRE, HAIRLINE) };
            sketch.arrow(visits.point(x(*at), 1.0), visits.point(x(*at), 0.0), style);
        }
    }
}
