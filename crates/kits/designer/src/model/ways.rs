//! Decides which requests each wire carries.

use super::design::{Design, Op, Way, Wire};
use super::kinds::Kind;
use super::sense::{is_aside, reach};

pub fn choose(design: &mut Design) {
    let ways = |design: &Design, wire: &Wire| match wire.way {
        Way::Usual | Way::Named => usual_way(design, wire),
        way => (way != Way::Writes, way != Way::Reads),
    };
    let written = design.clone();
    for clients in written.clients() {
        let own = with_wires_of(&written, clients);
        for wire in &mut design.wires {
            let taken = own.wires_from(wire.from).find(|it| it.to == wire.to);
            let (reads, writes) = taken.map_or((false, false), |taken| ways(&own, taken));
            wire.taken_by[Op::Read as usize] |= u64::from(reads) << clients;
            wire.taken_by[Op::Write as usize] |= u64::from(writes) << clients;
        }
    }
    for wire in &mut design.wires {
        (wire.reads, wire.writes) = match wire.taken_by {
            _ if written.clients().next().is_none() => ways(&written, wire),
            [reads, writes] => (reads != 0, writes != 0),
        };
    }
}

/// Where clients have arrows of their own, their requests take only those.
fn with_wires_of(design: &Design, clients: usize) -> Design {
    let is_named = |wire: &Wire| wire.named >> clients & 1 == 1;
    let own = |wire: &Wire| match design.wires_from(wire.from).any(is_named) {
        true => is_named(wire).then_some(Wire { way: Way::Usual, ..*wire }),
        false => (wire.way != Way::Named).then_some(*wire),
    };
    Design { wires: design.wires.iter().filter_map(own).collect(), ..design.clone() }
}

/// The design with wires that carry what they do for these clients.
pub fn as_seen_by(design: &Design, clients: usize) -> Design {
    let mut design = design.clone();
    for wire in &mut design.wires {
        [wire.reads, wire.writes] = Op::BOTH.map(|op| wire.is_taken_by(clients, op));
    }
    design
}

fn usual_way(design: &Design, wire: &Wire) -> (bool, bool) {
    let kind = |part: usize| design.parts[part].kind;
    if matches!(kind(wire.from), Kind::Queue | Kind::Workers) || kind(wire.to) == Kind::Queue {
        return (false, true);
    }
    let others = || design.wires_from(wire.from).filter(|other| other.to != wire.to);
    let leads_there = |other: &Wire, not: Way| {
        other.way != not && reach(design, other.to, &|next| next.way != not) >> wire.to & 1 == 1
    };
    let answers_reads = |other: &Wire| {
        other.way != Way::Writes
            && !matches!(kind(other.to), Kind::Queue | Kind::Outside)
            && !is_aside(design, other.to)
    };
    let is_side_effect = kind(wire.to) == Kind::Outside && others().any(answers_reads);
    let is_read_through =
        others().any(|other| kind(other.to) == Kind::Cache && leads_there(other, Way::Writes));
    let is_written_later = others().any(|other| {
        matches!(kind(other.to), Kind::Queue | Kind::Cache) && leads_there(other, Way::Reads)
    });
    (!is_side_effect && !is_read_through, !is_written_later)
}
