//! A *resize*: servers join or leave one at a time, until the cluster has a given size. Each step
//! is an ordinary change. Only its handover is shorter, so that many steps can be watched.

use crate::servers::NO_SERVER;
use crate::world::{Pending, World};
use explainer::Tone;
use explainer::words::{count, number, within};
use sim::{MS, Micros, SECOND};

/// The most servers that one resize adds or removes. Each step places all keys anew.
pub const MOST_STEPS: usize = 100;
const LARGEST_SIZE: u32 = 1_000;
/// How long all steps take together, as far as the limits for one step allow.
const RESIZE_TIME: Micros = 4_800 * MS;
const SHORTEST_STEP: Micros = 100 * MS;
const LONGEST_STEP: Micros = 2 * SECOND;

#[derive(Clone, Copy, Debug, Hash)]
enum Direction {
    Grow,
    Shrink,
}

/// One join or leave of a resize.
#[derive(Clone, Copy, Debug, Hash)]
pub struct ResizeStep {
    direction: Direction,
    handover_time: Micros,
}

impl World {
    /// Takes the first step, and schedules the others in place of the steps of an earlier resize.
    pub(super) fn resize(&mut self, at: Micros, size: u32) -> Result<(), String> {
        let size = within(size, 1..=LARGEST_SIZE, "the number of servers")? as usize;
        let present = self.live.len();
        let steps = size.abs_diff(present);
        if steps > MOST_STEPS {
            return Err(format!(
                "one resize adds or removes at most {MOST_STEPS} servers, but from {} to {} are \
                 {}; resize several times",
                number(present),
                number(size),
                number(steps)
            ));
        }
        if size > present {
            self.check_room_for(steps)?;
        }

        self.queue.retain(|_, pending| !matches!(pending, Pending::Resize(_)));
        if steps == 0 {
            let head = format!("The cluster already has {}.", count(size, "server"));
            self.log_event(at, head, "No server joins or leaves.".into(), Tone::Plain, None);
            return Ok(());
        }

        let step_time = (RESIZE_TIME / steps as u64).clamp(SHORTEST_STEP, LONGEST_STEP);
        let step = ResizeStep {
            direction: if size > present { Direction::Grow } else { Direction::Shrink },
            // A handover has to end before the next step, which would otherwise interrupt it.
            handover_time: step_time * 9 / 10,
        };
        for nth in 1..steps as u64 {
            self.queue.schedule(at + nth * step_time, Pending::Resize(step));
        }
        self.take_resize_step(at, step);
        Ok(())
    }

    pub(super) fn take_resize_step(&mut self, at: Micros, step: ResizeStep) {
        let outcome = match step.direction {
            Direction::Grow => self.join_new_servers(at, 1),
            Direction::Shrink => self.leave(at, self.next_to_leave()),
        };
        match outcome {
            Ok(()) if self.is_handing_over => self.end_handover_at(at + step.handover_time),
            Ok(()) => {}
            // Servers have failed or joined since the resize began.
            Err(reason) => {
                self.queue.retain(|_, pending| !matches!(pending, Pending::Resize(_)));
                let text = format!("It cannot go on: {reason}.");
                self.log_event(at, "The resize stops.".into(), text, Tone::Warn, None);
            }
        }
    }

    /// The last server of the largest rack. Racks then stay even, and jump hash can only remove the
    /// last of its list without moving other keys.
    fn next_to_leave(&self) -> u16 {
        let mut rack_sizes = vec![0; usize::from(self.setup.rack_count)];
        for (_, server) in self.up() {
            rack_sizes[usize::from(server.rack)] += 1;
        }
        // Of equal ones, `max_by_key` takes the last.
        let size_of_rack = |id: &u16| rack_sizes[usize::from(self.rack_of(*id))];
        self.live.iter().copied().max_by_key(size_of_rack).unwrap_or(NO_SERVER)
    }

    /// When the last handover of a resize ends, if it has steps left.
    pub(super) fn resize_ends_at(&self) -> Option<Micros> {
        let ends = self.queue.iter().filter_map(|(at, pending)| match pending {
            Pending::Resize(step) => Some(at + step.handover_time),
            _ => None,
        });
        ends.max()
    }
}
