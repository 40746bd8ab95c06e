//! Two servers: their sketches stand above each other, and fall into a merged one. Each part of a
//! merged cell has the colour of the server that it comes from.

use super::parts::{BAR_CORNER, Thinned, between_levels, thread};
use super::{FOLLOWED, Note, Stage};
use crate::experiment::{Union, Verb};
use crate::model::Summary;
use draw::motion::lerp;
use draw::scene::{Ink, Token};
use explainer::words::{number, shortened};
use sketch::sizes::THIN;
use sketch::{Area, Place, Sketch, Style, Text, Track};

const SERVERS: [(&str, Token); 2] = [("server A", Token::Green), ("server B", Token::Pink)];

/// The colour of a merged cell in which both servers have the same value.
const TIE: Token = Token::Soft;
const MIN_CELL_WIDTH_PX: f32 = 5.0;
/// With more cells than this, a lane has one ground for all.
const MOST_BACKGROUNDS: u32 = 64;

/// The room of one sketch: a line for what it answers, over its cells.
#[derive(Clone, Copy)]
struct Lane {
    head: Area,
    plot: Area,
    cells: Thinned,
}

impl Lane {
    fn column(self, place: u32) -> Area {
        self.cells.column(self.plot, place)
    }

    fn draw(self, sketch: &mut Sketch, stage: &Stage, name: &str, colour: Token, answer: &str) {
        let ground = Style::filled(Token::Wash);
        if self.cells.drawn <= MOST_BACKGROUNDS {
            for place in self.cells.places() {
                sketch.rect(self.column(place), BAR_CORNER, ground);
            }
        } else {
            sketch.rect(self.plot, BAR_CORNER, ground);
        }
        stage.side_label(sketch, self.plot, name, &self.cells.remark().unwrap_or_default());
        // Without a margin, the name begins the line. An item's threads pass behind it.
        let name = Text::name(if stage.margin.is_empty() { name } else { "" }).small().ink(colour);
        sketch.label(name.then(Text::new(answer).small()).on_patch(), Place::left_in(self.head));
    }
}

pub fn draw(sketch: &mut Sketch, stage: &Stage) -> Note {
    let now = stage.now;
    let [a, b] = &now.servers[..] else { return None };
    let cells = Thinned::new(now.summary.cell_count(), stage.area.w / MIN_CELL_WIDTH_PX);
    let tracks = [Track::rest(), Track::rest(), Track::rest().only_if(now.is_whole())];
    let lanes = stage.area.rows(sketch.space.medium, tracks).map(|row| {
        let [head, plot] = row.rows(0.0, [sketch.lines(1), Track::rest()]);
        Lane { head, plot, cells }
    });
    let [.., merged] = lanes;

    for (server, ((name, colour), summary)) in SERVERS.into_iter().zip([a, b]).enumerate() {
        lanes[server].draw(
            sketch,
            stage,
            name,
            colour,
            &answer_in_words(stage, summary, now.truth.distinct_on(server)),
        );
    }

    if now.is_whole() {
        merged.draw(
            sketch,
            stage,
            "merged",
            Token::Ink,
            &answer_in_words(stage, &now.summary, now.truth.distinct()),
        );
    }

    let highest = cells.places().map(|place| now.summary.cell(place)).fold(1, u32::max);
    let unit = lanes[0].plot.h / highest as f32;
    for place in cells.places() {
        draw_cell(sketch, stage, lanes, unit, place, [a.cell(place), b.cell(place)]);
    }

    if let Some(focus) = stage.focus.filter(|focus| focus.verb == Verb::Add || now.is_whole()) {
        // An item is added on its server, but looked up in the merged sketch.
        let lane = match lanes.get(focus.server) {
            Some(lane) if focus.verb == Verb::Add => lane,
            _ => &merged,
        };
        for column in stage.places().into_iter().map(|place| lane.column(place)) {
            thread(sketch, stage.origin, column.top_middle(), stage.reach());
            sketch.rect(column, BAR_CORNER, Style::line(FOLLOWED, THIN));
        }
    }

    let words = match now.union {
        Union::Apart => {
            let sum = distinct(a)? + distinct(b)?;
            return Some((
                Text::note(&format!("The two estimates add up to {}.", number(sum))),
                lanes[1].plot.bottom_middle(),
            ));
        }
        Union::Merged => now.union_in_words().1,
        Union::Intersected => {
            let [a, b, both] =
                [a, b, &now.summary].map(|summary| number(distinct(summary).unwrap_or(0)));
            format!("On both: {a} + {b} − {both} = {}", number(now.reading()?.estimate))
        }
    };
    Some((Text::note(&words), merged.plot.bottom_middle()))
}

/// One cell of both servers, and what of them falls into the merged cell: both parts of a sum, or
/// else the higher one.
fn draw_cell(
    sketch: &mut Sketch,
    stage: &Stage,
    lanes: [Lane; 3],
    unit: f32,
    place: u32,
    values: [u32; 2],
) {
    let now = stage.now;
    let [.., merged] = lanes;
    let motion = if stage.before.is_whole() { 1.0 } else { stage.motion };
    let is_sum = matches!(*now.summary, Summary::Counting(_) | Summary::CountMin(..));
    for (server, (_, colour)) in
        SERVERS.into_iter().enumerate().filter(|(server, _)| values[*server] > 0)
    {
        let own = 0.0..values[server] as f32;
        let bar = between_levels(lanes[server].column(place), unit, own.clone());
        let is_outdone = now.is_whole() && !is_sum && values[server] < values[1 - server];
        sketch.rect(
            bar,
            BAR_CORNER,
            Style::filled(if is_outdone { Ink::with_alpha(colour, 70) } else { colour.into() }),
        );
        if now.is_whole() && !is_outdone {
            let levels = if is_sum && server == 1 {
                values[0] as f32..now.summary.cell(place) as f32
            } else {
                own
            };
            let goal = between_levels(merged.column(place), unit, levels);
            let colour = if !is_sum && values[0] == values[1] { TIE } else { colour };
            sketch.rect(
                Area { y: lerp(bar.y, goal.y, motion), ..goal },
                BAR_CORNER,
                Style::filled(colour),
            );
        }
    }
}

fn distinct(summary: &Summary) -> Option<u64> {
    if let Summary::HyperLogLog(registers) = summary { Some(registers.count()) } else { None }
}

/// What a sketch answers, or how full it is. `truth` is the number of its distinct items.
fn answer_in_words(stage: &Stage, summary: &Summary, truth: usize) -> String {
    let watched = &stage.now.watched;
    match summary {
        Summary::HyperLogLog(registers) => {
            format!("estimate {}, true {}", number(registers.count()), number(truth))
        }
        Summary::CountMin(table, _) => {
            format!(
                "estimate for {}: {}",
                shortened(watched, 12),
                number(table.estimate(watched.as_bytes()))
            )
        }
        _ => {
            let ones = summary.filter().map_or(0, |filter| filter.ones());
            format!(
                "{} {}s set by {} distinct items",
                number(ones),
                stage.now.cell_noun(),
                number(truth)
            )
        }
    }
}
