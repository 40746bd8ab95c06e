//! A panel for each design: the connections above, and below them the threads or the loop that read
//! their messages.

mod charts;
mod mechanism;

use super::{Extra, draw_panel, note_and_stage, write_note};
use crate::model::Ms;
use crate::model::server::{Handled, Message, Schedule};
use crate::stage::server::{Kind, Server, letter};
use explainer::View;
use explainer::words::count;
use sketch::{Em, Sketch, Track};

const ONE_LINE_NOTE_WIDTH: Em = Em(36.0);
/// The width of the mechanism, as a multiple of the charts beside it.
const MECHANISM_TO_CHARTS: f32 = 2.5;

/// A message whose handler has begun and not yet answered.
#[derive(Clone, Copy)]
struct Job<'a> {
    message: &'a Message,
    handled: &'a Handled,
    /// Whether the handler has finished computing, and waits for its slow call.
    is_in_call: bool,
}

/// One server design, threads or an event loop, at the moment that is drawn.
struct Design<'a> {
    server: &'a Server,
    kind: Kind,
    schedule: &'a Schedule,
    now: Ms,
}

pub fn draw(sketch: &mut Sketch, view: &View, server: &Server, now: Ms) {
    let has_memory = view.parts.has(Extra::Memory);
    let has_waits = view.parts.has(Extra::Waits);
    let space = sketch.space;
    let [note, stage] = note_and_stage(sketch, ONE_LINE_NOTE_WIDTH);
    let panels = stage.grid(1, server.designs.len(), space.small);
    let mut words = String::new();
    for (area, (kind, schedule)) in panels.cells().zip(&server.designs) {
        let tracks =
            [Track::share(MECHANISM_TO_CHARTS), Track::rest().only_if(has_memory || has_waits)];
        let [mechanism, charts] =
            area.padded(space.medium, space.small).columns(space.medium, tracks);
        let chart_rows = [Track::rest().only_if(has_memory), Track::rest().only_if(has_waits)];
        let [memory, waits] = charts.rows(space.small, chart_rows);

        let design = Design { server, kind: *kind, schedule, now };
        draw_panel(sketch, area);
        sketch.hit_area(area, kind.subject(), kind.name());
        design.draw_mechanism(sketch, mechanism);
        if has_memory {
            design.draw_memory(sketch, memory);
        }
        if has_waits {
            design.draw_waits(sketch, waits);
        }
        words = if has_memory && !has_waits { design.memory_note() } else { design.note() };
    }
    write_note(sketch, note, &words);
}

impl Design<'_> {
    fn arrived(&self) -> impl Iterator<Item = (&Message, &Handled)> {
        self.server.arrived(self.schedule, self.now)
    }

    fn jobs(&self) -> impl Iterator<Item = Job<'_>> {
        let begun = self
            .arrived()
            .filter(|(_, handled)| (handled.began..handled.answered).contains(&self.now));
        begun.map(|(message, handled)| Job {
            message,
            handled,
            is_in_call: self.now >= handled.began + message.work,
        })
    }

    fn awaits(&self) -> bool {
        self.kind == Kind::Loop && self.server.settings.awaits
    }

    fn memory_note(&self) -> String {
        let connections = self.server.settings.connections as usize;
        let threads = if self.kind == Kind::Threads { connections } else { 1 };
        format!(
            "{}: {} for {}.",
            self.kind.name(),
            count(threads, "stack"),
            count(connections, "socket")
        )
    }

    fn note(&self) -> String {
        let slow = self.jobs().find(|job| job.is_in_call).map(|job| letter(job.message.connection));
        match (self.kind, slow) {
            (Kind::Threads, Some(slow)) => {
                format!("{slow}’s thread is blocked. The other threads go on.")
            }
            (Kind::Threads, None) => {
                "Each thread sleeps until its own connection has a message.".into()
            }
            (Kind::Loop, Some(slow)) if self.awaits() => {
                format!("{slow}’s handler awaits its call, and the loop goes on.")
            }
            (Kind::Loop, Some(slow)) => {
                format!(
                    "{slow}’s handler blocks the loop, with {} waiting.",
                    count(self.server.waiting(self.schedule, self.now), "message")
                )
            }
            (Kind::Loop, None) => {
                let checks = self.schedule.checks(
                    self.server.readiness,
                    self.server.settings.connections,
                    self.now,
                );
                let wakeups = self.schedule.wakeups.iter().filter(|wakeup| wakeup.at <= self.now);
                let turns = count(wakeups.clone().count(), "iteration");
                let found =
                    count(wakeups.map(|wakeup| wakeup.batch.len()).sum::<usize>(), "message");
                format!(
                    "In {turns}, the loop has found {found} with {}.",
                    count(checks as usize, "check")
                )
            }
        }
    }
}
