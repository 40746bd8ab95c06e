//! Lets a model report which lines of its algorithm run, so that a lesson can highlight them.
//!
//! The model calls [`trace!`](crate::trace!) after each line of interest. The simulation around it
//! knows the time and the node, and opens a [`turn`] while the model handles one event. Nothing is
//! kept unless a caller [`record`]s, and a report outside of a turn is ignored, so code that only
//! draws or predicts may call the model freely.
//!
//! Reports go to a thread-local recorder that a model cannot read. They are therefore no part of a
//! simulation's state, and cannot change a result.
//!
//! ```
//! use sim::{trace, trace_state};
//!
//! fn withdraw(balance: &mut u32, amount: u32) {
//!     let is_covered = amount <= *balance;
//!     trace!("covered", is_covered);
//!     if is_covered {
//!         *balance -= amount;
//!         trace!("subtract", "{balance}");
//!     }
//! }
//!
//! let mut balance = 10;
//! let recording = trace::record(|| {
//!     let _turn = trace::turn(5 * sim::MS, "account", 1);
//!     withdraw(&mut balance, 3);
//!     trace_state!("balance", "{balance}");
//! });
//! let turn = &recording.turns[0];
//! assert_eq!(turn.lines, [("covered", "yes".into()), ("subtract", "7".into())]);
//! assert_eq!(turn.state, [("balance", "7".into())]);
//! ```

use crate::Micros;
use std::cell::{Cell, RefCell};
use std::fmt::Arguments;

/// A recording keeps at most this many reports, which limits its memory.
pub const MOST_REPORTS: usize = 200_000;

/// A label from a lesson's rules, and the value to show beside it. The value may be empty.
pub type Report = (&'static str, String);

/// What one participant did about one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    pub at: Micros,
    /// The kind and the number that identify the participant in the picture, such as `("node", 2)`.
    pub actor: (&'static str, u32),
    /// The lines that ran, in order. A line in a loop may appear several times.
    pub lines: Vec<Report>,
    /// The participant's variables afterwards.
    pub state: Vec<Report>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Recording {
    /// In the order in which they began.
    pub turns: Vec<Turn>,
    /// Whether later reports are missing, because there were more than [`MOST_REPORTS`].
    pub is_truncated: bool,
}

#[derive(Clone, Copy)]
#[doc(hidden)]
pub enum Kind {
    Line,
    State,
}

/// What `record` installs. Models reach it only through this trait, so a program that never records
/// does not contain the recorder's code.
trait Recorder {
    /// Returns the new turn's index, or `None` if the recording is full.
    fn begin_turn(&mut self, at: Micros, actor: (&'static str, u32)) -> Option<usize>;
    fn add(&mut self, turn: usize, kind: Kind, label: &'static str, value: Arguments);
    fn finish(&mut self) -> Recording;
}

thread_local! {
    static RECORDER: RefCell<Option<Box<dyn Recorder>>> = const { RefCell::new(None) };
    static IS_RECORDING: Cell<bool> = const { Cell::new(false) };
    /// The index of the turn that receives reports.
    static OPEN_TURN: Cell<Option<usize>> = const { Cell::new(None) };
}

#[derive(Default)]
struct LimitedRecorder {
    recording: Recording,
    reports: usize,
}

impl Recorder for LimitedRecorder {
    fn begin_turn(&mut self, at: Micros, actor: (&'static str, u32)) -> Option<usize> {
        // An empty turn takes memory, too.
        self.reports += 1;
        if self.reports > MOST_REPORTS {
            self.recording.is_truncated = true;
            return None;
        }
        self.recording.turns.push(Turn { at, actor, lines: Vec::new(), state: Vec::new() });
        Some(self.recording.turns.len() - 1)
    }

    fn add(&mut self, turn: usize, kind: Kind, label: &'static str, value: Arguments) {
        if self.reports >= MOST_REPORTS {
            self.recording.is_truncated = true;
            return;
        }
        let Some(turn) = self.recording.turns.get_mut(turn) else { return };
        let reports = match kind {
            Kind::Line => &mut turn.lines,
            Kind::State => &mut turn.state,
        };
        reports.push((label, value.to_string()));
        self.reports += 1;
    }

    fn finish(&mut self) -> Recording {
        std::mem::take(&mut self.recording)
    }
}

/// Runs `simulate`, and returns the turns that it has taken. Calls must not be nested.
pub fn record(simulate: impl FnOnce()) -> Recording {
    RECORDER.set(Some(Box::new(LimitedRecorder::default())));
    IS_RECORDING.set(true);
    simulate();
    IS_RECORDING.set(false);
    RECORDER.take().map(|mut recorder| recorder.finish()).unwrap_or_default()
}

/// Ends a turn when it is dropped, and continues the one that was open before.
#[must_use = "the turn ends when this is dropped"]
pub struct TurnGuard {
    outer: Option<usize>,
}

impl Drop for TurnGuard {
    #[inline]
    fn drop(&mut self) {
        OPEN_TURN.set(self.outer);
    }
}

/// Begins a turn of the participant `kind-id`. `at` is the moment at which the picture shows it.
#[inline]
pub fn turn(at: Micros, kind: &'static str, id: u32) -> TurnGuard {
    let index = if IS_RECORDING.get() { begin_turn(at, (kind, id)) } else { None };
    TurnGuard { outer: OPEN_TURN.replace(index) }
}

#[cold]
fn begin_turn(at: Micros, actor: (&'static str, u32)) -> Option<usize> {
    RECORDER.with_borrow_mut(|recorder| recorder.as_mut()?.begin_turn(at, actor))
}

/// Ignores reports until the guard is dropped. Use it within a turn, around calls of the model that
/// only look ahead or check something.
#[inline]
pub fn mute() -> TurnGuard {
    TurnGuard { outer: OPEN_TURN.take() }
}

/// Whether reports are being kept. Check this before computing a value only to report it.
#[inline]
pub fn is_on() -> bool {
    // When optimising for size, the compiler inlines `try_with`, but neither `with` nor `get`.
    OPEN_TURN.try_with(|turn| turn.get().is_some()).unwrap_or(false)
}

#[cold]
#[doc(hidden)]
pub fn report(kind: Kind, label: &'static str, value: Arguments) {
    // Formatting the value may call the model, which must not report in the middle of this report.
    let muted = mute();
    let Some(turn) = muted.outer else { return };
    RECORDER.with_borrow_mut(|recorder| {
        if let Some(recorder) = recorder {
            recorder.add(turn, kind, label, value);
        }
    });
}

#[cold]
#[doc(hidden)]
pub fn report_word(label: &'static str, word: &str) {
    report(Kind::Line, label, format_args!("{word}"));
}

/// Reports that the line with this label has run. The arguments are evaluated only while a turn is
/// being recorded, so they must have no side effects.
///
/// - `trace!("reset")` shows no value.
/// - `trace!("is-stale", is_stale)` shows “yes” or “no”.
/// - `trace!("count", "{count} of {all}")` shows a formatted value.
#[macro_export]
macro_rules! trace {
    ($label:literal $(,)?) => {
        if $crate::trace::is_on() {
            $crate::trace::report_word($label, "");
        }
    };
    ($label:literal, $format:literal $($arguments:tt)*) => {
        if $crate::trace::is_on() {
            let kind = $crate::trace::Kind::Line;
            $crate::trace::report(kind, $label, format_args!($format $($arguments)*));
        }
    };
    ($label:literal, $condition:expr $(,)?) => {
        if $crate::trace::is_on() {
            $crate::trace::report_word($label, if $condition { "yes" } else { "no" });
        }
    };
}

/// Reports a variable's value at the end of a turn. It stays in view until the same participant
/// reports another.
#[macro_export]
macro_rules! trace_state {
    ($label:literal, $($format:tt)+) => {
        if $crate::trace::is_on() {
            $crate::trace::report($crate::trace::Kind::State, $label, format_args!($($format)+));
        }
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    fn labels(turn: &Turn) -> Vec<&str> {
        turn.lines.iter().map(|(label, _)| *label).collect()
    }

    #[test]
    fn a_report_belongs_to_the_innermost_turn() {
        let recording = record(|| {
            trace!("before any turn");
            let _outer = turn(1, "client", 1);
            trace!("first");
            {
                let _inner = turn(1, "server", 2);
                trace!("inner");
            }
            {
                let _muted = mute();
                trace!("prediction");
            }
            trace!("last");
        });
        let all: Vec<_> = recording.turns.iter().map(labels).collect();
        assert_eq!(all, [vec!["first", "last"], vec!["inner"]]);
    }

    #[test]
    fn nothing_is_evaluated_without_a_recording() {
        let evaluations = Cell::new(0);
        let _turn = turn(1, "client", 1);
        trace!("line", "{}", evaluations.replace(1));
        assert_eq!(evaluations.get(), 0);
    }

    #[test]
    fn a_long_recording_is_cut_and_says_so() {
        let recording = record(|| {
            for at in 0..MOST_REPORTS as Micros {
                let _turn = turn(at, "client", 1);
                trace!("line");
            }
        });
        assert!(recording.is_truncated);
        assert_eq!(recording.turns.len(), MOST_REPORTS / 2);
    }
}
