//! The layout of the picture.
//!
//! The queue is a *pipe*, whose height is its *bore*. Messages enter at its *mouth* on the right,
//! next to the producer, and wait in its straight *run*. Each worker (consumer) is a *gear*,
//! connected by a *link* to its *outlet* in the pipe. Dead letters lie in a *tray*.
//!
//! With enough room, the pipe bends down at the left, and each worker has a row beside it.
//! Otherwise the pipe turns back under itself, and the workers are in columns below it. Optional
//! panels take the rest.

use super::{Extra, Moment};
use crate::settings::{Ack, Overflow};
use draw::motion::ease;
use sim::{MS, Micros};
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Point, Size, Sketch, Track};

/// How long the workers take to make room for a new one.
const MAKING_ROOM: Micros = 300 * MS;
/// The width of the pipe's bend, as a share of its bore.
const BEND: f32 = 0.8;
pub const PRODUCER_WIDTH: Em = Em(4.8);
const MIN_PANEL_HEIGHT: Em = Em(6.0);
const MAX_TRAY_HEIGHT: Em = Em(5.0);
const MAX_GEAR_SIZE: Em = Em(10.0);
/// From this height on, the lines of a worker's label have a gap between them for an arrow.
pub const HIGH_LABEL: Em = Em(3.2);

/// An optional part with an area of its own. Where not all have room, the earlier ones are drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Panel {
    /// The mean wait by load, as a curve.
    Knee,
    Wait,
    Ledger,
    Backlog,
    Rates,
    Timeline,
}

impl Panel {
    const ALL: [Panel; 6] =
        [Panel::Knee, Panel::Wait, Panel::Ledger, Panel::Backlog, Panel::Rates, Panel::Timeline];

    pub fn part(self) -> Extra {
        match self {
            Panel::Knee => Extra::Knee,
            Panel::Wait => Extra::Wait,
            Panel::Ledger => Extra::Ledger,
            Panel::Backlog => Extra::Backlog,
            Panel::Rates => Extra::Rates,
            Panel::Timeline => Extra::Timeline,
        }
    }

    fn is_over_time(self) -> bool {
        matches!(self, Panel::Backlog | Panel::Timeline)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Arrangement {
    Rows,
    Columns,
}

/// The places that belong to one worker.
#[derive(Clone, Copy)]
pub struct WorkerPlaces {
    pub worker: usize,
    /// The place in the pipe at which the worker's messages leave it.
    pub outlet: Point,
    /// The room at the outlet for the queue's copy of a delivered message.
    pub ghost_radius: f32,
    /// The space between the pipe and the gear.
    pub link: Area,
    pub gear: Area,
    pub label: Area,
}

impl WorkerPlaces {
    pub fn has_label_beside(&self) -> bool {
        self.label.x > self.gear.middle().x
    }
}

pub struct QueueLayout {
    pub index: usize,
    pub arrangement: Arrangement,
    pub shows_acks: bool,
    pub heading: Area,
    /// The straight part of the pipe, in which messages wait. Its head is at the left.
    pub run: Area,
    /// The corners of the pipe's middle line, from its mouth to its end.
    pub route: Vec<Point>,
    pub worker_places: Vec<WorkerPlaces>,
    /// The dead letters, with their name.
    pub tray: Option<Area>,
}

impl QueueLayout {
    pub fn mouth(&self) -> Point {
        self.run.right_middle()
    }

    pub fn place_of(&self, worker: usize) -> Option<&WorkerPlaces> {
        self.worker_places.iter().find(|worker_place| worker_place.worker == worker)
    }
}

pub struct Layout {
    pub queues: Vec<QueueLayout>,
    pub producer: Area,
    /// The space between the producer and the pipe, for messages that a full queue does not let in.
    /// It may be empty.
    pub turned_away_area: Area,
    pub note: Area,
    pub panels: Vec<(Panel, Area)>,
}

/// What both arrangements start from.
pub struct Planner<'a> {
    pub sketch: &'a Sketch,
    pub moment: Moment<'a>,
    pub shows_acks: bool,
    pub wanted: Vec<Panel>,
}

impl Layout {
    pub fn new(sketch: &Sketch, moment: Moment) -> Layout {
        let wanted = Panel::ALL.into_iter().filter(|panel| moment.shows_panel(*panel)).collect();
        let planner = Planner { sketch, moment, shows_acks: moment.shows(Extra::Acks), wanted };
        if moment.is_close_up() {
            return planner.close_up();
        }
        let suits_rows = sketch.size != Size::Phone && moment.broker.queues.len() == 1;
        if suits_rows && let Some(layout) = planner.rows() {
            return layout;
        }
        planner.columns()
    }
}

impl Planner<'_> {
    /// The number of workers of a queue. A new one counts bit by bit, so that the others glide
    /// aside.
    fn smooth_worker_count(&self) -> f32 {
        let added_at = self.moment.broker.records.workers.last().map_or(0, |log| log.added_at);
        let settled =
            if added_at == 0 { 1.0 } else { ease(self.moment.progress(added_at, MAKING_ROOM)) };
        (self.moment.broker.workers_per_queue() as f32 - 1.0 + settled).max(1.0)
    }

    /// The middle of a worker's place, as a share of the space for all. A new worker comes in at
    /// the far end.
    fn worker_share(&self, nth: usize) -> f32 {
        (nth as f32 + 0.5).min(self.smooth_worker_count() - 0.5) / self.smooth_worker_count()
    }

    pub fn has_tray(&self) -> bool {
        self.moment.settings.has_dead_letter_queue()
    }

    /// Divides the row of a pipe into its straight part, the area for messages that are turned
    /// away, and the producer.
    fn pipe_row(&self, row: Area, doorstep_width: Em) -> [Area; 3] {
        let Sketch { em, space, .. } = *self.sketch;
        let settings = self.moment.settings;
        let turns_away = settings.has_limit() && settings.overflow != Overflow::DropHead;
        let turned_away_area = Track::fixed(doorstep_width * em).only_if(turns_away);
        let gap = if turns_away { space.large } else { space.huge };
        let (_bend, straight) = row.split_left(BEND * row.h);
        straight.columns(gap, [Track::rest(), turned_away_area, Track::fixed(PRODUCER_WIDTH * em)])
    }

    /// A wide note needs only one line.
    pub fn note_row(&self, width: f32) -> Track {
        const WIDE_NOTE: Em = Em(46.0);
        self.sketch.note_row(if width >= WIDE_NOTE * self.sketch.em { 1 } else { 2 })
    }

    /// Whether a worker can hold more messages than the one that it processes.
    fn has_inboxes(&self) -> bool {
        let settings = self.moment.settings;
        settings.batch_size > 1
            || (!settings.is_sqs() && (settings.prefetch != 1 || settings.ack == Ack::OnDelivery))
    }

    /// The layout with a row for each worker. `None` if the rows would be too low.
    fn rows(&self) -> Option<Layout> {
        const MIN_BORE: Em = Em(2.9);
        const MAX_BORE: Em = Em(6.5);
        const BORE_SHARE: f32 = 0.145;
        const STRIP_SHARE: f32 = 0.25;
        const MIN_ROW_HEIGHT: Em = Em(2.3);
        const TURNED_AWAY_WIDTH: Em = Em(6.6);
        const TRAY_WIDTH: Em = Em(8.0);
        const MIN_PLOT_WIDTH: Em = Em(16.5);
        let Sketch { em, space, .. } = *self.sketch;
        let stage = self.sketch.stage();
        let bore = (BORE_SHARE * stage.h).min(MAX_BORE * em).max(MIN_BORE * em);
        let [heading, top, rest] =
            stage.rows(space.tiny, [self.sketch.lines(1), Track::fixed(bore), Track::rest()]);
        let [run, turned_away_area, producer] = self.pipe_row(top, TURNED_AWAY_WIDTH);

        // One panel goes beside the workers, and up to two into a strip below. Charts over time
        // need the width of the strip.
        let at_side = self.wanted.iter().copied().find(|panel| !panel.is_over_time());
        let mut below: Vec<_> =
            self.wanted.iter().copied().filter(|panel| Some(*panel) != at_side).take(2).collect();
        let lowest_body = MIN_ROW_HEIGHT * em * self.moment.broker.workers_per_queue() as f32;
        let note_column = stage.split_left(bore + space.large).1;
        let divided = |strip: Track| {
            let tracks = [self.note_row(note_column.w), Track::rest().at_least(lowest_body), strip];
            rest.split_top(space.medium).1.rows(space.medium, tracks)
        };
        let charts = Track::content(MIN_PANEL_HEIGHT * em, STRIP_SHARE * stage.h)
            .optional()
            .only_if(!below.is_empty());
        let [mut note, mut body, mut strip] = divided(charts);

        // Without room for panels, the strip holds at most the tray.
        if strip.is_empty() {
            below.clear();
            [note, body, strip] =
                divided(Track::fixed(MAX_TRAY_HEIGHT * em).only_if(self.has_tray()));
        }
        if body.h + 1.0 < lowest_body {
            return None;
        }

        let tray = Track::fixed(TRAY_WIDTH * em).only_if(self.has_tray());
        let [tray, strip] = strip.columns(space.large, [tray, Track::rest()]);
        let side_width = match at_side {
            None => 0.1 * body.w,
            Some(Panel::Ledger) if self.shows_acks => 0.28 * body.w,
            Some(_) if self.shows_acks => MIN_PLOT_WIDTH * em,
            Some(_) => 0.46 * body.w,
        };
        let (machine, side) = body.split_right(side_width);
        let leg = body.left_part(bore).bottom_middle().up(space.small);
        let queue = QueueLayout {
            index: 0,
            arrangement: Arrangement::Rows,
            shows_acks: self.shows_acks,
            heading: heading.split_left(BEND * bore).1,
            run,
            route: vec![run.right_middle(), Point { x: leg.x, ..run.middle() }, leg],
            worker_places: self.workers_in_rows(machine.split_bottom(space.small).0, bore),
            tray: self.has_tray().then_some(tray.top_part(MAX_TRAY_HEIGHT * em)),
        };
        let mut panels: Vec<_> = at_side.map(|panel| (panel, side)).into_iter().collect();
        panels.extend(self.side_by_side(strip, &below));
        Some(Layout {
            queues: vec![queue],
            producer,
            turned_away_area,
            note: note_column.in_row(note),
            panels,
        })
    }

    fn workers_in_rows(&self, area: Area, bore: f32) -> Vec<WorkerPlaces> {
        const MIN_LABEL_WIDTH: Em = Em(7.3);
        const MAX_LABEL_WIDTH: Em = Em(11.3);
        let Sketch { em, space, .. } = *self.sketch;
        let pitch = area.h / self.smooth_worker_count();
        let (leg, beside) = area.split_left(bore);
        let gear_share = if self.shows_acks { 0.23 } else { 0.3 };
        let size =
            (pitch - space.small).min(gear_share * beside.w).min(MAX_GEAR_SIZE * em).max(0.0);
        let label_width = (beside.w / 3.0).min(MAX_LABEL_WIDTH * em).max(MIN_LABEL_WIDTH * em);
        let (machine, labels) = beside.split_right(label_width);
        let (machine, _gap) = machine.split_right(space.medium);
        let (links, gears) = machine.split_right(size);
        let worker_place = |(nth, worker)| {
            let outlet = leg.point(0.5, self.worker_share(nth));
            let row = Area::around(outlet, 0.0, pitch);
            WorkerPlaces {
                worker,
                outlet,
                ghost_radius: (pitch.min(bore - space.small) - space.tiny) / 2.0,
                link: links.in_row(row),
                gear: gears.in_row(row).fitted(1.0),
                label: labels.in_row(row),
            }
        };
        self.moment.broker.workers_of(0).enumerate().map(worker_place).collect()
    }

    fn side_by_side(&self, strip: Area, panels: &[Panel]) -> Vec<(Panel, Area)> {
        panels
            .iter()
            .copied()
            .zip(strip.grid(panels.len(), 1, self.sketch.space.large).cells())
            .collect()
    }

    /// The layout with a column for each worker.
    fn columns(&self) -> Layout {
        const MIN_BAND_HEIGHT: Em = Em(8.0);
        const MIN_BAND_HEIGHT_WITH_ACKS: Em = Em(11.2);
        const MIN_LEDGER_HEIGHT: Em = Em(4.4);
        const MIN_PANEL_WIDTH: Em = Em(18.0);
        const TURNED_AWAY_WIDTH: Em = Em(3.6);
        let Sketch { em, space, .. } = *self.sketch;
        let stage = self.sketch.stage();
        let count = self.moment.broker.queues.len();
        let note = self.note_row(stage.w);
        let [highest, _] = stage.rows(space.medium, [Track::rest(), note]);
        let lowest_band = if self.shows_acks { MIN_BAND_HEIGHT_WITH_ACKS } else { MIN_BAND_HEIGHT };
        let lowest = lowest_band * em * count as f32;
        let lowest_panel = if self.wanted.first() == Some(&Panel::Ledger) {
            MIN_LEDGER_HEIGHT
        } else {
            MIN_PANEL_HEIGHT
        };
        let strip = Track::share(1.0)
            .at_least(lowest_panel * em)
            .optional()
            .only_if(!self.wanted.is_empty());
        let machine = Track::share(1.2).at_least(lowest.min(highest.h));
        let [machine, note, strip] = stage.rows(space.medium, [machine, note, strip]);

        // Each queue has a horizontal band with its pipe and its workers.
        let pipe_row = |index| {
            let [_, pipe, _] = self.band_rows(machine.row(index, count));
            self.pipe_row(pipe, TURNED_AWAY_WIDTH)
        };
        let queue = |index| {
            let [run, _, _] = pipe_row(index);
            self.queue_in_columns(index, machine.row(index, count), run)
        };
        let [_, turned_away_area, producer] = pipe_row(0);

        let room = if strip.is_empty() {
            0
        } else {
            ((strip.w / (MIN_PANEL_WIDTH * em)) as usize).clamp(1, 2)
        };
        let panels = self.side_by_side(strip, &self.wanted[..self.wanted.len().min(room)]);
        Layout { queues: (0..count).map(queue).collect(), producer, turned_away_area, note, panels }
    }

    /// The heading of a queue, its pipe, and what is under the pipe.
    fn band_rows(&self, band: Area) -> [Area; 3] {
        const MAX_BORE: Em = Em(4.6);
        let pipe = Track::share(1.0).at_most(MAX_BORE * self.sketch.em);
        band.rows(
            0.0,
            [self.sketch.lines(1), pipe, Track::share(if self.shows_acks { 3.0 } else { 1.8 })],
        )
    }

    fn queue_in_columns(&self, index: usize, band: Area, run: Area) -> QueueLayout {
        /// The producer's line to the second queue passes at the right.
        const BYPASS_WIDTH: Em = Em(2.8);
        const TRAY_WIDTH: Em = Em(6.2);
        let Sketch { em, space, .. } = *self.sketch;
        let [heading, _, rest] = self.band_rows(band);
        let bypass = Track::fixed(BYPASS_WIDTH * em).only_if(self.moment.broker.queues.len() > 1);
        let tray = Track::fixed(TRAY_WIDTH * em).only_if(self.has_tray());
        let (_gap, rest) = rest.split_top(space.medium);
        let [rest, tray, _] = rest.columns(0.0, [Track::rest(), tray, bypass]);
        let (rest, _gap) = rest.split_right(space.large);
        // Only with acks does the pipe turn back, to hold the copies of delivered messages.
        let (lower_run, below) = rest.split_top(if self.shows_acks { run.h } else { 0.0 });
        let worker_places = self.workers_in_columns(
            index,
            below.split_left(BEND * run.h).1,
            lower_run.middle().y,
            run.h,
        );

        let turn = lower_run.left_middle().right(run.h / 2.0);
        let end = if self.shows_acks {
            lower_run.right_middle()
        } else {
            worker_places.last().map_or(turn, |worker_place| worker_place.outlet)
        };
        QueueLayout {
            index,
            arrangement: Arrangement::Columns,
            shows_acks: self.shows_acks,
            heading,
            run,
            route: vec![run.right_middle(), Point { x: turn.x, ..run.middle() }, turn, end],
            worker_places,
            tray: self
                .has_tray()
                .then_some(tray.split_top(tray.h / 5.0).1.top_part(MAX_TRAY_HEIGHT * em)),
        }
    }

    /// Places the workers of queue `index` side by side in `area`. Their outlets are at the height
    /// `outlets_y`.
    pub fn workers_in_columns(
        &self,
        index: usize,
        area: Area,
        outlets_y: f32,
        bore: f32,
    ) -> Vec<WorkerPlaces> {
        const MAX_LINK_LENGTH: Em = Em(5.0);
        /// A place of this width has its label beside the gear.
        const WIDE_PLACE: Em = Em(10.5);
        const LABEL_WIDTH: Em = Em(7.0);
        let Sketch { em, space, .. } = *self.sketch;
        let pitch = area.w / self.smooth_worker_count();
        let link_share = if self.has_inboxes() || self.shows_acks { 0.42 } else { 0.2 };
        let (links, places) = area.split_top((link_share * area.h).min(MAX_LINK_LENGTH * em));
        let worker_place = |(nth, worker)| {
            let place = Area::around(places.point(self.worker_share(nth), 0.5), pitch, places.h);
            let (gear, label) = if pitch >= WIDE_PLACE * em {
                let size = place
                    .h
                    .min((pitch / 3.0).max(pitch - LABEL_WIDTH * em))
                    .min(MAX_GEAR_SIZE * em);
                let both = place.top_part(size).narrowed_to(size + LABEL_WIDTH * em);
                (both.left_part(size), both.split_left(size + space.medium).1)
            } else {
                let line = LINE_HEIGHT * em;
                let words = (place.h / 3.0).min(2.0 * line).max(em + space.tiny);
                let size =
                    (place.h - words).min(pitch - space.medium).min(MAX_GEAR_SIZE * em).max(0.0);
                let gear = place.top_part(size).narrowed_to(size);
                (gear, place.split_top(size).1.top_part(2.0 * line))
            };
            WorkerPlaces {
                worker,
                outlet: Point { y: outlets_y, ..gear.middle() },
                ghost_radius: (bore.min(pitch) - space.tiny) / 2.0,
                link: place.in_row(links),
                gear,
                label,
            }
        };
        self.moment.broker.workers_of(index).enumerate().map(worker_place).collect()
    }
}
