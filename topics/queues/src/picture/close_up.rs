//! The layout of a close-up: one straight pipe, the workers below it, and under each the money that
//! it has charged.

use super::layout::{Arrangement, Layout, PRODUCER_WIDTH, Panel, Planner, QueueLayout};
use crate::settings::Overflow;
use sketch::{Area, Em, Point, Size, Sketch, Track};

/// The room for the wire from the pipe's head to the workers.
const HEAD_ROOM: Em = Em(1.8);
const WIDEST_BORE: Em = Em(10.5);
const TRAY_ASPECT: f32 = 1.5;
/// The width of a close-up with few messages, as a multiple of its height.
const WIDEST_STAGE: f32 = 1.45;
const NARROW_BORE: Em = Em(6.0);

impl Planner<'_> {
    pub fn close_up(&self) -> Layout {
        let Sketch { em, space, size, .. } = *self.sketch;
        let Planner { shows_acks, moment, .. } = *self;
        let stage = self.sketch.stage().inset(space.small);
        let has_few = shows_acks || self.has_tray();
        let stage = if has_few && size != Size::Phone {
            stage.narrowed_to(WIDEST_STAGE * stage.h)
        } else {
            stage
        };
        let panel = self
            .wanted
            .first()
            .copied()
            .filter(|panel| *panel == Panel::Ledger || size != Size::Phone);
        // The note stands on the side of its subject: the waiting messages, or what becomes of
        // them.
        let is_note_above = !has_few;
        let note = self.note_row(stage.w);
        let [above, body, below] = stage
            .rows(em, [note.only_if(is_note_above), Track::rest(), note.only_if(!is_note_above)]);
        let name = self.sketch.lines(1);
        let [over, pipe, under, workers, strip] = body.rows(
            space.small,
            [
                name.only_if(!is_note_above),
                Track::rest().at_most(if has_few { NARROW_BORE } else { WIDEST_BORE } * em),
                name.only_if(is_note_above),
                Track::share(if shows_acks { 2.1 } else { 1.3 }),
                Track::rest().only_if(panel.is_some()),
            ],
        );
        let turns_away =
            moment.settings.has_limit() && moment.settings.overflow != Overflow::DropHead;
        let [run, doorstep, producer] = pipe.split_left(HEAD_ROOM * em).1.columns(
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
        let seats = match shows_acks {
            true => {
                self.seats_in_columns(0, run.in_row(workers), run.middle().y, run.h - space.medium)
            }
            false => self.seats_in_columns(0, workers, workers.y, run.h),
        };
        let mut route = vec![run.right_middle(), run.right_middle()];
        if !shows_acks {
            let end = seats.last().map_or(Point::default(), |seat| seat.outlet);
            route = vec![run.right_middle(), pipe.left_middle(), workers.top_left(), end];
        }
        let queue = QueueLayout {
            index: 0,
            arrangement: Arrangement::Columns,
            shows_acks,
            heading: Area::split_left(if is_note_above { under } else { over }, HEAD_ROOM * em).1,
            run,
            route,
            seats,
            tray: self.has_tray().then(|| tray.bottom_part(tray.w / TRAY_ASPECT)),
        };
        let panels: Vec<_> = panel.map(|panel| (panel, strip)).into_iter().collect();
        Layout {
            queues: vec![queue],
            producer,
            doorstep,
            note: if is_note_above { above } else { below },
            panels,
        }
    }
}
