//! Edits the text of a design, as the editor's controls do: adds, joins, renames and removes parts,
//! and sets options, goals, faults and notes.
//!
//! Each function returns the new text, or a sentence that says why the edit cannot be made. It
//! changes only the lines concerned, so the reader's comments and order of lines survive.

use super::arrangement::{MAX_NOTES, Spot, StickyNote, too_many_notes};
use super::design::{Design, Fault, Goal, Metric, Wire, WireMode};
use super::kinds::Kind;
use super::text::lines::{Join, Line, PartLine, check_name, read_line, write_joins};
use super::text::{MAX_FAULTS, MOST_BYTES, MOST_PARTS, VERSION, check_ranges, read};
use super::topology;

/// A text that is being changed, and the design that it was at first.
struct Draft {
    lines: Vec<String>,
    design: Design,
}

fn parsed(line: &str) -> Line {
    read_line(line, &mut Vec::new())
}

/// Whether a line is the `place` line of the part with this name.
fn is_place_of(line: &str, name: &str) -> bool {
    match parsed(line) {
        Line::Place(_, name_at) => line[name_at].eq_ignore_ascii_case(name),
        _ => false,
    }
}

impl Draft {
    /// Fails if the text is too long or has a newer format. An empty text gets a version line.
    fn of(text: &str) -> Result<Draft, String> {
        let mut reading = read(text);
        if text.len() > MOST_BYTES
            || text.lines().any(|line| matches!(parsed(line), Line::NewerVersion))
        {
            return Err(reading.problems.pop().map(|problem| problem.sentence).unwrap_or_default());
        }
        let mut lines: Vec<String> = text.lines().map(String::from).collect();
        if text.trim().is_empty() {
            lines = vec![format!("design {VERSION}")];
        }
        Ok(Draft { lines, design: reading.design })
    }

    fn finish(self) -> Result<String, String> {
        let text = self.lines.join("\n") + "\n";
        if text.len() > MOST_BYTES {
            return Err(format!(
                "A design has at most {MOST_BYTES} bytes. Shorten names or remarks."
            ));
        }
        Ok(text)
    }

    fn find(&self, name: &str) -> Result<usize, String> {
        self.design.find(name).ok_or_else(|| format!("No part is called “{name}”."))
    }

    fn part_line(&mut self, name: &str) -> Result<(&mut String, PartLine), String> {
        let found = self.lines.iter_mut().find_map(|line| match parsed(line) {
            Line::Part(part) if part.name.eq_ignore_ascii_case(name) => Some((line, part)),
            _ => None,
        });
        found.ok_or_else(|| format!("No part is called “{name}”."))
    }

    /// Changes the arrows at the end of a part's line, and leaves the rest of the line as it is.
    fn change_joins(&mut self, name: &str, change: &dyn Fn(&mut Vec<Join>)) -> Result<(), String> {
        let (line, mut part) = self.part_line(name)?;
        change(&mut part.joins);
        line.replace_range(part.joins_at, &write_joins(&part.joins));
        Ok(())
    }

    /// The first unused name of `app`, `app-2`, `app-3` and so on.
    fn free_name(&self, kind: Kind) -> String {
        let usual = kind.usual_name();
        let names = (1..)
            .map(|number| if number == 1 { usual.into() } else { format!("{usual}-{number}") });
        names.take(MOST_PARTS + 1).find(|name| self.design.find(name).is_none()).unwrap_or_default()
    }

    /// Adds a part, or a queue and its workers. Returns the names of the first and the last new
    /// part.
    fn add(&mut self, kind: Kind, after: Option<usize>) -> Result<(String, String), String> {
        let new_parts = if kind == Kind::Queue { 2 } else { 1 };
        if self.design.parts.len() + new_parts > MOST_PARTS {
            return Err(format!("A design has at most {MOST_PARTS} parts. Remove one."));
        }
        let before = after.map(|part| &self.design.parts[part]).or(self.design.parts.last());
        let place = before.map_or(self.lines.len(), |part| part.line + 1);
        let name = self.free_name(kind);
        if kind != Kind::Queue {
            self.lines.insert(place, format!("{name}: {}", kind.word()));
            return Ok((name.clone(), name));
        }
        let workers = self.free_name(Kind::Workers);
        self.lines.insert(place, format!("{workers}: workers"));
        self.lines.insert(place, format!("{name}: queue -> {workers}"));
        Ok((name, workers))
    }

    /// Removes the faults that name a machine which the part, now with `machines`, no longer has.
    fn drop_faults(&mut self, name: &str, machines: u64) {
        self.lines.retain(|line| {
            let Line::Fault(fault, _) = parsed(line) else { return true };
            let target =
                fault.trouble.target().filter(|target| target.name.eq_ignore_ascii_case(name));
            target.is_none_or(|target| (target.machine.unwrap_or(0) as u64) < machines)
        });
    }
}

/// Adds a part, and joins `from` to it. A queue comes with its workers. Returns the text and the
/// new part's name.
pub fn add(text: &str, kind: Kind, from: Option<&str>) -> Result<(String, String), String> {
    let mut draft = Draft::of(text)?;
    let (name, _) = draft.add(kind, None)?;
    let text = draft.finish()?;
    match from {
        Some(from) => Ok((join(&text, from, &name, WireMode::Usual)?, name)),
        None => Ok((text, name)),
    }
}

/// Puts a new part on the wire between two parts. Returns the text and the new part's name.
///
/// A cache behind a service or workers is a look-aside cache, so the old wire stays. A queue takes
/// only the writes off the wire.
pub fn add_between(
    text: &str,
    kind: Kind,
    from: &str,
    to: &str,
) -> Result<(String, String), String> {
    let mut draft = Draft::of(text)?;
    let source = draft.find(from)?;
    let target = draft.find(to)?;
    let wire = draft.design.wires_from(source).find(|wire| wire.to == target).copied();
    let wire = wire.ok_or_else(|| format!("“{from}” is not joined to “{to}”."))?;
    let is_aside = kind == Kind::Cache
        && matches!(draft.design.parts[source].kind, Kind::Service | Kind::Workers);
    let design = draft.design.clone();
    let (first, last) = draft.add(kind, Some(source))?;
    let mut text = draft.finish()?;

    // Take from the old wire what now goes through the new part.
    let is_queue = kind == Kind::Queue;
    let keeps_old_wire = is_aside || (is_queue && wire.reads);
    if !keeps_old_wire {
        text = unjoin(&text, from, to)?;
    } else if is_queue && wire.mode == WireMode::Both {
        text = join(&text, from, to, WireMode::Reads)?;
    }

    // The wire to the new part carries what the old one did. Queues and look-aside caches have
    // their own usual traffic.
    let mode = if is_aside || is_queue {
        WireMode::Usual
    } else if wire.writes && !wire.reads {
        WireMode::Writes
    } else {
        wire.mode
    };
    text = join_like(&text, &design, &wire, &first, mode)?;
    if !is_aside {
        text = join(&text, &last, to, WireMode::Usual)?;
    }
    Ok((text, first))
}

/// Removes a part with its wires and faults. If it only passed requests on, its callers are joined
/// to its targets.
pub fn remove(text: &str, name: &str) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    let index = draft.find(name)?;
    let design = draft.design.clone();
    // A comment on the part's line stays.
    let line = design.parts[index].line;
    if let Some(comment_start) = draft.lines[line].find('#') {
        draft.lines[line].replace_range(..comment_start, "");
    } else {
        draft.lines.remove(line);
    }
    draft.drop_faults(name, 0);
    draft.lines.retain(|line| !is_place_of(line, name));

    let mentions_part = |join: &Join| {
        join.name.eq_ignore_ascii_case(name) || join.clients.eq_ignore_ascii_case(name)
    };
    for wire in design.wires.iter().filter(|wire| wire.to == index || wire.is_named_for(index)) {
        let caller = &design.parts[wire.from].name;
        draft.change_joins(caller, &|joins| joins.retain(|join| !mentions_part(join)))?;
    }

    let text = draft.finish()?;
    match design.parts[index].kind {
        Kind::Cdn | Kind::Balancer | Kind::Limiter | Kind::Cache => {
            Ok(bridge(text, &design, index))
        }
        _ => Ok(text),
    }
}

/// Joins the callers of a removed part to its targets, where that is allowed. `design` still has
/// the part.
fn bridge(mut text: String, design: &Design, removed: usize) -> String {
    for incoming in design.wires_to(removed) {
        for onward in design.wires_from(removed) {
            let is_joined = design.wires_from(incoming.from).any(|wire| wire.to == onward.to);
            if is_joined {
                continue;
            }
            let mode = if onward.mode == WireMode::Usual { incoming.mode } else { onward.mode };
            let target = &design.parts[onward.to].name;
            text = join_like(&text, design, incoming, target, mode).unwrap_or(text);
        }
    }
    text
}

/// Joins two parts with an arrow for all clients, or changes what that arrow carries.
///
/// Arrows for particular clients (see [`join_for`]) stay. [`WireMode::Named`] means that only those
/// are left, so it removes the arrow for all clients.
pub fn join(text: &str, from: &str, to: &str, mode: WireMode) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    topology::check_join(&draft.design, draft.find(from)?, draft.find(to)?, mode)?;
    draft.change_joins(from, &|joins| {
        let is_old =
            |join: &Join| join.name.eq_ignore_ascii_case(to) && join.mode != WireMode::Named;
        let place = joins.iter().position(is_old).unwrap_or(joins.len());
        joins.retain(|join| !is_old(join));
        if mode != WireMode::Named {
            joins.insert(place, Join::to(to, mode));
        }
    })?;
    draft.finish()
}

/// Gives clients an arrow of their own between two parts, or takes it away.
pub fn join_for(
    text: &str,
    clients: &str,
    from: &str,
    to: &str,
    is_joined: bool,
) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    draft.find(clients)?;
    topology::check_join(&draft.design, draft.find(from)?, draft.find(to)?, WireMode::Named)?;
    draft.change_joins(from, &|joins| {
        joins.retain(|join| {
            !(join.name.eq_ignore_ascii_case(to) && join.clients.eq_ignore_ascii_case(clients))
        });
        if is_joined {
            joins.push(Join { clients: clients.into(), ..Join::to(to, WireMode::Named) });
        }
    })?;
    draft.finish()
}

/// Adds a wire like `wire`, from the same part and for the same clients, that leads to `to`.
pub fn join_like(
    text: &str,
    design: &Design,
    wire: &Wire,
    to: &str,
    mode: WireMode,
) -> Result<String, String> {
    let from = &design.parts[wire.from].name;
    let text = if wire.mode == WireMode::Named { text.into() } else { join(text, from, to, mode)? };
    topology::members(wire.named).try_fold(text, |text, clients| {
        join_for(&text, &design.parts[clients].name, from, to, true)
    })
}

pub fn unjoin(text: &str, from: &str, to: &str) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    draft.change_joins(from, &|joins| joins.retain(|join| !join.name.eq_ignore_ascii_case(to)))?;
    draft.finish()
}

/// Sets an option, given by its word, to a value as a user types it. The default value takes the
/// option off the line.
pub fn set(text: &str, name: &str, option: &str, value: &str) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    let mut changed = draft.design.parts[draft.find(name)?].clone();
    let spec =
        changed.kind.option(option).ok_or_else(|| format!("“{name}” has no option “{option}”."))?;
    let default = draft.design.default_of(spec);
    let (line, part) = draft.part_line(name)?;
    let value = spec.read(value).map_err(|advice| format!("{}: {advice}", spec.label))?;
    let written = if value == default {
        String::new()
    } else {
        format!(" {}={}", spec.word, spec.unit.write(value))
    };
    // Replace the old value together with the space before it, or insert before the arrows.
    let range = match part.options.iter().find(|option| option.key == spec.key) {
        Some(old) => line[..old.at.start].trim_end().len()..old.at.end,
        None => part.joins_at.start..part.joins_at.start,
    };
    line.replace_range(range, &written);
    changed.set(spec.key, value);
    draft.drop_faults(name, changed.machines());
    draft.finish()
}

/// Renames a part on its own line, and wherever an arrow, a fault or a position names it.
pub fn rename(text: &str, name: &str, new_name: &str) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    let index = draft.find(name)?;
    let new_name = new_name.trim();
    check_name(new_name)?;
    if draft.design.find(new_name).is_some_and(|other| other != index) {
        return Err(format!("Another part is called “{new_name}”."));
    }
    for line in &mut draft.lines {
        let mut ranges = match parsed(line) {
            Line::Part(part) => [part.name_at]
                .into_iter()
                .chain(part.joins.into_iter().flat_map(|join| [join.clients_at, join.at]))
                .collect(),
            Line::Fault(_, name_at) | Line::Place(_, name_at) => vec![name_at],
            _ => Vec::new(),
        };
        ranges = sim::order::sorted_by_key(ranges, |range| range.start as u64);
        ranges.dedup();
        // From the right, so that a replacement does not shift the ranges that are still to come.
        for range in ranges.into_iter().rev() {
            if line[range.clone()].eq_ignore_ascii_case(name) {
                line.replace_range(range, new_name);
            }
        }
    }
    draft.finish()
}

/// Sets the goal for a metric, or removes it.
pub fn set_goal(text: &str, metric: Metric, most: Option<u64>) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    let found = draft
        .lines
        .iter()
        .position(|line| matches!(parsed(line), Line::Goal(goal) if goal.metric == metric));
    let mut line = most.map(|most| Goal { metric, most }.line()).unwrap_or_default();
    if let Some(index) = found {
        let old_line = draft.lines.remove(index);
        if let Some((_, comment)) = old_line.split_once('#') {
            line += &format!(" #{comment}");
        }
    }
    if !line.is_empty() {
        draft.lines.insert(found.unwrap_or(draft.lines.len()), line.trim_start().into());
    }
    draft.finish()
}

/// Replaces all faults.
pub fn set_faults(text: &str, faults: &[Fault]) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    if faults.len() > MAX_FAULTS {
        return Err(format!("A design has at most {MAX_FAULTS} faults. Remove some first."));
    }
    // A fault that stays keeps its line, with any comment on it.
    draft.lines.retain(|line| match parsed(line) {
        Line::Fault(fault, _) => faults.contains(&fault),
        _ => true,
    });
    for fault in faults {
        topology::check_trouble(&draft.design, &fault.trouble)?;
        check_ranges(fault)?;
        if !draft.design.faults.contains(fault) {
            draft.lines.push(fault.line());
        }
    }
    draft.finish()
}

/// Puts the parts with these names on their spots.
pub fn place(text: &str, spots: &[(&str, Spot)]) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    for (name, spot) in spots {
        draft.find(name)?;
        match draft.lines.iter_mut().find(|line| is_place_of(line, name)) {
            Some(line) => {
                let before_comment = line.split('#').next().unwrap_or_default().trim_end().len();
                line.replace_range(..before_comment, &spot.line(name));
            }
            None => draft.lines.push(spot.line(name)),
        }
    }
    draft.finish()
}

/// Leaves all parts to the automatic layout.
pub fn tidy(text: &str) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    draft.lines.retain(|line| !matches!(parsed(line), Line::Place(..)));
    draft.finish()
}

/// Replaces or removes the note with this index. An index past the last note adds one.
pub fn set_note(text: &str, index: usize, note: Option<StickyNote>) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    let found = (0..draft.lines.len())
        .filter(|line| matches!(parsed(&draft.lines[*line]), Line::Note(_)))
        .nth(index);
    match (found, note) {
        (Some(line), Some(note)) => draft.lines[line] = note.line(),
        (Some(line), None) => _ = draft.lines.remove(line),
        (None, Some(_)) if index >= MAX_NOTES => return Err(too_many_notes()),
        (None, note) => draft.lines.extend(note.map(|note| note.line())),
    }
    draft.finish()
}
