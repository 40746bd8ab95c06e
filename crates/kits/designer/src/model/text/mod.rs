//! Reads and writes the text of a design, such as:
//!
//! ```text
//! design 2
//! users: clients rate=2000/s -> app
//! app: service machines=2 -> db
//! db: database
//! goal p99 <= 150ms
//! ```
//!
//! Reading never fails: it returns what it could understand, with a list of problems.

pub(super) mod lines;
mod words;

use super::arrangement::{Arrangement, MAX_NOTES, Spot, too_many_notes};
use super::design::{Design, Fault, Part, Trouble, Wire, WireMode};
use super::kinds::Kind;
use super::topology;
use crate::model::versions::{self, DesignRules};
use lines::{Join, Line, PartLine, read_line, write_joins};
use std::ops::Range;

pub use versions::VERSION;

pub const MOST_BYTES: usize = 4_000;
pub const MOST_PARTS: usize = 40;
pub(super) const MAX_FAULTS: usize = 20;

/// Something that is wrong with a text.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Problem {
    /// From 0.
    pub line: usize,
    /// Bytes within that line. Empty if the problem is with the whole text.
    pub range: Range<usize>,
    /// Says what to do.
    pub sentence: String,
    pub part: Option<usize>,
    /// Whether the design cannot run. Otherwise this is a warning.
    pub stops: bool,
}

/// All that could be read of a text. A design with problems still has its valid parts and wires.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Reading {
    pub design: Design,
    pub arrangement: Arrangement,
    /// Those that stop the design come first.
    pub problems: Vec<Problem>,
}

impl Reading {
    pub fn can_run(&self) -> bool {
        !self.problems.iter().any(|problem| problem.stops)
    }

    /// Records an error that prevents the design from running.
    fn stop(&mut self, line: usize, range: Range<usize>, sentence: String) {
        let part = self.design.parts.iter().position(|part| part.line == line);
        self.problems.push(Problem { line, range, sentence, part, stops: true });
    }

    fn add_part(&mut self, line: usize, read: &PartLine) -> Result<(), String> {
        if self.design.find(&read.name).is_some() {
            return Err(format!(
                "Another part is called “{}”. Give this one its own name.",
                read.name
            ));
        }
        if self.design.parts.len() == MOST_PARTS {
            return Err(format!("A design has at most {MOST_PARTS} parts. Remove one."));
        }
        let options =
            read.options.iter().filter_map(|option| Some((option.key, option.value?))).collect();
        self.design.parts.push(Part { name: read.name.clone(), kind: read.kind, options, line });
        Ok(())
    }

    /// The error message for a name that no part has.
    fn unknown_part(&self, name: &str) -> String {
        let names: Vec<&str> = self.design.parts.iter().map(|part| part.name.as_str()).collect();
        let advice = if names.is_empty() { "Add it.".into() } else { words::suggest(name, &names) };
        format!("No part is called “{name}”. {advice}")
    }

    /// The clients that an arrow such as `for uploads -> files` names, as a set.
    fn named_by(&self, join: &Join) -> Result<topology::Parts, String> {
        if join.mode != WireMode::Named {
            return Ok(0);
        }
        let part =
            self.design.find(&join.clients).ok_or_else(|| self.unknown_part(&join.clients))?;
        match self.design.parts[part].kind {
            Kind::Clients => Ok(1 << part),
            _ => Err(format!(
                "“{}” sends no requests of its own. After “for”, name clients.",
                join.clients
            )),
        }
    }

    fn add_wire(&mut self, from: usize, join: &Join) -> Result<(), String> {
        let to = self.design.find(&join.name).ok_or_else(|| self.unknown_part(&join.name))?;
        let named = self.named_by(join)?;
        if let Some(wire) =
            self.design.wires.iter_mut().find(|wire| (wire.from, wire.to) == (from, to))
        {
            wire.named |= named;
            wire.mode = topology::merged(wire.mode, join.mode)
                .ok_or(format!("“{}” is named twice. Remove one.", join.name))?;
            return topology::check_mode(&self.design, from, to, join.mode);
        }
        topology::check_join(&self.design, from, to, join.mode)?;
        self.design.wires.push(Wire {
            from,
            to,
            mode: join.mode,
            named,
            taken_by: [0; 2],
            reads: false,
            writes: false,
        });
        Ok(())
    }

    fn add_place(&mut self, name: &str, spot: Spot) -> Result<(), String> {
        let part = self.design.find(name).ok_or_else(|| self.unknown_part(name))?;
        if self.arrangement.spot_of(part).is_some() {
            return Err(format!("“{name}” is placed twice. Remove one line."));
        }
        self.arrangement.spots.push((part, spot));
        Ok(())
    }

    fn check_trouble(&self, trouble: &Trouble) -> Result<(), String> {
        match trouble.target() {
            Some(target) if self.design.targets(target).is_empty() => {
                Err(self.unknown_part(&target.name))
            }
            _ => topology::check_trouble(&self.design, trouble),
        }
    }
}

/// Parses a text. The lines are read first, and the names in them are resolved afterwards, so that
/// a line may name a part that comes later.
pub fn read(text: &str) -> Reading {
    let mut reading = Reading::default();
    if text.len() > MOST_BYTES {
        reading.stop(
            0,
            0..0,
            format!("A design has at most {MOST_BYTES} bytes. Shorten names or remarks."),
        );
        return reading;
    }
    let mut part_lines = Vec::new();
    let mut faults = Vec::new();
    let mut stated_version = None;
    let mut places = Vec::new();
    for (number, line) in text.lines().enumerate() {
        let mut errors = Vec::new();
        match read_line(line, &mut errors) {
            Line::Other => {}
            Line::Version(version) => stated_version = Some(version),
            Line::NewerVersion => {
                reading = Reading::default();
                let sentence = format!(
                    "This design has a newer format than {VERSION}. Reload the page to read it."
                );
                reading.stop(number, 0..line.len(), sentence);
                return reading;
            }
            Line::Part(part) => match reading.add_part(number, &part) {
                Ok(()) => part_lines.push(part),
                Err(sentence) => errors.push((part.name_at, sentence)),
            },
            Line::Goal(goal)
                if reading.design.goals.iter().any(|other| other.metric == goal.metric) =>
            {
                errors.push((
                    0..line.len(),
                    format!("There is another goal for {}. Remove one.", goal.metric.word()),
                ));
            }
            Line::Goal(goal) => reading.design.goals.push(goal),
            Line::Fault(..) if faults.len() == MAX_FAULTS => {
                errors.push((
                    0..line.len(),
                    format!("A design has at most {MAX_FAULTS} faults. Remove one."),
                ));
            }
            Line::Fault(fault, name_at) => faults.push((number, fault, name_at)),
            Line::Place(spot, name_at) => {
                places.push((number, &line[name_at.clone()], name_at, spot))
            }
            Line::Note(_) if reading.arrangement.notes.len() == MAX_NOTES => {
                errors.push((0..line.len(), too_many_notes()))
            }
            Line::Note(note) => reading.arrangement.notes.push(note),
        }
        for (range, sentence) in errors {
            reading.stop(number, range, sentence);
        }
    }
    // A text without parts is yet to be written, so it keeps today's rules.
    if !part_lines.is_empty() {
        apply_rules(&mut reading.design, versions::rules_of(stated_version));
    }
    // Now that all parts are known, resolve the names in arrows, faults and positions.
    for (from, part) in part_lines.iter().enumerate() {
        for join in &part.joins {
            if let Err(sentence) = reading.add_wire(from, join) {
                reading.stop(reading.design.parts[from].line, join.at.clone(), sentence);
            }
        }
    }
    for (line, fault, name_at) in faults {
        match reading.check_trouble(&fault.trouble) {
            Ok(()) => reading.design.faults.push(fault),
            Err(sentence) => reading.stop(line, name_at, sentence),
        }
    }
    for (line, name, name_at, spot) in places {
        if let Err(sentence) = reading.add_place(name, spot) {
            reading.stop(line, name_at, sentence);
        }
    }
    super::wiring::choose(&mut reading.design);
    // Check the graph only if all lines are valid: a typo would also leave parts unconnected.
    if reading.problems.is_empty() {
        let range =
            |part: Option<usize>| part.map_or(0..0, |part| part_lines[part].name_at.clone());
        let problems = topology::problems(&reading.design).into_iter();
        reading.problems =
            problems.map(|problem| Problem { range: range(problem.part), ..problem }).collect();
    }
    reading
}

/// Gives a design its rules, and sets the options for which those have defaults of their own.
fn apply_rules(design: &mut Design, rules: DesignRules) {
    design.rules = rules;
    for index in 0..design.parts.len() {
        for spec in design.parts[index].kind.options() {
            let default = design.default_of(spec);
            let part = &mut design.parts[index];
            let is_set = part.options.iter().any(|(key, _)| *key == spec.key);
            if !is_set && default != spec.default {
                part.set(spec.key, default);
            }
        }
    }
}

/// The text of a design, without comments.
pub fn write(design: &Design) -> String {
    let mut lines = vec![format!("design {}", design.rules.version)];
    for (index, part) in design.parts.iter().enumerate() {
        let join = |wire: &Wire, mode| Join::to(&design.parts[wire.to].name, mode);
        let general = design.wires_from(index).filter(|wire| wire.mode != WireMode::Named);
        let mut joins: Vec<_> = general.map(|wire| join(wire, wire.mode)).collect();
        for clients in design.clients() {
            let named = design.wires_from(index).filter(|wire| wire.is_named_for(clients));
            joins.extend(named.map(|wire| Join {
                clients: design.parts[clients].name.clone(),
                ..join(wire, WireMode::Named)
            }));
        }
        lines.push(write_part(&part.name, part.kind, &part.options) + &write_joins(&joins));
    }
    lines.extend(design.goals.iter().map(|goal| goal.line()));
    lines.extend(design.faults.iter().map(|fault| fault.line()));
    lines.join("\n") + "\n"
}

fn write_part(name: &str, kind: Kind, options: &[(super::Key, u64)]) -> String {
    let mut line = format!("{name}: {}", kind.word());
    for (spec, value) in options.iter().filter_map(|(key, value)| Some((kind.spec(*key)?, *value)))
    {
        line += &format!(" {}={}", spec.word, spec.unit.write(value));
    }
    line
}

/// Checks the numbers of a fault against the ranges of the format, by parsing its line.
pub(super) fn check_ranges(fault: &Fault) -> Result<(), String> {
    let mut errors = Vec::new();
    read_line(&fault.line(), &mut errors);
    errors.pop().map_or(Ok(()), |(_, sentence)| Err(sentence))
}
