//! Changes to the text of a design. Each returns the new text, with all remarks and lines in their
//! places, or a sentence that says why it cannot be made.

use super::arrangement::{MOST_NOTES, Spot, StickyNote, too_many_notes};
use super::design::{Design, Fault, Goal, Metric, Way, Wire};
use super::kinds::Kind;
use super::sense;
use super::text::lines::{Join, Line, PartLine, check_name, read_line, write_joins};
use super::text::{MOST_BYTES, MOST_FAULTS, MOST_PARTS, VERSION, check_ranges, read};

/// A text that is being changed, and the design that it was at first.
struct Draft {
    lines: Vec<String>,
    design: Design,
}

fn parsed(line: &str) -> Line {
    read_line(line, &mut Vec::new())
}

fn is_place_of(line: &str, name: &str) -> bool {
    matches!(parsed(line), Line::Place(_, name_at) if line[name_at.clone()].eq_ignore_ascii_case(name))
}

impl Draft {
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

    fn change_joins(&mut self, name: &str, change: &dyn Fn(&mut Vec<Join>)) -> Result<(), String> {
        let (line, mut part) = self.part_line(name)?;
        change(&mut part.joins);
        line.replace_range(part.joins_at, &write_joins(&part.joins));
        Ok(())
    }

    fn free_name(&self, kind: Kind) -> String {
        let usual = kind.usual_name();
        let names = (1..)
            .map(|number| if number == 1 { usual.into() } else { format!("{usual}-{number}") });
        names.take(MOST_PARTS + 1).find(|name| self.design.find(name).is_none()).unwrap_or_default()
    }

    /// Adds a part, or a queue and its workers. Returns the names of the first and the last new
    /// part.
    fn add(&mut self, kind: Kind, after: Option<usize>) -> Result<(String, String), String> {
        if self.design.parts.len() + usize::from(kind == Kind::Queue) >= MOST_PARTS {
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

    /// Removes the faults that a part can no longer have.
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
    Ok((if let Some(from) = from { join(&text, from, &name, Way::Usual)? } else { text }, name))
}

/// Puts a new part on the wire between two parts. Returns the text and the new part's name.
///
/// A cache behind a service or workers stands aside, so the wire stays. A queue takes only the
/// writes off the wire.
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
    if kind == Kind::Queue {
        text = match wire.way {
            _ if !wire.reads => unjoin(&text, from, to)?,
            Way::Both => join(&text, from, to, Way::Reads)?,
            _ => text,
        };
    } else if !is_aside {
        text = unjoin(&text, from, to)?;
    }
    let keeps_way = !is_aside && kind != Kind::Queue;
    let is_only_writes = wire.writes && !wire.reads;
    let way = if is_only_writes { Way::Writes } else { wire.way };
    text = join_like(&text, &design, &wire, &first, if keeps_way { way } else { Way::Usual })?;
    if !is_aside {
        text = join(&text, &last, to, Way::Usual)?;
    }
    Ok((text, first))
}

/// Removes a part with its wires and faults. If it only passed requests on, its callers are joined
/// to its targets.
pub fn remove(text: &str, name: &str) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    let index = draft.find(name)?;
    let design = draft.design.clone();
    let line = design.parts[index].line;
    match draft.lines[line].find('#') {
        Some(remark) => draft.lines[line].replace_range(..remark, ""),
        None => _ = draft.lines.remove(line),
    }
    draft.drop_faults(name, 0);
    draft.lines.retain(|line| !is_place_of(line, name));
    let callers = || design.wires.iter().filter(|wire| wire.to == index);
    for wire in design.wires.iter().filter(|wire| wire.to == index || wire.named >> index & 1 == 1)
    {
        let names_it = |join: &Join| {
            join.name.eq_ignore_ascii_case(name) || join.clients.eq_ignore_ascii_case(name)
        };
        draft.change_joins(&design.parts[wire.from].name, &|joins| {
            joins.retain(|join| !names_it(join))
        })?;
    }
    let mut text = draft.finish()?;
    if matches!(design.parts[index].kind, Kind::Cdn | Kind::Balancer | Kind::Limiter | Kind::Cache)
    {
        for (wire, onward) in
            callers().flat_map(|wire| design.wires_from(index).map(move |onward| (wire, onward)))
        {
            if !design.wires_from(wire.from).any(|other| other.to == onward.to) {
                let way = if onward.way == Way::Usual { wire.way } else { onward.way };
                text = join_like(&text, &design, wire, &design.parts[onward.to].name, way)
                    .unwrap_or(text);
            }
        }
    }
    Ok(text)
}

/// Joins two parts, or changes what their wire carries for clients that have no arrows of their own
/// there.
pub fn join(text: &str, from: &str, to: &str, way: Way) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    sense::check_join(&draft.design, draft.find(from)?, draft.find(to)?, way)?;
    draft.change_joins(from, &|joins| {
        let is_old = |join: &Join| join.name.eq_ignore_ascii_case(to) && join.way != Way::Named;
        let place = joins.iter().position(is_old).unwrap_or(joins.len());
        joins.retain(|join| !is_old(join));
        if way != Way::Named {
            joins.insert(place, Join::to(to, way));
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
    sense::check_join(&draft.design, draft.find(from)?, draft.find(to)?, Way::Named)?;
    draft.change_joins(from, &|joins| {
        joins.retain(|join| {
            !(join.name.eq_ignore_ascii_case(to) && join.clients.eq_ignore_ascii_case(clients))
        });
        joins.extend(
            is_joined.then(|| Join { clients: clients.into(), ..Join::to(to, Way::Named) }),
        );
    })?;
    draft.finish()
}

/// Joins the start of a wire to another part, for the same clients.
pub fn join_like(
    text: &str,
    design: &Design,
    wire: &Wire,
    to: &str,
    way: Way,
) -> Result<String, String> {
    let from = &design.parts[wire.from].name;
    let text = if wire.way == Way::Named { text.into() } else { join(text, from, to, way)? };
    sense::members(wire.named).try_fold(text, |text, clients| {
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
    let (line, part) = draft.part_line(name)?;
    let spec =
        part.kind.option(option).ok_or_else(|| format!("“{name}” has no option “{option}”."))?;
    let value = spec.read(value).map_err(|advice| format!("{}: {advice}", spec.label))?;
    let written = if value == spec.default_in(changed.format) {
        String::new()
    } else {
        format!(" {}={}", spec.word, spec.unit.write(value))
    };
    let range = match part.options.iter().find(|option| option.0 == spec.key) {
        Some((_, _, range)) => line[..range.start].trim_end().len()..range.end,
        None => part.joins_at.start..part.joins_at.start,
    };
    line.replace_range(range, &written);
    changed.set(spec.key, value);
    draft.drop_faults(name, changed.machines());
    draft.finish()
}

pub fn rename(text: &str, name: &str, new_name: &str) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    let index = draft.find(name)?;
    let new_name = new_name.trim();
    check_name(new_name)?;
    if draft.design.find(new_name).is_some_and(|other| other != index) {
        return Err(format!("Another part is called “{new_name}”."));
    }
    for line in &mut draft.lines {
        let mut places = match parsed(line) {
            Line::Part(part) => [part.name_at]
                .into_iter()
                .chain(part.joins.into_iter().flat_map(|join| [join.clients_at, join.at]))
                .collect(),
            Line::Fault(_, name_at) | Line::Place(_, name_at) => vec![name_at],
            _ => Vec::new(),
        };
        places.sort_by_key(|place| place.start);
        places.dedup();
        for place in places.into_iter().rev() {
            if line[place.clone()].eq_ignore_ascii_case(name) {
                line.replace_range(place, new_name);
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
    let remark = found.and_then(|place| {
        draft.lines.remove(place).split_once('#').map(|it| format!(" #{}", it.1))
    });
    let line = most.map(|most| Goal { metric, most }.line()).unwrap_or_default()
        + &remark.unwrap_or_default();
    if !line.is_empty() {
        draft.lines.insert(found.unwrap_or(draft.lines.len()), line.trim_start().into());
    }
    draft.finish()
}

/// Replaces all faults.
pub fn set_faults(text: &str, faults: &[Fault]) -> Result<String, String> {
    let mut draft = Draft::of(text)?;
    if faults.len() > MOST_FAULTS {
        return Err(format!("A design has at most {MOST_FAULTS} faults. Remove some first."));
    }
    let kept = |line: &String| {
        faults.iter().any(|fault| matches!(parsed(line), Line::Fault(it, _) if it == *fault))
    };
    draft.lines.retain(|line| kept(line) || !matches!(parsed(line), Line::Fault(..)));
    for fault in faults {
        sense::check_trouble(&draft.design, &fault.trouble)?;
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
                let before_remark = line.split('#').next().unwrap_or_default().trim_end().len();
                line.replace_range(..before_remark, &spot.line(name));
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
        (None, Some(_)) if index >= MOST_NOTES => return Err(too_many_notes()),
        (None, note) => draft.lines.extend(note.map(|note| note.line())),
    }
    draft.finish()
}
