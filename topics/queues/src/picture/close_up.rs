//! The layout of the *close-up*, a simpler picture for the first lessons. From top to bottom it has
//! one straight pipe (the queue), the workers, and under each worker the money that it has charged.
//! `layout` explains the terms.

use super::layout::{Arrangement, Layout, PRODUCER_WIDTH, Panel, Planner, QueueLayout};
use crate::settings::Overflow;
use sketch::{Em, Point, Size, Sketch, Track};

/// The room for the wire from the pipe's head to the workers.
const HEAD_ROOM: Em = Em(1.8);
const MAX_BORE: Em = Em(10.5);
const TRAY_ASPECT: f32 = 1.5;
/// The width of a close-up with few messages, as a multiple of its height.
const MAX_STAGE_ASPECT: f32 = 1.45;
const NARROW_BORE: Em = Em(6.0);

impl Planner<'_> {
    pub fn close_up(&self) -> Layout {
        let Sketch { em, space, size, .. } = *self.sketch;
        let Planner { shows_acks, moment, .. } = *self;
        let stage = self.sketch.stage().inset(space.small);
        // A close-up on acks or dead letters follows a few single messages, not a backlog.
        let follows_single_messages = shows_acks || self.has_tray();
        let stage = if follows_single_messages && size != Size::Phone {
            stage.narrowed_to(MAX_STAGE_ASPECT * stage.h)
        } else {
            stage
        };
        let panel = self
            .wanted
            .first()
            .copied()
            .filter(|panel| *panel == Panel::Ledger || size != Size::Phone);

        // The note is on the side of its subject: above for the waiting messages, and below for
        // what becomes of them.
        let is_note_above = !follows_single_messages;
        let note = self.note_row(stage.w);
        let [above, body, below] = stage
            .rows(em, [note.only_if(is_note_above), Track::rest(), note.only_if(!is_note_above)]);
        let name = self.sketch.lines(1);
        let bore = if follows_single_messages { NARROW_BORE } else { MAX_BORE };
        let [over, pipe, under, workers, strip] = body.rows(
            space.small,
            [
                name.only_if(!is_note_above),
                Track::rest().at_most(bore * em),
                name.only_if(is_note_above),
                Track::share(if shows_acks { 2.1 } else { 1.3 }),
                Track::rest().only_if(panel.is_some()),
            ],
        );

        let turns_away =
            moment.settings.has_limit() && moment.settings.overflow != Overflow::DropHead;
        let [run, turned_away_area, producer] = pipe.split_left(HEAD_ROOM * em).1.columns(
            em + space.small,
            [
                Track::share(2.4),
                Track::rest().only_if(turns_away),
                Track::fixed(if shows_acks { 0.0 } else { PRODUCER_WIDTH * em }),
            ],
        );
        let workers = workers.split_top(if shows_acks { 0.0 } else { space.medium }).1;
        let [workers, tray] =
            workers.columns(0.0, [Track::share(1.4), Track::rest().only_if(self.has_tray())]);

        // With acks, each worker takes its messages from the pipe right above it. Without, a wire
        // leads from the pipe's head to the workers.
        let (worker_places, route) = if shows_acks {
            let worker_places = self.workers_in_columns(
                0,
                run.in_row(workers),
                run.middle().y,
                run.h - space.medium,
            );
            (worker_places, vec![run.right_middle(), run.right_middle()])
        } else {
            let worker_places = self.workers_in_columns(0, workers, workers.y, run.h);
            let end = worker_places.last().map_or(Point::default(), |places| places.outlet);
            (worker_places, vec![run.right_middle(), pipe.left_middle(), workers.top_left(), end])
        };

        let heading_row = if is_note_above { under } else { over };
        let (_, heading) = heading_row.split_left(HEAD_ROOM * em);
        let queue = QueueLayout {
            index: 0,
            arrangement: Arrangement::Columns,
            shows_acks,
            heading,
            run,
            route,
            worker_places,
            tray: self.has_tray().then(|| tray.bottom_part(tray.w / TRAY_ASPECT)),
        };
        let panels: Vec<_> = panel.map(|panel| (panel, strip)).into_iter().collect();
        Layout {
            queues: vec![queue],
            producer,
            turned_away_area,
            note: if is_note_above { above } else { below },
            panels,
        }
    }
}
