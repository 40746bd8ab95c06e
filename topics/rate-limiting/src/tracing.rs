//! Opens the turns in which a limiter reports the lines of its algorithm to a lesson.
//!
//! A turn belongs to a gateway, and shows the variables of the counter that the gateway has asked.
//! The algorithms share no labels, so a lesson's rules ignore the lanes of other algorithms.

use crate::model::Limiter;
use crate::settings::Settings;
use flow::Place;
use sim::Micros;
use sim::trace::{self, TurnGuard};

pub fn turn(at: Micros, gateway: usize) -> TurnGuard {
    let subject = Place::Gate(gateway).subject();
    trace::turn(at, subject.kind, subject.id)
}

/// Reports the variables that every counter starts with.
pub fn report_start(settings: &Settings) {
    let Some(rule) = settings.rule() else { return };
    let unused = Limiter::default().at(rule, 0);
    for gateway in 0..settings.gateways {
        let _turn = turn(0, gateway);
        unused.trace_state();
    }
}
