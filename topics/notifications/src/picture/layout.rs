//! Divides the picture into areas. Whatever has no room, or is not wanted, gets an empty area.
//!
//! A note is at the top, the phone of user A on the right, and optional charts at the bottom. The
//! rest has one row for each channel (a *lane*), with its queue, workers and provider from left to
//! right. Below these are the *trays*, which hold messages that were set aside.

use super::Extra;
use super::trays::{checks_opt_outs, expects_failures, has_dead_tokens};
use crate::model::Channel;
use crate::settings::Wait;
use crate::world::{Lane, World};
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Point, Size, Sketch, Track};

/// From this height on, a lane has room for the trays and the frequency cap.
const FULL_LANE: Em = Em(11.0);
const MIN_STRIP_HEIGHT: Em = Em(5.6);
const MIN_CAP_HEIGHT: Em = Em(2.1);
const MAX_PRIORITY_LANE_HEIGHT: Em = Em(3.0);
const MIN_PROVIDER_WIDTH: Em = Em(5.3);
const MIN_PHONE_WIDTH: Em = Em(8.0);
const PHONE_ASPECT: f32 = 0.48;
/// The height that the provider keeps, before the other users' phones below it get any room.
const PROVIDER_OVER_CROWD: Em = Em(10.0);
const MIN_CROWD_HEIGHT: Em = Em(6.0);

/// Which variant of the picture is drawn. The steps of a lesson can ask for a simpler one.
#[derive(Clone, Copy, PartialEq)]
pub enum Focus {
    All,
    /// The queue leads straight into the provider.
    Line,
    /// The tries of one login code take the queue's place.
    Tries,
    /// The waits between retries take the place of all but the trays.
    Backoff,
}

pub struct Layout {
    pub focus: Focus,
    pub note: Area,
    pub lanes: Vec<Places>,
    pub phone: Area,
    pub backlog: Area,
    pub funnel: Area,
}

/// The places of one lane.
pub struct Places {
    /// The frequency cap.
    pub cap: Area,
    /// The strip above the queue, in which a login code with priority overtakes it.
    pub priority: Area,
    /// The row for the pacer's name.
    pub pacer: Area,
    pub queue: Area,
    /// The row of names under the queue and the workers.
    pub foot: Area,
    /// Where the queue ends, and the wires to the workers branch off.
    pub fork: Point,
    pub workers: Area,
    pub provider: Area,
    /// The phones of all other users.
    pub crowd: Area,
    pub trays: Area,
    /// Whether the trays for failed calls are among them.
    pub has_retry_trays: bool,
}

/// Where one worker and its wire to the provider are drawn.
pub struct WorkerPlace {
    pub centre: Point,
    pub radius: f32,
    /// Whether the next wire is too near for an envelope.
    pub is_crowded: bool,
    /// The start of the stretch on which a call travels to the provider.
    pub from: Point,
    pub to: Point,
}

impl Layout {
    /// `wants` says whether the optional part with a key is asked for.
    pub fn of(sketch: &Sketch, world: &World, wants: &dyn Fn(Extra) -> bool) -> Layout {
        let Sketch { em, space, .. } = *sketch;
        let has_backoff = world.settings.wait == Wait::Exponential && !world.outages.is_empty();
        let focus = if wants(Extra::Line) {
            Focus::Line
        } else if wants(Extra::Tries) {
            Focus::Tries
        } else if wants(Extra::Backoff) && has_backoff {
            Focus::Backoff
        } else {
            Focus::All
        };

        let has_campaign = world.settings.has_campaign();
        let strip = |part| {
            Track::share(0.36)
                .at_least(MIN_STRIP_HEIGHT * em)
                .optional()
                .only_if(has_campaign && wants(part))
        };
        let tracks =
            [Track::rest().at_least(FULL_LANE * em), strip(Extra::Backlog), strip(Extra::Funnel)];
        let [main, backlog, funnel] = sketch.stage().rows(space.medium, tracks);

        // A small screen has room for the charts or for the phone of user A, but not for both.
        let has_chart = !backlog.is_empty() || !funnel.is_empty();
        let is_tight = sketch.size == Size::Phone && has_chart;
        let has_phone = !wants(Extra::NoPhone) && !is_tight;
        let width = (PHONE_ASPECT * main.h).min(main.w / 3.0).max(MIN_PHONE_WIDTH * em);
        let [left, phone] =
            main.columns(space.huge, [Track::rest(), Track::fixed(width).only_if(has_phone)]);

        let lines = if has_phone { 2 } else { 1 };
        let [note, lanes] = left.rows(space.large, [sketch.note_row(lines), Track::rest()]);
        let rows = lanes.grid(1, world.lanes().count(), space.small);
        let mut layout = Layout { focus, note, lanes: Vec::new(), phone, backlog, funnel };
        for (lane, row) in world.lanes().zip(rows.cells()) {
            let has_retry_trays = matches!(focus, Focus::All | Focus::Backoff)
                && (wants(Extra::Trays) || expects_failures(world, lane));
            layout.lanes.push(Places::of(sketch, world, lane, row, &layout, has_retry_trays));
        }
        layout
    }
}

impl Places {
    fn of(
        sketch: &Sketch,
        world: &World,
        lane: &Lane,
        area: Area,
        layout: &Layout,
        has_retry_trays: bool,
    ) -> Places {
        let Sketch { em, space, .. } = *sketch;
        let settings = &world.settings;
        let is_full = area.h >= FULL_LANE * em;
        let has_trays = is_full
            && (has_retry_trays || has_dead_tokens(world, lane) || checks_opt_outs(world, lane));
        let [body, trays] =
            area.rows(space.large, [Track::rest(), Track::share(0.36).only_if(has_trays)]);

        // From left to right: the queue, the workers with their calls, and the provider. The SMS
        // provider is wide, because its own queue is drawn inside it.
        let holds_queue = is_full && lane.channel == Channel::Sms;
        let side = Track::share(if holds_queue {
            1.3
        } else if layout.phone.is_empty() {
            0.5
        } else {
            0.27
        });
        let calls = Track::share(0.8).only_if(layout.focus == Focus::All);
        let [queues, calls, side] =
            body.columns(0.0, [Track::rest(), calls, side.at_least(MIN_PROVIDER_WIDTH * em)]);

        let has_crowd = !layout.phone.is_empty() && !holds_queue && settings.has_campaign();
        let crowd =
            Track::share(0.85).at_least(MIN_CROWD_HEIGHT * em).optional().only_if(has_crowd);
        let [provider, crowd] = side.rows(
            space.huge,
            [Track::rest().at_least((PROVIDER_OVER_CROWD * em).min(side.h)), crowd],
        );

        let [priority, pacer, queue, cap, foot] = queues
            .split_top(space.large)
            .1
            .rows(space.tiny, Places::queue_rows(sketch, world, lane, layout, is_full));

        let foot = Area { w: side.x - foot.x - space.small, ..foot };
        let calls = Area {
            x: queues.right(),
            h: provider.h.min(foot.y - side.y),
            ..calls.in_row(provider)
        };
        let (_, right_of_fork) = calls.split_left(calls.w / 10.0);
        let workers = right_of_fork.left_part(calls.w / 3.0);
        let fork = calls.left_middle();
        Places {
            cap,
            priority,
            pacer,
            queue,
            foot,
            fork,
            workers,
            provider,
            crowd,
            trays,
            has_retry_trays,
        }
    }

    /// The rows of the queue's column, from the top: the priority strip, the pacer's name, the
    /// queue, the frequency cap, and a caption.
    fn queue_rows(
        sketch: &Sketch,
        world: &World,
        lane: &Lane,
        layout: &Layout,
        is_full: bool,
    ) -> [Track; 5] {
        let em = sketch.em;
        let settings = &world.settings;
        let has_priority =
            settings.has_priority && settings.codes == lane.channel && !layout.phone.is_empty();
        let has_cap = is_full && lane.channel == Channel::Push && world.cap.is_some();

        let priority = Track::share(0.16).at_least(em).at_most(MAX_PRIORITY_LANE_HEIGHT * em);
        let cap =
            Track::share(if settings.push > 0 { 0.7 } else { 1.6 }).at_least(MIN_CAP_HEIGHT * em);
        [
            priority.only_if(has_priority),
            sketch.lines(1).only_if(is_full && lane.pacer.is_some()),
            Track::rest(),
            cap.only_if(has_cap),
            sketch.lines(1),
        ]
    }

    /// The place of one of `count` workers, in a grid that makes them as large as the room allows.
    pub fn worker(&self, index: usize, count: usize, em: f32) -> WorkerPlace {
        /// Workers of this size stay in fewer columns, even if more would make them larger.
        const LARGE_ENOUGH: Em = Em(2.2);
        const MAX_RADIUS: Em = Em(2.6);
        const RADIUS_SHARE: f32 = 0.46;
        const MOST_COLUMNS: usize = 6;

        let grid = |columns: usize| self.workers.grid(columns, count.div_ceil(columns), 0.0);
        let size = |columns: usize| grid(columns).cell(0).shorter_side();
        let mut columns = 1;
        for candidate in 2..=MOST_COLUMNS {
            if size(candidate) > size(columns) && size(columns) < LARGE_ENOUGH * em {
                columns = candidate;
            }
        }

        // The workers of one row share its height, so that each has a wire of its own.
        let cell = grid(columns).cell(index);
        let track = cell.row(index % columns, columns);
        let from = self.workers.in_row(track).right_middle();

        // A wire ends clear of the provider's round corners.
        let side = self.provider.padded(0.0, (self.provider.h / 6.0).min(em));
        WorkerPlace {
            is_crowded: track.h < LINE_HEIGHT * em,
            centre: cell.middle(),
            radius: (RADIUS_SHARE * size(columns)).min(MAX_RADIUS * em),
            from,
            to: Area::from(from).moved_into(side).middle(),
        }
    }
}
