//! The layout of a schedule's picture, which both drawing and dragging use.
//!
//! Time runs down. In the middle is the table, with a column for each row, in which each version
//! of the row is a *card*. Beside the table are the sessions' vertical lines, and outside those the
//! texts of their steps. A *beat* is the moment at which a step is sent, or at which its delayed
//! answer arrives; each has its own height.

use super::Extra;
use super::labels::{self, Detail};
use crate::model::{Id, Session};
use crate::schedule::{Beat, Command, SESSIONS};
use crate::world::World;
use explainer::View;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Point, Size, Sketch, Text, Track};

/// The room above a version for the name of a snapshot.
pub const RIM: Em = Em(1.25);
const MAX_TEXT_WIDTH: Em = Em(16.0);
/// A version's width, as a share of its column.
const CARD_SHARE: f32 = 0.78;
/// The least distance from a version to a beat above or below it, and to the next version.
const CARD_TO_BEAT: Em = Em(0.55);
const CARD_TO_CARD: Em = Em(0.9);
/// How far the first line of a step's text reaches above and below the step.
pub const HALF_LINE: Em = Em(0.5);
/// A short schedule is spread over at most this many times the height that it needs.
const MOST_SPREAD: f32 = 2.0;

/// Where the sessions are drawn.
#[derive(Clone, Copy, PartialEq)]
pub enum Arrangement {
    /// All are at the left, and share one column of text.
    OneSide,
    /// A is at the left. B and C share the right side.
    BothSides,
    /// A is at the left and B at the right, with short texts.
    Narrow,
}

/// The sizes that go with an arrangement.
pub struct Measures {
    /// The width of a column of text, as a share of the picture's.
    text_share: f32,
    /// The distance between the lines of two sessions.
    line_pitch: Em,
    /// The gap on either side of the sessions' lines.
    before_text: Em,
    widest_card: Em,
    /// The least distance between two beats, and between the texts of two steps.
    beat_pitch: Em,
    between_texts: Em,
    pub head_radius: Em,
    pub padlock_radius: Em,
    /// The detail of the texts and the height of a version, from the best to the most compact.
    densities: &'static [(Detail, Em)],
}

const ONE_SIDE: Measures = Measures {
    text_share: 0.38,
    line_pitch: Em(1.3),
    before_text: Em(0.3),
    widest_card: Em(12.0),
    beat_pitch: Em(0.9),
    between_texts: Em(0.0),
    head_radius: Em(0.62),
    padlock_radius: Em(0.5),
    densities: &[(Detail::Brief, Em(2.6)), (Detail::OneLine, Em(2.2)), (Detail::OneLine, Em(1.4))],
};

const NARROW: Measures = Measures {
    text_share: 0.27,
    densities: &[(Detail::Brief, Em(2.6)), (Detail::Brief, Em(1.6)), (Detail::OneLine, Em(1.4))],
    ..ONE_SIDE
};
const NARROW_WITH_MANY_ROWS: Measures =
    Measures { text_share: 0.235, before_text: Em(0.15), ..NARROW };

const BOTH_SIDES: Measures = Measures {
    text_share: 0.26,
    line_pitch: Em(1.9),
    before_text: Em(0.15),
    widest_card: Em(9.5),
    beat_pitch: Em(1.2),
    between_texts: Em(0.3),
    head_radius: Em(0.82),
    padlock_radius: Em(0.72),
    densities: &[
        (Detail::Full, Em(3.8)),
        (Detail::Full, Em(2.8)),
        (Detail::Brief, Em(2.8)),
        (Detail::Brief, Em(2.0)),
        (Detail::OneLine, Em(1.7)),
    ],
};

const PLAIN_NARROW: Measures = Measures {
    text_share: 0.185,
    widest_card: Em(9.0),
    padlock_radius: Em(0.7),
    between_texts: Em(0.2),
    densities: &[(Detail::Verb, Em(3.2)), (Detail::Verb, Em(2.6)), (Detail::Verb, Em(1.8))],
    ..ONE_SIDE
};
const PLAIN_WIDE: Measures = Measures {
    text_share: 0.23,
    widest_card: Em(11.0),
    densities: &[
        (Detail::Brief, Em(4.2)),
        (Detail::Brief, Em(3.4)),
        (Detail::Brief, Em(2.6)),
        (Detail::Verb, Em(2.0)),
    ],
    ..BOTH_SIDES
};

/// The columns of the sessions on one side of the table.
#[derive(Clone, Copy)]
pub struct Side {
    pub texts: Area,
    pub lines: Area,
    sessions: usize,
}

pub struct Layout {
    pub arrangement: Arrangement,
    /// Whether this is the simplified picture of lessons, which leaves out idle rows, locks that
    /// stop nobody, and most of the SQL.
    pub is_plain: bool,
    pub measures: &'static Measures,
    /// The row of the sessions' letters and the rows' names.
    pub heads: Area,
    /// The columns of the rows, from the first versions down to the end of time.
    pub table: Area,
    /// The top left corner of the picture.
    pub corner: Point,
    pub note: Area,
    /// The place that names the database and its isolation level.
    pub setup: Area,
    left: Side,
    right: Side,
    pub ids: Vec<Id>,
    pub detail: Detail,
    pub card_width: f32,
    pub card_height: f32,
    /// The height of each beat, and then of each step that is never sent.
    pub ys: Vec<f32>,
    em: f32,
}

/// The rows that are ever in the table, in order. A plain picture omits those that nobody touches.
fn row_ids(world: &World, is_plain: bool) -> Vec<Id> {
    let mut ids: Vec<Id> = Vec::new();
    let plans = || world.scenario.run.beats.iter().flat_map(|beat| &beat.plan);
    let initial = world.scenario.schedule.rows.iter().map(|(id, _)| *id);
    for id in initial.chain(plans().flat_map(|plan| plan.new_ids())) {
        if let Err(place) = ids.binary_search(&id) {
            ids.insert(place, id);
        }
    }
    if is_plain {
        ids.retain(|id| plans().any(|plan| plan.may_touch(*id)));
    }
    ids
}

fn choose_arrangement(
    size: Size,
    sessions: usize,
    rows: usize,
    is_plain: bool,
) -> (Arrangement, &'static Measures) {
    if size != Size::Phone {
        return (Arrangement::BothSides, if is_plain { &PLAIN_WIDE } else { &BOTH_SIDES });
    }
    match (sessions, rows) {
        (2, _) if is_plain => (Arrangement::Narrow, &PLAIN_NARROW),
        (2, 0..=1) => (Arrangement::Narrow, &NARROW),
        (2, 2..=4) => (Arrangement::Narrow, &NARROW_WITH_MANY_ROWS),
        _ => (Arrangement::OneSide, &ONE_SIDE),
    }
}

impl Layout {
    pub fn new(sketch: &Sketch, world: &World, view: &View) -> Layout {
        let Sketch { em, space, .. } = *sketch;
        let is_plain = view.parts.has(Extra::Plain);
        let ids = row_ids(world, is_plain);
        let has_session_c = world.scenario.schedule.sessions().contains(&2);
        let sessions = if has_session_c { SESSIONS } else { SESSIONS - 1 };
        let (arrangement, measures) =
            choose_arrangement(sketch.size, sessions, ids.len(), is_plain);
        let has_right = arrangement != Arrangement::OneSide;
        let is_wide = arrangement == Arrangement::BothSides;

        // The rows of the picture, from the top.
        let stage =
            sketch.frame().padded(space.medium, if is_plain { space.medium } else { space.small });
        let heads = Track::fixed(2.0 * (measures.head_radius * em));
        let rim_height = if is_wide { RIM * em } else { 0.0 };
        let rims = Track::fixed(rim_height + space.small).only_if(is_wide || is_plain);
        let title = sketch.lines(1).only_if(arrangement == Arrangement::Narrow && !is_plain);
        let [title, heads, _, body, _, foot] = stage.rows(
            space.small,
            [
                title,
                heads,
                rims,
                Track::rest(),
                Track::fixed(space.medium).only_if(is_plain),
                sketch.note_row(2),
            ],
        );
        let setup = sketch.column_for(&[Text::soft(&world.setup())]).only_if(is_wide);
        let [note, beside_note] = foot.columns(space.large, [Track::rest(), setup]);

        // The columns of its body, from the left.
        let on_left = if has_right { 1 } else { sessions };
        let on_right = sessions - on_left;
        let texts = Track::fixed((measures.text_share * stage.w).min(MAX_TEXT_WIDTH * em));
        let lines =
            |count: usize| Track::fixed(measures.line_pitch * em * count as f32).only_if(count > 0);
        let [left_texts, left_lines, table, right_lines, right_texts] =
            body.padded(0.0, space.tiny).columns(
                measures.before_text * em,
                [texts, lines(on_left), Track::rest(), lines(on_right), texts.only_if(has_right)],
            );
        let table = if is_wide { table.padded(space.small, 0.0) } else { table };

        let mut layout = Layout {
            arrangement,
            is_plain,
            measures,
            heads,
            table,
            corner: stage.top_left(),
            note,
            setup: match arrangement {
                Arrangement::BothSides => beside_note,
                Arrangement::Narrow => title,
                Arrangement::OneSide => stage.left_part(left_texts.w),
            },
            left: Side { texts: left_texts, lines: left_lines, sessions: on_left },
            right: Side { texts: right_texts, lines: right_lines, sessions: on_right },
            detail: Detail::Full,
            card_width: (CARD_SHARE * table.column(0, ids.len()).w).min(measures.widest_card * em),
            card_height: 0.0,
            ids,
            ys: Vec::new(),
            em,
        };
        layout.fit(sketch, world);
        layout
    }

    /// Chooses the most detail that has room, and spreads the beats over the height.
    fn fit(&mut self, sketch: &Sketch, world: &World) {
        let mut needed = 0.0;
        for &(detail, card_height) in self.measures.densities {
            self.detail = detail;
            self.card_height = card_height * self.em;
            needed = self.pack(sketch, world);
            if needed <= self.table.h {
                break;
            }
        }
        let scale = (self.table.h / needed).min(MOST_SPREAD);
        let packed_first = self.card_height / 2.0;
        self.card_height *= scale.min(1.0);
        let first = self.first_y();
        for y in &mut self.ys {
            *y = first + (*y - packed_first) * scale;
        }
    }

    /// Puts each beat as high as it can be, measured from the top of the table. Returns the height
    /// that all take.
    fn pack(&mut self, sketch: &Sketch, world: &World) -> f32 {
        let Layout { em, measures, card_height, .. } = *self;
        let scenario = &world.scenario;
        let mut y = card_height;
        let mut cards_end = card_height;
        let mut left_texts_end = 0.0;
        let mut right_texts_end = 0.0;
        let mut has_arrow = false;
        let has_conflicts =
            self.is_plain && scenario.run.beats.iter().any(|beat| !beat.state.conflicts.is_empty());
        let arrow_to_card = if self.is_plain { CARD_TO_CARD } else { CARD_TO_BEAT };

        self.ys.clear();
        let beats = scenario.run.beats.iter().map(|beat| (beat.step, Some(beat)));
        let unsent = scenario.run.unsent.iter().map(|step| (*step, None));
        for (step, beat) in beats.chain(unsent) {
            let is_left = self.is_left(scenario.session_of(step));
            let texts_end = if is_left { &mut left_texts_end } else { &mut right_texts_end };
            let statement = beat.and_then(|beat| beat.statement.as_ref());
            let is_begin = matches!(statement, Some(Command::Begin(_)));

            // The arrow of the previous beat runs across the columns, and no card may cover it.
            let below_arrow = if has_conflicts {
                y + RIM * em
            } else if has_arrow {
                y + arrow_to_card * em
            } else {
                0.0
            };
            has_arrow = statement.is_some() && !is_begin && !beat.is_some_and(Beat::is_plain_read);

            y = (y + measures.beat_pitch * em).max(*texts_end).max(cards_end + CARD_TO_BEAT * em);
            // The first BEGIN draws nothing in the columns, and needs no distance from the first
            // cards.
            if self.ys.is_empty() && is_begin {
                y = card_height + sketch.space.small;
            }
            let adds_card = beat.is_some_and(|beat| !beat.written.is_empty());
            if adds_card {
                let card_top = below_arrow.max(cards_end + CARD_TO_CARD * em);
                y = y.max(card_top + card_height / 2.0);
                cards_end = y + card_height / 2.0;
            }

            *texts_end =
                y + self.text_height(sketch, world, step, beat) + measures.between_texts * em;
            self.ys.push(y);
        }

        let texts_end = f32::max(right_texts_end, left_texts_end) - LINE_HEIGHT * em / 2.0;
        (y + HALF_LINE * em).max(cards_end).max(texts_end)
    }

    /// The room for a step's text, which must suffice both before and after the step is sent.
    fn text_height(
        &self,
        sketch: &Sketch,
        world: &World,
        step_index: u32,
        beat: Option<&Beat>,
    ) -> f32 {
        let height = |beat| {
            let lines = labels::lines(sketch, world, self, step_index, beat);
            labels::height(sketch, &lines, self.text_width())
        };
        let is_delayed_answer = beat.is_some_and(|beat| beat.has_waited);
        let before = if is_delayed_answer { 0.0 } else { height(None) };
        height(beat).max(before)
    }

    /// The height of the versions with which the table begins.
    pub fn first_y(&self) -> f32 {
        self.table.y + self.card_height / 2.0
    }

    pub fn y(&self, beat_index: usize) -> f32 {
        self.ys.get(beat_index).copied().unwrap_or(self.table.bottom())
    }

    /// The height that time has reached after this many beats.
    pub fn after(&self, beats: usize) -> f32 {
        const SHARE_OF_WAY_TO_NEXT: f32 = 0.6;
        let last =
            beats.checked_sub(1).map_or(self.table.y + self.card_height, |last| self.y(last));
        let past_card = self.card_height / 2.0 + CARD_TO_BEAT * self.em;
        let advance = (SHARE_OF_WAY_TO_NEXT * (self.y(beats) - last)).min(past_card);
        (last + advance).min(self.table.bottom())
    }

    pub fn is_left(&self, session: Session) -> bool {
        usize::from(session) < self.left.sessions
    }

    pub fn side(&self, session: Session) -> Side {
        if self.is_left(session) { self.left } else { self.right }
    }

    /// The direction from a session to the table: 1 is to the right, and −1 to the left.
    pub fn inwards(&self, session: Session) -> f32 {
        if self.is_left(session) { 1.0 } else { -1.0 }
    }

    /// A point in an area, given as shares of its size. `x_share` counts from the edge that faces
    /// the session.
    pub fn facing(&self, session: Session, area: Area, x_share: f32, y_share: f32) -> Point {
        area.point(if self.is_left(session) { x_share } else { 1.0 - x_share }, y_share)
    }

    pub fn line_x(&self, session: Session) -> f32 {
        let Side { lines, sessions, .. } = self.side(session);
        let earlier = if self.is_left(session) { 0 } else { self.left.sessions };
        lines.column(usize::from(session) - earlier, sessions).middle().x
    }

    /// The line that is nearest to the table, on a session's side.
    pub fn innermost_line_x(&self, session: Session) -> f32 {
        let first_on_right = self.left.sessions;
        let innermost = if self.is_left(session) { first_on_right - 1 } else { first_on_right };
        self.line_x(innermost as Session)
    }

    /// A beat on its session's line.
    pub fn mark(&self, beat_index: usize, session: Session) -> Point {
        Point::new(self.line_x(session), self.y(beat_index))
    }

    pub fn text_width(&self) -> f32 {
        self.left.texts.w
    }

    pub fn column_width(&self) -> f32 {
        self.table.column(0, self.ids.len()).w
    }

    /// The middle of a row's column. An id that is never in the table lies between two columns.
    pub fn x(&self, id: Id) -> f32 {
        let columns = match self.ids.binary_search(&id) {
            Ok(column) => column as f32 + 0.5,
            Err(next_column) => next_column as f32,
        };
        self.table.x + columns * self.column_width()
    }

    pub fn card(&self, id: Id, y: f32) -> Area {
        Area::around(Point::new(self.x(id), y), self.card_width, self.card_height)
    }

    /// Where a session's lock runs down a row's column.
    pub fn lock_x(&self, id: Id, session: Session) -> f32 {
        const FARTHEST: Em = Em(1.5);
        /// How far each session's lock is from the middle, in quarters of a version's width.
        const OFFSETS: [f32; SESSIONS] = [-1.0, 1.0, 1.8];
        let unit = (self.card_width / 4.0).min(FARTHEST * self.em);
        self.x(id) + unit * OFFSETS[usize::from(session) % SESSIONS]
    }

    /// The area of a beat's mark and the first line of its text, by which it is dragged.
    pub fn grip(&self, beat_index: usize, session: Session) -> Area {
        let mark = Area::of_disc(self.mark(beat_index, session), HALF_LINE * self.em);
        self.side(session).texts.in_row(mark).union(mark)
    }
}
