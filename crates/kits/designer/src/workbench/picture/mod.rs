//! The picture of a running design: a note, the parts with the traffic between them, and below them
//! the results or one request as a waterfall.

mod by_hand;
mod cards;
mod close_up;
mod databases;
mod dragging;
mod figures;
mod key;
mod open;
mod people;
mod plan;
mod results;
mod stickies;
mod streams;
mod waterfall;
mod words;

use super::run::Run;
use crate::model::{
    Bottleneck, Health, Key, Kind, Matter, Metric, Part, Second, Trace, Unit, WHOLE,
};
use blueprint::layout::Direction;
use dragging::{Intent, Surface};
use draw::scene::{Scene, Token};
use explainer::{Camera, View};
use plan::Plan;
use sim::Micros;
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Place, Point, Size, Sketch, Style, Text, Track};

pub use dragging::{HINT, dropped, gesture, stroke};

const PAPER_SQUARE: Em = Em(2.0);
/// A design of more parts needs the room of the charts.
const MANY_PARTS: usize = 16;
/// The height that the parts keep, before the charts or the key get any.
const LEAST_MAP: Em = Em(14.0);
const LEAST_MAP_OF_MANY: Em = Em(29.0);
/// The most that a waterfall takes of the height below the note.
const WATERFALL_SHARE: f32 = 0.55;
/// How far from a part the note's line runs, on its way round the end of the design.
const DETOUR: Em = Em(0.85);
/// Where the note's line meets the top of a part, as a share of its width. The door is on the
/// right.
const NOTE_TARGET: f32 = 0.3;

/// What the picture shows besides the parts, as far as it has room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shown {
    /// Latency, errors, stale reads, lost writes and machines.
    pub figures: bool,
    /// Latency and errors over time.
    pub chart: bool,
    /// The slowest request as a waterfall, unless another is followed.
    pub slowest: bool,
}

impl Shown {
    pub const USUAL: Shown = Shown { figures: true, chart: true, slowest: false };
}

/// The areas of the picture, from the top.
struct Bands {
    note: Area,
    map: Area,
    key: Area,
    below: Area,
}

fn followed<'a>(run: &'a Run, view: &View, shown: Shown) -> Option<&'a Trace> {
    let slowest = || run.engine().traces().get(run.slowest_trace().filter(|_| shown.slowest)?);
    run.trace(view.follow).or_else(slowest)
}

impl Bands {
    fn new(sketch: &Sketch, area: Area, run: &Run, view: &View, shown: Shown) -> Bands {
        let gap = sketch.space.small;
        let [note, rest] = area.rows(gap, [sketch.note_row(2), Track::rest()]);
        let least_map =
            if run.design().parts.len() > MANY_PARTS { LEAST_MAP_OF_MANY } else { LEAST_MAP };
        let height = match followed(run, view, shown) {
            Some(trace) => waterfall::height(sketch, trace).min(WATERFALL_SHARE * rest.h),
            None => results::height(sketch, rest.split_top(least_map * sketch.em).1, shown),
        };
        let [parts, below] =
            rest.rows(gap, [Track::rest(), Track::fixed(height).only_if(height > 0.0)]);
        let has_key =
            run.engine().scale() > 1 || (sketch.size != Size::Phone && view.camera.is_some());
        let [map, key] = parts.rows(
            0.0,
            [
                Track::rest().at_least(LEAST_MAP * sketch.em),
                sketch.lines(1).optional().only_if(has_key),
            ],
        );
        Bands { note, map, key, below }
    }
}

/// What the note says.
#[derive(Default)]
struct News {
    words: String,
    /// The part that the words are about.
    part: Option<usize>,
    is_trouble: bool,
}

impl News {
    fn about(part: Option<usize>, words: String) -> News {
        News { words, part, is_trouble: false }
    }
}

/// What the pieces of the picture draw from.
struct Picture<'a> {
    run: &'a Run,
    at: Micros,
    recent: Second,
    plan: Plan,
    trace: Option<&'a Trace>,
}

pub fn scene(run: &Run, at: Micros, view: &View, shown: Shown) -> Scene {
    let mut sketch = Sketch::new(view);
    let stage = sketch.stage();
    draw(&mut sketch, stage, run, at, view, shown);
    sketch.finish()
}

/// Draws into a part of a picture. `gesture` and `stroke` only know the whole picture of `scene`.
pub fn draw(sketch: &mut Sketch, area: Area, run: &Run, at: Micros, view: &View, shown: Shown) {
    let trace = followed(run, view, shown);
    let bands = Bands::new(sketch, area, run, view, shown);
    let intent = view
        .drag
        .and_then(|drag| Surface::new(run, view, shown).intent(drag.from.into(), drag.to.into()));
    let mut arrangement = run.arrangement().clone();
    intent.iter().for_each(|intent| intent.apply_to(&mut arrangement));
    let plan = Plan::new(run.design(), &arrangement, bands.map, sketch.em, view.camera);
    let picture = Picture { run, at, recent: run.engine().recent(), plan, trace };
    let news = picture.news();
    let mut draw_map = |sketch: &mut Sketch| {
        if let Some(camera) = view.camera {
            draw_paper(sketch, picture.plan.sheet, PAPER_SQUARE * sketch.em * camera.zoom);
        }
        picture.draw_streams(sketch, view);
        for part in 0..run.design().parts.len() {
            let draw_part =
                if picture.plan.is_open { Picture::draw_open } else { Picture::draw_card };
            draw_part(&picture, sketch, part, news.is_trouble && news.part == Some(part));
        }
        if view.camera.is_some() {
            picture.draw_plugs(sketch);
        }
        stickies::draw(sketch, &picture.plan, &arrangement.notes);
    };
    let is_whole = view.camera.is_none_or(|camera| camera == Camera::WHOLE);
    if is_whole {
        draw_map(sketch)
    } else {
        sketch.through_window(bands.map, picture.plan.sheet, &mut draw_map)
    }
    picture.draw_key(sketch, bands.key);
    match trace {
        Some(trace) => waterfall::draw(sketch, bands.below, run, trace),
        None => results::draw(sketch, bands.below, run, shown),
    }
    picture.draw_note(sketch, bands.note, &News { part: news.part.filter(|_| is_whole), ..news });
    if let (Some(Intent::Join { from, .. }), Some(drag)) = (intent, view.drag) {
        picture.draw_new_wire(sketch, from, drag.to.into());
    }
}

impl Picture<'_> {
    fn news(&self) -> News {
        let bottleneck =
            self.run.engine().bottleneck().filter(|_| self.run.can_run() && self.at > 0);
        match (self.run.problems().first(), bottleneck) {
            (_, Some(it)) if it.is_trouble => self.cause(&it).unwrap_or(News {
                words: it.sentence,
                part: Some(it.part),
                is_trouble: true,
            }),
            (Some(problem), _) => News::about(problem.part, problem.sentence.clone()),
            (None, Some(it)) => {
                let other = self.other_news().filter(|_| it.load < WHOLE * 9 / 10);
                other.unwrap_or(News::about(Some(it.part), it.sentence))
            }
            (None, None) => News::default(),
        }
    }

    /// What a small design says of its trouble, where the load is not the point.
    fn cause(&self, trouble: &Bottleneck) -> Option<News> {
        let part = self.run.design().parts.get(trouble.part).filter(|_| self.plan.is_open)?;
        let say =
            |lead: &str| Some(News::about(Some(trouble.part), format!("{lead} “{}”.", part.name)));
        let is_queued = |trace: &Trace| {
            let whole = trace.spans.first().map_or(0, |it| it.ended.saturating_sub(it.began));
            trace
                .spans
                .iter()
                .any(|it| it.part == trouble.part && it.started > it.began + whole / 2)
        };
        match trouble.matter {
            Matter::Down => {
                return say("Calls fail, because they still go to a crashed machine of");
            }
            _ if self.trace.is_some_and(is_queued) => {
                return say("The request below spends most of its time queueing for");
            }
            Matter::Overloaded => {}
            _ => return None,
        }
        let cache = self
            .only(&|_, part| part.kind == Kind::Cache)
            .filter(|_| part.kind == Kind::Database)?;
        let is_gone = self.machines(cache).iter().all(|it| it.is_down);
        is_gone.then(|| {
            News::about(
                Some(cache),
                format!("The cache is down, so every read lands on “{}”.", part.name),
            )
        })
    }

    /// The one part that fits, if no other does.
    fn only(&self, fits: &dyn Fn(usize, &Part) -> bool) -> Option<usize> {
        let mut parts =
            self.run.design().parts.iter().enumerate().filter(|(index, part)| fits(*index, part));
        parts.next().filter(|_| parts.next().is_none()).map(|(index, _)| index)
    }

    /// Lost writes, many stale reads and a crash are more news than a part that has room to spare.
    fn other_news(&self) -> Option<News> {
        let engine = self.run.engine();
        let lost = engine.totals().lost;
        let stale = engine.totals().get(Metric::Stale);
        let crashed = || {
            self.only(&|index, _| {
                engine.machines(index).iter().any(|it| it.health == Health::Crashed)
            })
        };
        if lost > 0 {
            let number = Unit::Count.show(lost);
            let writes = if lost == 1 { "write is" } else { "writes are" };
            return Some(News::about(
                crashed(),
                format!("{number} confirmed {writes} lost, and no client was told."),
            ));
        }
        if engine.totals().clashes > 0 {
            let words = format!(
                "Lost updates, where one write overwrote another: {}.",
                Unit::Count.show(engine.totals().clashes)
            );
            return Some(News::about(self.only(&|_, part| part.get(Key::Hold) > 0), words));
        }
        if stale >= WHOLE / 5 {
            let has_copies = |_, part: &Part| {
                matches!(part.kind, Kind::Cache | Kind::Cdn | Kind::Queue)
                    || part.get(Key::Replicas) > 0
            };
            let share = Unit::Share.show(stale);
            let words =
                format!("So far, {share} of the reads were stale: a copy gave them an old value.");
            return Some(News::about(self.only(&has_copies), words));
        }
        let Some(part) = crashed() else {
            let cache =
                self.only(&|_, part| part.kind == Kind::Cache).filter(|_| self.plan.is_open)?;
            let hits = (self.recent.parts.get(cache)?.hit_ratio()? + WHOLE / 200) / (WHOLE / 100);
            return Some(News::about(
                Some(cache),
                format!("The cache answers {hits}% of the reads from memory."),
            ));
        };
        let design = self.run.design();
        let machines = self.machines(part);
        let is_balanced = design
            .wires
            .iter()
            .any(|it| it.to == part && design.parts[it.from].kind == Kind::Balancer);
        let has_heir = design.parts[part].get(Key::Shards) == 1
            && machines.iter().skip(1).any(|it| it.is_primary && !it.is_down);
        let sequel = match (is_balanced, has_heir) {
            (true, _) => ": the balancer steers around it",
            (_, true) => ": a replica has become the primary",
            _ => ", and is still down",
        };
        let words = format!("A machine of “{}” has crashed{sequel}.", self.run.part_name(part));
        Some(News::about(Some(part), words))
    }

    /// The line comes from above, or round the end of the design. Anywhere else it would cross
    /// streams, so the part has a frame instead.
    fn draw_note(&self, sketch: &mut Sketch, band: Area, news: &News) {
        let first_sentence = news.words.split_inclusive(". ").next().unwrap_or_default().trim_end();
        let first_clause = first_sentence
            .split_once(": ")
            .map_or(String::new(), |(clause, _)| format!("{clause}."));
        let text = Text::note(&news.words).or(first_sentence).or(&first_clause);
        if let Some((part, &place)) =
            news.part.and_then(|part| Some((part, self.plan.places.get(part)?)))
        {
            let above =
                Area::between(Point::new(place.x, band.y), place.top_right()).padded(-1.0, 1.0);
            let is_covered = self.plan.places.iter().any(|it| above.contains(it.middle()))
                || self.plan.stations.iter().flatten().any(|station| above.contains(*station));
            let is_last = self.plan.places.iter().all(|it| it.x < place.right());
            let beside = place.right_middle().right(DETOUR * sketch.em);
            let beside = Point { x: beside.x.min(band.right() + sketch.space.tiny), ..beside };
            if self.plan.direction == Direction::Right {
                if !is_covered {
                    let target = if self.plan.is_open {
                        self.shoulder(sketch, part)
                    } else {
                        place.point(NOTE_TARGET, 0.0)
                    };
                    return sketch.note(band, text, target);
                }
                if is_last && beside.x > place.right() {
                    sketch.line(
                        beside,
                        place.right_middle().left(THICK),
                        Style::line(Token::Ink, HAIRLINE),
                    );
                    return sketch.note(band, text, beside);
                }
            }
            if !news.is_trouble {
                sketch.rect(place, cards::corner(sketch, place), Style::line(Token::Ink, THIN));
            }
        }
        sketch.label(text, Place::aligned_in(band, 0.0, 0.0));
    }
}

/// The squared paper of a drawing board, which shows how it is panned and zoomed.
fn draw_paper(sketch: &mut Sketch, sheet: Area, square: f32) {
    let steps = |side: f32| {
        (0..=(side / square) as u32)
            .map(move |step| (step as f32 * square + side % square / 2.0) / side)
    };
    let columns = steps(sheet.w).map(|x| [sheet.point(x, 0.0), sheet.point(x, 1.0)]);
    let rows = steps(sheet.h).map(|y| [sheet.point(0.0, y), sheet.point(1.0, y)]);
    for [from, to] in columns.chain(rows).filter(|_| !sheet.is_empty()) {
        sketch.line(from, to, Style::line(Token::Wash, HAIRLINE));
    }
    sketch.rect(sheet, 0.0, Style::line(Token::Line, HAIRLINE));
}
