//! Draws the parallel job that counts the views of each video.
//!
//! From left to right: the log's two partitions, the channels that carry views and checkpoint
//! barriers, the workers, and the database. In the last two, each video has a row. A note is above
//! all this, and the latest checkpoints are below.

use super::{
    add_handle, add_subject, batch_column, draw_batch_count, draw_mark, draw_note, hollow,
};
use crate::actions::crash_button;
use crate::model::dataflow::{
    CHANNEL_CAPACITY, Checkpoint, Dataflow, Item, LOG_LENGTH, PARTITIONS, Saves, Sink, TRANSIT,
    VIDEOS,
};
use crate::subjects::SubjectKind;
use crate::subjects::{CHECKPOINT, DATABASE, name, nth};
use crate::world::{DATAFLOW_STEP, World};
use draw::scene::Token;
use explainer::View;
use sim::Micros;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, LINE_HEIGHT, THICK, THIN};
use sketch::{
    Area, Em, Key, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, faded, hue,
};

const MARK_RADIUS: Em = Em(0.46);
const PHONE_MARK_RADIUS: Em = Em(0.29);
const LEAST_LOG_WIDTH: Em = Em(4.6);
const LEAST_WORKER_WIDTH: Em = Em(5.8);
const LEAST_DATABASE_WIDTH: Em = Em(3.4);
const CHECKPOINT_HEIGHT: Em = Em(2.1);
const LOG_COLUMNS: usize = 5;
/// The width of a channel, and the room of an item in it, in radii of a mark.
const PITCH: f32 = 2.7;

struct Picture<'a> {
    sketch: &'a mut Sketch,
    flow: &'a Dataflow,
    /// The present, in steps and a share of the next.
    step: f32,
    radius: f32,
    logs: Area,
    workers: Area,
    database: Area,
}

pub fn draw(sketch: &mut Sketch, world: &World, flow: &Dataflow, at: Micros, view: &View) {
    let em = sketch.em;
    let is_phone = sketch.size == Size::Phone;
    let checkpoint = if is_phone { sketch::sizes::PILL_HEIGHT } else { CHECKPOINT_HEIGHT };
    let checkpoints = Track::fixed(2.0 * (checkpoint * em) + sketch.space.small)
        .only_if(flow.saves != Saves::Nothing);
    let [note, body, checkpoints] =
        sketch.stage().rows(sketch.space.large, [sketch.note_row(2), Track::rest(), checkpoints]);
    let (heading, body) = body.split_top(LINE_HEIGHT * em + sketch.space.tiny);
    let tracks = [
        Track::share(2.0).at_least(LEAST_LOG_WIDTH * em),
        Track::share(4.4),
        Track::share(2.0).at_least(LEAST_WORKER_WIDTH * em),
        Track::share(0.8),
        Track::share(1.3).at_least(LEAST_DATABASE_WIDTH * em),
        batch_column(sketch, view),
    ];

    let [logs, channels, workers, _, database, batch] = body.columns(0.0, tracks);
    for (column, title) in [
        (logs, Text::name("Log")),
        (channels, Text::name("Channels")),
        (workers, Text::name("Workers")),
        (database, Text::name("Database").or("DB")),
        (batch, Text::name("Batch")),
    ] {
        if !column.is_empty() {
            sketch.label(title.small(), Place::inside(column.in_row(heading)));
        }
    }

    let radius = if is_phone { PHONE_MARK_RADIUS } else { MARK_RADIUS } * em;
    let mut picture = Picture {
        sketch,
        flow,
        step: at as f32 / DATAFLOW_STEP as f32,
        radius,
        logs,
        workers,
        database,
    };
    picture.draw_channels();
    for partition in 0..PARTITIONS {
        picture.draw_partition(partition);
    }
    for worker in 0..flow.workers.len() {
        picture.draw_worker(worker);
    }
    picture.draw_database(batch);
    if !checkpoints.is_empty() {
        picture.draw_checkpoints(checkpoints);
    }
    picture.draw_note(world, note);
}

impl Picture<'_> {
    fn partition(&self, partition: usize) -> Area {
        self.logs.grid(1, PARTITIONS, self.sketch.space.medium).cell(partition)
    }

    fn video_row(&self, video: usize) -> Area {
        self.workers.grid(1, VIDEOS.len(), self.sketch.space.medium).cell(video)
    }

    fn worker(&self, worker: usize) -> Area {
        self.flow
            .videos_of(worker)
            .into_iter()
            .map(|video| self.video_row(video))
            .reduce(Area::union)
            .unwrap_or(self.workers)
    }

    /// Every channel, as `(partition, worker)`.
    fn channels(&self) -> impl DoubleEndedIterator<Item = (usize, usize)> + use<> {
        let workers = self.flow.workers.len();
        (0..PARTITIONS)
            .flat_map(move |partition| (0..workers).map(move |worker| (partition, worker)))
    }

    /// A channel's start and end.
    fn ends(&self, partition: usize, worker: usize) -> [Point; 2] {
        let from = self.partition(partition).row(worker, self.flow.workers.len()).right_middle();
        [from, self.worker(worker).row(partition, PARTITIONS).left_middle()]
    }

    fn draw_channels(&mut self) {
        for (partition, worker) in self.channels() {
            let [from, to] = self.ends(partition, worker);
            let route = Path::through([from.left(self.radius), from, to, to.right(self.radius)]);
            self.sketch.pipe(&route, PITCH * self.radius);
        }
        for (partition, worker) in self.channels() {
            self.draw_items(partition, worker);
        }
    }

    /// Items travel at the channel's speed until they meet the queue at its end.
    fn draw_items(&mut self, partition: usize, worker: usize) {
        let channel = &self.flow.workers[worker].channels[partition];
        let [from, to] = self.ends(partition, worker);
        // Distances and positions are shares of the channel's length.
        let pitch =
            (PITCH * self.radius / from.distance_to(to)).min(1.0 / (CHANNEL_CAPACITY + 2) as f32);
        // While the worker waits for the other barrier, this one is drawn at the queue's head.
        let is_blocked = channel.has_barrier && self.flow.saves == Saves::Aligned;
        let held_barrier = if is_blocked { Some((0, Item::Barrier)) } else { None };

        let mut position = 1.0 + pitch / 3.0;
        for (due, item) in held_barrier.iter().chain(&channel.items) {
            let travelled = 1.0 - (*due as f32 - self.step) / TRANSIT[partition] as f32;
            let behind_previous = position - pitch;
            position = travelled.max(pitch / 2.0).min(behind_previous).max(0.0);
            let at = from.along(to, position);
            match *item {
                Item::View(video) => self.draw_video(at, video.into()),
                Item::Barrier => {
                    // A bar across the channel: a quarter turn to either side.
                    let [left, right] = [-0.25, 0.25]
                        .map(|turn| at.on_circle(2.0 * self.radius, from.turn_to(to) + turn));
                    self.sketch.line(left, right, Style::line(Token::Ink, 2.0 * THICK));
                }
            }
        }
    }

    fn draw_video(&mut self, at: Point, video: usize) {
        draw_mark(self.sketch, at, self.radius, video, Style::filled(hue(video)));
    }

    /// Views that have been read are hollow, and those that are read twice have a ring.
    fn draw_partition(&mut self, partition: usize) {
        let area = self.partition(partition);
        let flow = self.flow;
        let em = self.sketch.em;
        let subject = nth(SubjectKind::Partition, partition);
        let position = flow.positions[partition];
        add_subject(self.sketch, area, subject);
        self.sketch.card(area, CARD_CORNER * em, Look::Plain);
        let name_line = self.sketch.lines(1).only_if(self.sketch.size != Size::Phone);
        let [title, views, footer] = area
            .inset(self.sketch.space.small)
            .rows(0.0, [name_line, Track::rest(), self.sketch.lines(1)]);
        if !title.is_empty() {
            self.sketch.label(Text::soft(&name(subject)), Place::inside(title));
        }

        self.sketch.label(Text::name(&format!("read {position}")).small(), Place::inside(footer));
        let cells = views.grid(LOG_COLUMNS, LOG_LENGTH as usize / LOG_COLUMNS, 0.0).cells();
        for ((index, video), cell) in (0..).zip(flow.appended(partition)).zip(cells) {
            let video = usize::from(*video);
            let radius = self.radius.min(cell.shorter_side() / PITCH);
            if flow.rewound[partition].contains(&index) {
                self.sketch.circle(cell.middle(), cell.shorter_side() / 2.0, hollow(Token::Ink));
            }
            let style = if index < position {
                Style::line(faded(hue(video)), THIN)
            } else {
                Style::filled(hue(video))
            };
            draw_mark(self.sketch, cell.middle(), radius, video, style);
        }
    }

    fn draw_worker(&mut self, worker: usize) {
        let area = self.worker(worker);
        let flow = self.flow;
        let em = self.sketch.em;
        add_subject(self.sketch, area, nth(SubjectKind::Worker, worker));
        add_handle(self.sketch, area, crash_button(flow, worker));
        self.sketch.card(
            area,
            CARD_CORNER * em,
            if flow.crashed.is_some() { Look::Down } else { Look::Plain },
        );
        if flow.crashed.is_some_and(|(crashed, _)| crashed == worker) {
            self.sketch.failure_badge(area.top_right(), BADGE_RADIUS * em);
        }

        for video in flow.videos_of(worker) {
            let row = self.video_row(video).padded(self.sketch.space.medium, 0.0);
            let (sign, words) = row.split_left(PITCH * self.radius);
            self.draw_video(sign.left_middle().right(self.radius), video);
            self.sketch.label(Text::new(VIDEOS[video]), Place::left_in(words));
            let count =
                if flow.crashed.is_some() { "–".into() } else { flow.counts[video].to_string() };
            self.sketch.label(Text::name(&count), Place::right_in(words));

            let bar = row.flattened_to(self.radius * 0.7).moved(0.0, em);
            if bar.bottom() < row.bottom() {
                let most = flow.batch().into_iter().fold(LOG_LENGTH, u32::max);
                self.sketch.meter(
                    bar,
                    (flow.counts[video] as f32 / most as f32).min(1.0),
                    hue(video),
                );
            }
        }
    }

    fn draw_database(&mut self, batch: Area) {
        let flow = self.flow;
        let area = self.database;
        add_subject(self.sketch, area, DATABASE);

        // The lid is flatter than in `Sketch::database`, which leaves room for the first row.
        let lid = area.top_part(area.h / 18.0);
        let body =
            Path::default().arc(lid, -0.25, 0.25).arc(area.bottom_part(lid.h), 0.25, 0.75).close();
        self.sketch.path(&body, Look::Plain.style());
        self.sketch.path(&Path::default().arc(lid, 0.25, 0.75), Style::line(Token::Soft, THIN));

        for (video, wanted) in flow.batch().into_iter().enumerate() {
            let row = self.video_row(video);
            let stored = flow.database[video];
            let from = row.right_middle();
            let to = area.in_row(row).left_middle();
            self.sketch.arrow(from, to, Style::line(hue(video), THIN));
            let write =
                Text::soft(if flow.sink == Sink::Overwrite { "set" } else { "+1" }).optional();
            if video == 0 {
                self.sketch.label(write, Place::above(from.along(to, 0.5)).within(to.x - from.x));
            }

            let is_wrong = stored > wanted || (flow.is_done && stored != wanted);
            let mut text =
                Text::name(&stored.to_string()).ink(if is_wrong { Token::Red } else { Token::Ink });
            if flow.uncommitted(video) > 0 {
                text = text.then(Text::soft(&format!("+{}", flow.uncommitted(video))));
            }
            self.sketch.label(text, Place::at(area.in_row(row).middle()));
            if !batch.is_empty() {
                let cell = batch.in_row(row).moved(self.sketch.space.small, 0.0);
                draw_batch_count(self.sketch, cell, wanted, flow.is_done.then_some(!is_wrong));
            }
        }
    }

    fn draw_checkpoints(&mut self, area: Area) {
        add_subject(self.sketch, area, CHECKPOINT);
        let has_saved = self.flow.saved.number > 0;
        let saved = has_saved.then_some((self.flow.saved, Look::Tinted(Token::Sky)));
        let saving = self.flow.saving.map(|checkpoint| (checkpoint, Look::Ghost(Token::Soft)));
        let rows = area.grid(1, 2, self.sketch.space.small);
        if saved.is_none() && saving.is_none() {
            self.sketch.card(rows.cell(0), CARD_CORNER * self.sketch.em, Look::Ghost(Token::Line));
            self.sketch.label(Text::soft("no checkpoint yet"), Place::inside(rows.cell(0)));
        }

        for ((checkpoint, look), row) in saved.into_iter().chain(saving).zip(rows.cells()) {
            self.draw_checkpoint(row, checkpoint, look);
        }

        // After a crash, the second row explains the rings in the log, if it is free.
        let is_second_row_free = saved.is_none() || saving.is_none();
        let [first, second] = &self.flow.rewound;
        let again = first.len() + second.len();
        if again > 0 && is_second_row_free {
            let back = format!("back to {} + {}", first.start, second.start);
            let words =
                Text::soft(&format!("{again} read again: after the crash, the job went {back}"))
                    .or(&format!("{again} read again after the crash"));
            self.sketch.legend(rows.cell(1), vec![Key::dot(words, hollow(Token::Ink))]);
        }
    }

    fn draw_checkpoint(
        &mut self,
        row: Area,
        Checkpoint { number, positions, counts, .. }: Checkpoint,
        look: Look,
    ) {
        self.sketch.card(row, CARD_CORNER * self.sketch.em, look);
        let tracks = [Track::share(1.1), Track::rest(), Track::share(1.4)];
        let [title, read, videos] = row.padded(self.sketch.space.medium, 0.0).columns(0.0, tracks);
        let state =
            Text::soft(if matches!(look, Look::Ghost(_)) { "being saved" } else { "complete" })
                .optional();
        self.sketch.label(
            Text::name(&format!("Checkpoint {number}")).small().then(state),
            Place::left_in(title),
        );
        self.sketch.label(
            Text::new(&format!("read {} + {}", positions[0], positions[1])).small(),
            Place::inside(read),
        );
        if self.flow.saves == Saves::Positions {
            return self.sketch.label(Text::soft("no counts"), Place::inside(videos));
        }

        for (video, count) in counts.into_iter().enumerate() {
            let (sign, words) =
                videos.column(video, VIDEOS.len()).split_left((PITCH + 1.0) * self.radius);
            self.draw_video(sign.middle(), video);
            self.sketch.label(
                Text::name(&count.map_or("?".into(), |count| count.to_string())).small(),
                Place::left_in(words),
            );
        }
    }

    /// Points at a barrier that has arrived or at a long queue, or else repeats the latest event.
    fn draw_note(&mut self, world: &World, band: Area) {
        let flow = self.flow;
        let Some(event) = world.events.last() else { return };
        let channel =
            |(partition, worker): &(usize, usize)| &flow.workers[*worker].channels[*partition];
        let queue_length = |id: &(usize, usize)| {
            channel(id).items.iter().filter(|(due, _)| *due <= flow.step).count()
        };
        let above_end = |(partition, worker)| {
            let [from, to] = self.ends(partition, worker);
            Some(to.towards(from, 2.0 * self.radius).up(2.0 * self.radius))
        };
        let with_barrier =
            self.channels().rev().filter(|id| channel(id).has_barrier).max_by_key(queue_length);
        let jammed =
            self.channels().find(|id| queue_length(id) > 2 && flow.saves == Saves::Nothing);

        let (head, text, target) = if let Some(id) = with_barrier {
            let (head, text) = if flow.saves == Saves::Aligned {
                ("One barrier is here", "The views behind it wait until the other one has come.")
            } else {
                ("One barrier has passed", "The worker goes on counting the views behind it.")
            };
            (head, text, above_end(id))
        } else if let Some(id) = jammed {
            ("Views pile up", "This worker gets more than it can count.", above_end(id))
        } else {
            let crashed = flow.crashed.map(|(worker, _)| self.worker(worker).top_left());
            (event.head.as_str(), event.text.as_str(), crashed)
        };
        draw_note(self.sketch, band, head, text, target);
    }
}
