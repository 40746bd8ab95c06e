//! The reader's actions and their buttons.

use crate::model::transcoding::schedule;
use crate::settings::{Action, Show};
use crate::subjects::worker;
use crate::world::playback::Playback;
use crate::world::{RIDE_SECONDS, WEAK_KBPS, World};
use explainer::words::{no_such, within};
use explainer::{ActionButton, Actions, Tone};
use sim::{Micros, SECOND};

const MOST_KBPS: u32 = 100_000;
/// How much of the line a button draws, and a drag at least.
pub const STRETCH_SECONDS: u32 = 20;
/// Later than this, the rest of the film may be loaded already, so a button draws in the middle of
/// the ride.
const LATEST_STRETCH: u32 = 90;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let head = match *action {
            Action::Draw(from, to, first_kbps, last_kbps) => {
                self.draw_line(from, to, first_kbps, last_kbps)?
            }
            Action::Slow(number) => self.toggle_speed(number)?,
        };
        self.now = at.min(self.end());
        self.report(
            at,
            Tone::Warn,
            &head,
            &format!("The run so far is computed anew. {}", self.summary()),
        );
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        match self.settings.show {
            Show::Film | Show::Live => {
                let second = (self.now / SECOND) as u32;
                let from = if second <= LATEST_STRETCH { second } else { RIDE_SECONDS / 2 };
                let mut buttons = Vec::new();
                for (label, kbps, key) in [
                    ("No signal for 20 s", 0, 'n'),
                    ("Weak signal for 20 s", WEAK_KBPS, 'w'),
                    ("Good signal for 20 s", self.settings.bandwidth_mbps * 1_000, 'g'),
                ] {
                    let mut stretch =
                        self.line.iter().skip(from as usize).take(STRETCH_SECONDS as usize);
                    if stretch.any(|old| *old != kbps) {
                        buttons.push(ActionButton::new(
                            label,
                            Action::Draw(from, from + STRETCH_SECONDS, kbps, kbps),
                            key,
                        ));
                    }
                }
                buttons
            }
            Show::Upload => {
                let button = |index: usize| {
                    let button = ActionButton::new(
                        &self.speed_label(index),
                        Action::Slow(index as u32 + 1),
                        'w',
                    );
                    if index == 0 {
                        button
                    } else {
                        ActionButton { key: None, ..button.about(worker(index)) }
                    }
                };
                (0..self.is_slow.len()).map(button).collect()
            }
            Show::Catalogue => Vec::new(),
        }
    }
}

impl World {
    pub fn speed_label(&self, worker: usize) -> String {
        let verb = if self.is_slow.get(worker) == Some(&true) { "Speed up" } else { "Slow down" };
        format!("{verb} worker {}", worker + 1)
    }

    /// Computes the ride so far anew, with the present line and settings.
    pub fn replay(&mut self) {
        let now = self.playback.now;
        self.playback = Playback::new(&self.settings, &self.playback.ladder);
        while self.playback.now < now {
            self.playback.tick(&self.line);
        }
    }

    /// Sets the bandwidth between two seconds to a straight line, and returns a caption's headline.
    pub fn draw_line(
        &mut self,
        from: u32,
        to: u32,
        first_kbps: u32,
        last_kbps: u32,
    ) -> Result<String, String> {
        if !self.settings.has_player() {
            return Err("this picture has no bandwidth line; choose the video or the live \
                        broadcast"
                .into());
        }
        within(from, 0..=RIDE_SECONDS - 1, "the first second")?;
        within(to, from + 1..=RIDE_SECONDS, "the last second")?;
        within(first_kbps.max(last_kbps), 0..=MOST_KBPS, "the bandwidth in kbit/s")?;
        let steps = (to - from - 1).max(1);
        for (step, kbps) in (0..).zip(&mut self.line[from as usize..to as usize]) {
            *kbps = (first_kbps * (steps - step) + last_kbps * step) / steps;
        }
        self.replay();
        Ok(format!("The bandwidth changes from second {from} to {to}"))
    }

    fn toggle_speed(&mut self, number: u32) -> Result<String, String> {
        if self.settings.show != Show::Upload {
            return Err("this picture has no workers; choose the transcoding of an upload".into());
        }
        let is_slow =
            (number as usize).checked_sub(1).and_then(|index| self.is_slow.get_mut(index));
        let is_slow = is_slow.ok_or_else(|| no_such("worker", number, self.settings.workers))?;
        *is_slow = !*is_slow;
        let head = format!(
            "Worker {number} {}",
            if *is_slow { "has a third of its speed" } else { "is quick again" }
        );
        self.jobs = schedule(self.settings.pieces, &self.is_slow);
        Ok(head)
    }
}
