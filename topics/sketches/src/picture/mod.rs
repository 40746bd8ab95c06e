//! Lays out the picture. From the top: the stream of items, from which the followed one falls into
//! the sketch; the sketch's mechanism, for which each kind has a module; a note; and a footer that
//! shows how wrong the sketch is. (The type `Sketch` is the drawing surface, and the data structure
//! is a `Summary`.)

mod bloom;
mod coins;
mod count_min;
mod ddsketch;
mod footer;
mod frugal;
mod hyperloglog;
mod list;
mod lossy;
mod merging;
mod parts;
mod times;

use crate::World;
use crate::experiment::{Experiment, Focus, Phase, Verb, items};
use crate::model::Summary;
use crate::settings::{Method, Settings};
use crate::subjects::SubjectKind;
use draw::motion::ease;
use draw::scene::{Scene, Subject, Token};
use explainer::words::{number, shortened};
use explainer::{Drawing, Part, Parts, View};
use parts::{CHIP_HEIGHT, chip, item_chip};
use sim::{MS, Micros};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Text, Track};
use steps::Moment;

pub const STREAM: Subject = SubjectKind::Stream.subject(1);
pub const CELLS: Subject = SubjectKind::Sketch.subject(1);
pub const GAUGE: Subject = SubjectKind::Error.subject(1);

/// The colour of the item that is followed, and of its share in a counter.
const FOLLOWED: Token = Token::Blue;
/// The colour of what other items have put into its counters.
const OTHERS: Token = Token::Orange;

const MARGIN_WIDTH: Em = Em(7.3);
const STREAM_HEIGHT: Em = Em(1.9);
/// The distance from one waiting item to the next.
const QUEUE_PITCH: Em = Em(4.7);
const MIN_PILL_WIDTH: Em = Em(7.6);

/// What each mechanism is drawn from.
struct Stage<'a> {
    now: &'a Experiment,
    before: &'a Experiment,
    focus: Option<&'a Focus>,
    /// Whether the item comes from the stream, and not from the reader.
    is_streaming: bool,
    /// Whether the size of a filter is left for the reader to guess.
    hides_size: bool,
    /// Otherwise the picture is about the sketch as a whole.
    follows_item: bool,
    /// How far things have moved in this step, from 0 to 1.
    motion: f32,
    /// The room of the mechanism.
    area: Area,
    /// The column in which the parts of the mechanism are named. It is empty on a phone.
    margin: Area,
    /// Where the item leaves the stream.
    origin: Point,
}

impl Stage<'_> {
    /// How far the item has come on its way to its cells, from 0 to 1.
    fn reach(&self) -> f32 {
        if self.focus.is_some_and(|focus| focus.phase == Phase::Finding) {
            self.motion
        } else {
            1.0
        }
    }

    /// The item, once its cells have been written or read.
    fn done(&self) -> Option<&Focus> {
        self.focus.filter(|focus| focus.phase == Phase::Done)
    }

    fn places(&self) -> Vec<u32> {
        self.focus.map(|focus| self.now.summary.places(&focus.item)).unwrap_or_default()
    }

    /// A name and a remark in the margin, beside a part of the mechanism.
    fn side_label(&self, sketch: &mut Sketch, beside: Area, name: &str, remark: &str) {
        if !self.margin.is_empty() {
            let place =
                Place::starting_at(self.margin.in_row(beside).left_middle()).within(self.margin.w);
            sketch.label(Text::name(name).over(Text::soft(remark)).wrapping(), place);
        }
    }
}

/// A sentence, and the point that it is about.
type Note = Option<(Text, Point)>;

explainer::parts! {
    pub enum Extra {
        Error = Part::button("error", "Estimate and truth").shown_first(),
        History = Part::button("history", "Error so far"),
        Memory = Part::button("memory", "Memory"),
        Top = Part::button("top", "Top-k list of count-min").shown_first(),
        Guess = Part::button("guess", "Size only at the end"),
        Coins = Part::button("coins", "Ranks as coin tosses"),
        Strangers = Part::for_steps("strangers"),
        Estimate = Part::for_steps("estimate"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let mut sketch = Sketch::new(view);
        let now = moment.after;
        let has = |part| view.parts.has(part);
        // These parts replace the usual picture, so "all parts" does not include them.
        let is_chosen = |part| has(part) && view.parts != Parts::ALL;
        let follows_item = !is_chosen(Extra::Strangers) && !is_chosen(Extra::Estimate);
        let panels = footer::panels(&sketch, has);
        let stream = Track::fixed(STREAM_HEIGHT * sketch.em).only_if(follows_item);
        let tracks =
            [stream, Track::share(3.0), sketch.note_row(1), footer::track(&sketch, &panels)];
        let [stream, body, band, foot] = sketch.stage().rows(sketch.space.medium, tracks);
        let margin = Track::fixed(MARGIN_WIDTH * sketch.em).only_if(sketch.size != Size::Phone);
        let [margin, main] = body.columns(sketch.space.small, [margin, Track::rest()]);
        let gap_below = if panels.is_empty() { sketch.space.large } else { 0.0 };
        let (area, _) = main.padded(0.0, sketch.space.small).split_bottom(gap_below);

        let focus = moment.step().and_then(|step| step.detail.as_ref());
        let stage = Stage {
            now,
            before: moment.before,
            focus: if follows_item { focus } else { None },
            is_streaming: moment.operation().is_none(),
            hides_size: is_chosen(Extra::Guess) && now.truth.fed < now.length(),
            follows_item,
            motion: motion(moment),
            area,
            margin,
            origin: main.in_row(stream).bottom_middle(),
        };

        sketch.hit_area(stage.area, CELLS, "The sketch");
        if follows_item {
            draw_stream(&mut sketch, &stage, main.in_row(stream));
        }
        footer::draw(&mut sketch, &stage, foot, &panels);
        let note = match &*now.summary {
            _ if !now.servers.is_empty() => merging::draw(&mut sketch, &stage),
            Summary::Bloom(_) if is_chosen(Extra::Strangers) => {
                bloom::draw_strangers(&mut sketch, &stage)
            }
            Summary::Bloom(_) | Summary::Counting(_) => bloom::draw(&mut sketch, &stage),
            Summary::CountMin(table, top) => {
                count_min::draw(&mut sketch, &stage, table, has(Extra::Top).then_some(top))
            }
            Summary::HyperLogLog(registers) if is_chosen(Extra::Coins) => {
                coins::draw(&mut sketch, &stage, registers)
            }
            Summary::HyperLogLog(registers) => hyperloglog::draw(&mut sketch, &stage, registers),
            Summary::Lossy(table) => lossy::draw(&mut sketch, &stage, table),
            Summary::Frugal(estimator) => frugal::draw(&mut sketch, &stage, estimator),
            Summary::DdSketch(buckets) => ddsketch::draw(&mut sketch, &stage, buckets),
            Summary::List => list::draw(&mut sketch, &stage),
        };
        if let Some((text, target)) = note {
            sketch.note(main.in_row(band), text, target);
        }
        sketch.finish()
    }
}

/// Things move as quickly in a step that lasts long, so that its answer stands still for the rest.
fn motion(moment: &Moment<Experiment>) -> f32 {
    const MOVING: Micros = 700 * MS;
    let duration = moment.step().map_or(MOVING, |step| step.duration.max(MOVING));
    ease(moment.progress * duration as f32 / MOVING as f32)
}

/// The item that is followed, between those that wait and the number of those that have come.
fn draw_stream(sketch: &mut Sketch, stage: &Stage, row: Area) {
    let now = stage.now;
    let words = stage.focus.map_or(String::new(), |focus| match focus.verb {
        Verb::Add if now.settings.is_timed() => in_ms(focus.time),
        Verb::Add => format!("add {}", shortened(&focus.item, 14)),
        Verb::Ask => format!("look up {}", shortened(&focus.item, 14)),
        Verb::Remove => format!("remove {}", shortened(&focus.item, 12)),
    });
    let text = Text::name(&words);
    let pill =
        Track::fixed(sketch.width_of(&text) + sketch.em).at_least(MIN_PILL_WIDTH * sketch.em);
    let [queue, pill, tally] =
        row.columns(sketch.space.small, [Track::rest(), pill, Track::rest()]);
    sketch.hit_area(queue.union(pill), STREAM, "The stream");
    if stage.focus.is_some() {
        sketch.pill(pill, Look::Solid(FOLLOWED), text);
    }
    draw_queue(sketch, stage, queue);

    let left = now.length() - now.truth.fed;
    if left > 0 {
        stage.side_label(sketch, row, "stream", &(number(left) + " to come"));
    }
    let total = now.truth.total();
    let whole = items(total) + if total < now.truth.fed { " held" } else { " so far" };
    sketch.label(Text::soft(&whole).or(&items(total)).or(&number(total)), Place::right_in(tally));
}

/// The next items queue up from the right end of a row.
fn draw_queue(sketch: &mut Sketch, stage: &Stage, row: Area) {
    let now = stage.now;
    // An item that is being hashed has left the stream, although the sketch does not have it yet.
    let has_left =
        stage.is_streaming && stage.focus.is_some_and(|focus| focus.phase == Phase::Finding);
    let slide = if has_left { 1.0 - stage.motion } else { 0.0 };
    let pitch = QUEUE_PITCH * sketch.em;
    let first = row.right_part(pitch - sketch.space.small).flattened_to(CHIP_HEIGHT * sketch.em);
    let slots = (0..)
        .map(|slot| first.moved(-pitch * (slot as f32 + slide), 0.0))
        .take_while(|slot| slot.x >= row.x);
    let next = if has_left { now.truth.fed + 1 } else { now.truth.fed };
    for (position, slot) in (next..now.length()).zip(slots) {
        match now.settings.method {
            Method::Frugal | Method::DdSketch => {
                chip(sketch, slot, None, Text::new(&in_ms(now.time_at(position))).optional())
            }
            _ => {
                item_chip(sketch, slot, None, &now.truth.stream.item(position).unwrap_or_default())
            }
        }
    }
}

fn in_ms(time: u16) -> String {
    number(time) + " ms"
}
