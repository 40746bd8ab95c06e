//! Where everything stands. A part that has no room, or is not wanted, has an empty area.

use super::Extra;
use super::trays::{checks_opt_outs, has_dead_tokens, has_trouble};
use crate::model::Channel;
use crate::settings::Wait;
use crate::world::{Lane, World};
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Point, Size, Sketch, Track};

/// A lane of this height has trays and a cap.
const FULL_LANE: Em = Em(11.0);
const LOWEST_STRIP: Em = Em(5.6);
const LOWEST_CAP: Em = Em(2.1);
const HIGHEST_PRIORITY_LANE: Em = Em(3.0);
const NARROWEST_PROVIDER: Em = Em(5.3);
const NARROWEST_PHONE: Em = Em(8.0);
const PHONE_ASPECT: f32 = 0.48;
/// What the provider keeps for itself, before the crowd under it gets room.
const PROVIDER_OVER_CROWD: Em = Em(10.0);
const LOWEST_CROWD: Em = Em(6.0);

/// What a step is about.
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
    pub priority: Area,
    /// The row for the pacer's name.
    pub pacer: Area,
    pub queue: Area,
    /// The row of names under the queue and the workers.
    pub foot: Area,
    /// Where the queue ends, and the ways to the workers part.
    pub fork: Point,
    pub workers: Area,
    pub provider: Area,
    /// The phones of all other users.
    pub crowd: Area,
    pub trays: Area,
    /// Whether the trays for failed calls are among them.
    pub has_retry_trays: bool,
}

pub struct Seat {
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
        let focus = match (wants(Extra::Line), wants(Extra::Tries)) {
            (true, _) => Focus::Line,
            (_, true) => Focus::Tries,
            _ if wants(Extra::Backoff)
                && world.settings.wait == Wait::Exponential
                && !world.outages.is_empty() =>
            {
                Focus::Backoff
            }
            _ => Focus::All,
        };

        let has_campaign = world.settings.has_campaign();
        let strip = |part| {
            Track::share(0.36)
                .at_least(LOWEST_STRIP * em)
                .optional()
                .only_if(has_campaign && wants(part))
        };
        let tracks =
            [Track::rest().at_least(FULL_LANE * em), strip(Extra::Backlog), strip(Extra::Funnel)];
        let [main, backlog, funnel] = sketch.stage().rows(space.medium, tracks);
        let is_tight = sketch.size == Size::Phone && !(backlog.is_empty() && funnel.is_empty());
        let has_phone = !wants(Extra::NoPhone) && !is_tight;
        let width = (PHONE_ASPECT * main.h).min(main.w / 3.0).max(NARROWEST_PHONE * em);
        let [left, phone] =
            main.columns(space.huge, [Track::rest(), Track::fixed(width).only_if(has_phone)]);
        let lines = if has_phone { 2 } else { 1 };
        let [note, lanes] = left.rows(space.large, [sketch.note_row(lines), Track::rest()]);
        let rows = lanes.grid(1, world.lanes().count(), space.small);
        let mut layout = Layout { focus, note, lanes: Vec::new(), phone, backlog, funnel };
        for (lane, row) in world.lanes().zip(rows.cells()) {
            let has_retry_trays = matches!(focus, Focus::All | Focus::Backoff)
                && (wants(Extra::Trays) || has_trouble(world, lane));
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
            body.columns(0.0, [Track::rest(), calls, side.at_least(NARROWEST_PROVIDER * em)]);
        let has_crowd = !layout.phone.is_empty() && !holds_queue && settings.has_campaign();
        let crowd = Track::share(0.85).at_least(LOWEST_CROWD * em).optional().only_if(has_crowd);
        let [provider, crowd] = side.rows(
            space.huge,
            [Track::rest().at_least((PROVIDER_OVER_CROWD * em).min(side.h)), crowd],
        );

        let has_priority =
            settings.has_priority && settings.codes == lane.channel && !layout.phone.is_empty();
        let has_cap = is_full && lane.channel == Channel::Push && world.cap.is_some();
        let tracks = [
            Track::share(0.16)
                .at_least(em)
                .at_most(HIGHEST_PRIORITY_LANE * em)
                .only_if(has_priority),
            sketch.lines(1).only_if(is_full && lane.pacer.is_some()),
            Track::rest(),
            Track::share(if settings.push > 0 { 0.7 } else { 1.6 })
                .at_least(LOWEST_CAP * em)
                .only_if(has_cap),
            sketch.lines(1),
        ];

        let [priority, pacer, queue, cap, foot] =
            queues.split_top(space.large).1.rows(space.tiny, tracks);
        let foot = Area { w: side.x - foot.x - space.small, ..foot };
        let calls = Area {
            x: queues.right(),
            h: provider.h.min(foot.y - side.y),
            ..calls.in_row(provider)
        };
        let workers = calls.split_left(calls.w / 10.0).1.left_part(calls.w / 3.0);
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

    /// The seat of one of several workers, which are as large as the room allows.
    pub fn worker(&self, index: usize, count: usize, em: f32) -> Seat {
        /// Workers of this size stay in fewer columns, even if more would make them larger.
        const LARGE_ENOUGH: Em = Em(2.2);
        const LARGEST_RADIUS: Em = Em(2.6);
        const RADIUS_SHARE: f32 = 0.46;
        const MOST_COLUMNS: usize = 6;
        let grid = |columns: usize| self.workers.grid(columns, count.div_ceil(columns), 0.0);
        let size = |columns: usize| grid(columns).cell(0).shorter_side();
        let is_better =
            |columns, best| size(columns) > size(best) && size(best) < LARGE_ENOUGH * em;
        let columns = (2..=MOST_COLUMNS)
            .fold(1, |best, columns| if is_better(columns, best) { columns } else { best });
        let cell = grid(columns).cell(index);
        let track = cell.row(index % columns, columns);
        let from = self.workers.in_row(track).right_middle();

        // A wire ends clear of the provider's round corners.
        let side = self.provider.padded(0.0, (self.provider.h / 6.0).min(em));
        Seat {
            is_crowded: track.h < LINE_HEIGHT * em,
            centre: cell.middle(),
            radius: (RADIUS_SHARE * size(columns)).min(LARGEST_RADIUS * em),
            from,
            to: Area::from(from).moved_into(side).middle(),
        }
    }
}
