//! The task that a design must solve, in a challenge or an interview.
//!
//! A [`Brief`] fixes the load, the hardware, the faults and the goals, whatever the reader's text
//! says. It also rejects designs that skip the work, such as one without a database.

use super::design::{Design, Fault, Goal, Metric, Op, Part};
use super::kinds::Kind;
use super::options::Key;
use super::text::read;
use super::topology;
use super::wiring;

/// A requirement: every read, or every write, must be able to reach a part of this kind.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Need {
    /// The name of the clients in the brief, or `None` for all.
    pub clients: Option<String>,
    pub op: Op,
    pub kind: Kind,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Brief {
    /// The clients, with their load. A part of another kind sets the hardware (`Spec::is_given`) of
    /// all parts of its kind; without one, they have the default hardware.
    pub given: Vec<Part>,
    pub goals: Vec<Goal>,
    /// Their targets are words of kinds, and hit every part of that kind.
    pub faults: Vec<Fault>,
    /// The most machines.
    pub budget: u64,
    pub needs: Vec<Need>,
    /// Whether the goals must also be met when any one machine crashes.
    pub survives_any_crash: bool,
}

impl Brief {
    /// Takes parts, goals and faults from a text, in which the parts need no arrows. A fault names
    /// a part of that text. The budget is its goal for machines. Reads and writes need a database.
    pub fn read(text: &str) -> Brief {
        let design = read(text).design;
        let mut faults = design.faults.clone();
        for target in faults.iter_mut().filter_map(|fault| fault.trouble.target_mut()) {
            if let Some(part) = design.find(&target.name) {
                target.name = design.parts[part].kind.word().into();
            }
        }
        let (budget, goals): (Vec<Goal>, _) =
            design.goals.iter().partition(|goal| goal.metric == Metric::Machines);
        Brief {
            given: design.parts,
            goals,
            faults,
            budget: budget.first().map_or(u64::MAX, |goal| goal.most),
            needs: Op::BOTH.map(|op| Need { clients: None, op, kind: Kind::Database }).into(),
            survives_any_crash: false,
        }
    }

    fn clients(&self) -> impl Iterator<Item = &Part> {
        self.given.iter().filter(|part| part.kind == Kind::Clients)
    }

    /// The part of the brief that fixes a part of a design. Clients go by name if the brief has
    /// several.
    fn model_for(&self, part: &Part) -> Option<&Part> {
        let goes_by_name = part.kind == Kind::Clients && self.clients().count() > 1;
        let fits = |given: &&Part| {
            given.kind == part.kind
                && (!goes_by_name || given.name.eq_ignore_ascii_case(&part.name))
        };
        self.given.iter().find(fits)
    }

    /// The design with this brief's load, hardware, faults and goals in place of its own.
    pub fn impose(&self, design: &Design) -> Design {
        let mut design = design.clone();
        for part in &mut design.parts {
            let kind = part.kind;
            let is_given =
                |(key, _): &(Key, u64)| kind.spec(*key).is_some_and(|spec| spec.is_given);
            part.options.retain(|option| !is_given(option));
            let given = self.model_for(part).map(|given| given.options.clone()).unwrap_or_default();
            part.options.extend(given.into_iter().filter(is_given));
        }
        design.goals = self.goals.clone();
        if self.budget < u64::MAX {
            design.goals.push(Goal { metric: Metric::Machines, most: self.budget });
        }
        design.faults = self.faults.iter().flat_map(|fault| spread(fault, &design)).collect();
        design
    }

    /// Why a design does not answer this brief, whatever its run would show.
    pub fn objections(&self, design: &Design) -> Vec<String> {
        let design = self.impose(design);
        let errors = topology::problems(&design).into_iter().filter(|problem| problem.stops);
        let mut objections: Vec<String> = errors.map(|problem| problem.sentence).collect();

        let has_given_clients = design.clients().count() == self.clients().count()
            && design.clients().all(|clients| self.model_for(&design.parts[clients]).is_some());
        if !has_given_clients {
            let names: Vec<&str> = self.clients().map(|part| part.name.as_str()).collect();
            let names = names.join(", ");
            objections.push(format!("The load is given. Keep exactly these clients: {names}."));
        }

        for clients in design.clients() {
            objections.extend(self.unmet_needs(&design, clients));
        }

        let is_consistent =
            |clients| reads_what_it_writes(&wiring::as_seen_by(&design, clients), clients);
        if objections.is_empty() && !design.clients().all(is_consistent) {
            objections.push(
                "Reads go to a database that no write reaches. Read from where you write.".into(),
            );
        }
        objections
    }

    /// A sentence for each need that the requests of these clients do not meet.
    fn unmet_needs(&self, design: &Design, clients: usize) -> Vec<String> {
        let part = &design.parts[clients];
        let name_in_brief = self.model_for(part).map(|given| &given.name);
        let mut sentences = Vec::new();
        for need in &self.needs {
            let is_for_them = need.clients.is_none() || need.clients.as_ref() == name_in_brief;
            let applies = is_for_them && topology::sends(design, clients, need.op);
            if applies && !meets(&wiring::as_seen_by(design, clients), need)[clients] {
                let requests = need.op.plural();
                let kind = need.kind.label().to_ascii_lowercase();
                let name = &part.name;
                sentences.push(format!("All {requests} of “{name}” need a way to the {kind}."));
            }
        }
        sentences
    }
}

/// A fault for each part of the kind that it names.
fn spread(fault: &Fault, design: &Design) -> Vec<Fault> {
    let Some(target) = fault.trouble.target() else { return vec![fault.clone()] };
    let for_part = |part: &Part| {
        let mut fault = fault.clone();
        let target = fault.trouble.target_mut()?;
        target.name = part.name.clone();
        target.machine =
            target.machine.map(|machine| machine.min(part.machines().saturating_sub(1) as usize));
        Some(fault)
    };
    design
        .parts
        .iter()
        .filter(|part| Some(part.kind) == Kind::read(&target.name))
        .filter_map(for_part)
        .collect()
}

/// For each part, whether every request from there on has a way to the kind that it needs.
fn meets(design: &Design, need: &Need) -> Vec<bool> {
    let mut meets: Vec<bool> = design.parts.iter().map(|part| part.kind == need.kind).collect();
    for _ in 0..design.parts.len() {
        for (index, part) in design.parts.iter().enumerate() {
            let onward = || {
                design
                    .wires_from(index)
                    .filter(|wire| wire.carries(need.op))
                    .map(|wire| meets[wire.to])
            };
            // A part that picks one of its targets meets the need only if all of them do.
            let some_target_meets = onward().any(|is_met| is_met);
            let all_targets_meet = onward().all(|is_met| is_met);
            meets[index] |= some_target_meets && (topology::calls_all(part) || all_targets_meet);
        }
    }
    meets
}

/// Whether clients that read and write read at least one database that they write, on every way
/// that they can take. Otherwise a design could spread its load over databases that know nothing of
/// each other.
fn reads_what_it_writes(design: &Design, clients: usize) -> bool {
    let is_database = |part: &usize| design.parts[*part].kind == Kind::Database;
    let databases = topology::set_of((0..design.parts.len()).filter(is_database));
    let uses_database = |op: Op| {
        topology::sends(design, clients, op)
            && topology::reach(design, clients, &|wire| wire.carries(op)) & databases != 0
    };
    if !uses_database(Op::Read) || !uses_database(Op::Write) {
        return true;
    }

    let read = always_reached(design, databases, Op::Read)[clients];
    let written = always_reached(design, databases, Op::Write)[clients];
    read & written != 0
}

/// For each part, the parts in `targets` that a request reaches from there on every path.
fn always_reached(design: &Design, targets: topology::Parts, op: Op) -> Vec<topology::Parts> {
    let mut reached: Vec<_> = (0..design.parts.len()).map(|part| targets & (1 << part)).collect();
    // Each round carries the result one wire further back, and no path has more wires than this.
    for _ in 0..design.parts.len() {
        for (index, part) in design.parts.iter().enumerate() {
            let wires = design.wires_from(index).filter(|wire| wire.carries(op));
            let onward = wires.map(|wire| reached[wire.to]);
            let certain = if topology::calls_all(part) {
                onward.reduce(|union, next| union | next)
            } else {
                onward.reduce(|intersection, next| intersection & next)
            };
            reached[index] |= certain.unwrap_or(0);
        }
    }
    reached
}
