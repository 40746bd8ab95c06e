//! A system design as text, and the engine that sends requests through it.
//!
//! The problem: a reader sketches a system, and wants to know whether it carries a load, what
//! breaks first, and what a crash does to it.
//!
//! A *design* is a graph. Its nodes are *parts* (clients, services, caches, databases and so on),
//! and its edges are *wires*, along which requests travel. It also has *goals*, such as a limit on
//! latency, and *faults* that happen at given times. `topics/design/FORMAT.md` describes the text.
//!
//! [`read`] turns a text into a [`Design`] and its [`Problem`]s, and [`edit`] changes a text. An
//! [`Engine`] runs a design as a discrete-event simulation: each machine has a number of slots and
//! a queue, so latency, overload and retry storms emerge from the requests that compete for them.
//! [`FindLimit`], [`BreakEach`] and [`Judge`] make many runs, a few milliseconds at a time.
//!
//! Invariants:
//!
//! - The wires never form a cycle, and a design has at most [`MOST_PARTS`] parts, so a set of parts
//!   fits into a `u64`.
//! - A run depends only on the design and the seed, not on the steps in which it advances.
//! - The time and memory of a run are bounded for every legal design. High loads are sampled.
//!
//! [`SIMPLIFIED`] lists where the engine departs from real systems.

mod analyses;
mod arrangement;
mod brief;
mod challenges;
pub mod choices;
mod cost;
mod design;
pub mod edit;
mod engine;
mod explainer_links;
mod judge;
mod kinds;
mod mermaid;
mod options;
mod report;
mod text;
mod topology;
pub mod units;
mod versions;
mod wiring;

pub use analyses::{Analysis, BreakEach, Breakage, FindLimit, Limit, Outcome, Trial};
pub use arrangement::{Arrangement, Spot, StickyNote};
pub use brief::{Brief, Need};
pub use challenges::{CHALLENGES, Challenge};
pub use design::{Design, Fault, Goal, Metric, Op, Part, Target, Trouble, Wire, WireMode};
pub use engine::{Engine, SIMPLIFIED};
pub use explainer_links::{ExplainerLink, doors};
pub use judge::{Judge, Verdict};
pub use kinds::Kind;
pub use mermaid::mermaid;
pub use options::{Key, Spec};
pub use report::{
    Bottleneck, Ending, ExcessErrors, Figures, GoalResult, Health, KeyGroup, MachineState,
    PartFigures, Role, Second, Span, Standing, Symptom, Trace, WireFigures,
};
pub use text::{MOST_BYTES, MOST_PARTS, Problem, Reading, VERSION, read, write};
pub(crate) use units::whole_percent;
pub use units::{Unit, WHOLE};
