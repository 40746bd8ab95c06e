//! The tests of the text and the engine.
#![cfg(test)]

mod analyses;
mod behaviour;
mod bounds;
mod challenges;
mod format_2;
mod invariants;
mod lost_writes;
mod sampling;
mod support;
mod text;
mod theory;
mod units;

use designer::model::*;
use sim::SECOND;
use support::*;
