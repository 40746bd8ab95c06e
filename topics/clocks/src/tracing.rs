//! Reports the machines' clocks to the chapter “The algorithm” (see `sim::trace`).
//!
//! The whole diagram is computed ahead, and anew at each edit, so that computation takes no turns.
//! While a recording is made, the plan is executed again, with a turn for each event that the
//! picture begins to show.

use crate::model::{Event, Execution, Machine, Vector, vector_text};
use crate::world::{World, machine_subject};
use sim::trace::{self, TurnGuard};
use sim::{Micros, trace_state};

fn turn(at: Micros, machine: Machine) -> TurnGuard {
    let subject = machine_subject(machine);
    trace::turn(at, subject.kind, subject.id)
}

/// Takes an empty turn, which no lesson shows, to find out whether turns are kept.
fn is_recording() -> bool {
    let _turn = turn(0, 0);
    trace::is_on()
}

impl World {
    pub fn report_start(&self) {
        for machine in 0..self.plan.machines() {
            let _turn = turn(0, machine);
            self.report_clocks(0, &Vector::default());
        }
    }

    /// Takes a turn for each event that is new in the picture.
    pub fn report_events(&self, is_new: &dyn Fn(&Event) -> bool) {
        if !is_recording() {
            return;
        }
        let mut execution = Execution::new(&self.plan, self.settings.rules());
        for event in &self.run.events {
            let _turn = if is_new(event) {
                turn(self.moment(event.at), event.machine)
            } else {
                trace::mute()
            };
            execution.run_through_next_event();
            self.report_clocks(event.lamport.counter, &event.vector);
        }
    }

    fn report_clocks(&self, counter: u32, vector: &Vector) {
        trace_state!("counter", "{counter}");
        trace_state!("vector", "{}", vector_text(vector, self.plan.machines()));
    }
}
