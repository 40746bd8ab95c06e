//! A system design as text, and the engine that sends requests through it.
//! `topics/design/FORMAT.md` describes the text.
//!
//! [`read`] turns a text into a [`Design`] and its [`Problem`]s, and [`edit`] changes a text. An
//! [`Engine`] runs a design. [`FindLimit`], [`BreakEach`] and [`Judge`] make many runs, a few
//! milliseconds at a time.

mod analyses;
mod arrangement;
mod brief;
mod challenges;
pub mod choices;
mod cost;
mod design;
mod doors;
pub mod edit;
mod engine;
mod kinds;
mod mermaid;
mod options;
mod report;
mod sense;
mod text;
mod units;
mod ways;

pub use analyses::{
    Analysis, BreakEach, Breakage, FindLimit, Judge, Limit, Outcome, Trial, Verdict,
};
pub use arrangement::{Arrangement, Spot, StickyNote};
pub use brief::{Brief, Need};
pub use challenges::{CHALLENGES, Challenge};
pub use design::{Design, Fault, Goal, Metric, Op, Part, Target, Trouble, Way, Wire};
pub use doors::{Door, doors};
pub use engine::{Engine, SIMPLIFIED};
pub use kinds::Kind;
pub use mermaid::mermaid;
pub use options::{Key, Spec};
pub use report::{
    Bottleneck, Ending, Figures, GoalResult, Health, KeyGroup, MachineState, Matter, PartFigures,
    Role, Second, Span, Standing, Trace, WireFigures,
};
pub use text::{MOST_BYTES, MOST_PARTS, Problem, Reading, VERSION, read, write};
pub use units::{Unit, WHOLE};
