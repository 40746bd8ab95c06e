//! Decides which requests each wire carries.
//!
//! A plain arrow carries what makes sense for the parts around it: for example, only writes go to a
//! queue. The text can override that with `reads ->`, `writes ->`, `both ->`, or `for uploads ->`
//! for the requests of particular clients.

use super::design::{Design, Op, Wire, WireMode};
use super::kinds::Kind;
use super::topology::{contains, is_aside, reach};

/// Which operations a wire carries.
#[derive(Clone, Copy, Default)]
struct Carried {
    reads: bool,
    writes: bool,
}

/// Fills in `taken_by`, `reads` and `writes` of every wire.
pub fn choose(design: &mut Design) {
    let written = design.clone();
    for clients in written.clients() {
        let view = with_wires_of(&written, clients);
        for wire in &mut design.wires {
            let taken = view.wires_from(wire.from).find(|other| other.to == wire.to);
            let Carried { reads, writes } =
                taken.map(|taken| carried(&view, taken)).unwrap_or_default();
            if reads {
                wire.taken_by[Op::Read as usize] |= 1 << clients;
            }
            if writes {
                wire.taken_by[Op::Write as usize] |= 1 << clients;
            }
        }
    }

    let has_clients = written.clients().next().is_some();
    for wire in &mut design.wires {
        if has_clients {
            let [readers, writers] = wire.taken_by;
            wire.reads = readers != 0;
            wire.writes = writers != 0;
        } else {
            let Carried { reads, writes } = carried(&written, wire);
            wire.reads = reads;
            wire.writes = writes;
        }
    }
}

fn carried(design: &Design, wire: &Wire) -> Carried {
    match wire.mode {
        WireMode::Usual | WireMode::Named => carried_by_default(design, wire),
        WireMode::Reads => Carried { reads: true, writes: false },
        WireMode::Writes => Carried { reads: false, writes: true },
        WireMode::Both => Carried { reads: true, writes: true },
    }
}

/// The design with only the wires that these clients may use. Where a part has arrows that name the
/// clients, their requests take only those.
fn with_wires_of(design: &Design, clients: usize) -> Design {
    let mut wires = Vec::new();
    for wire in &design.wires {
        let has_named_arrows =
            design.wires_from(wire.from).any(|other| other.is_named_for(clients));
        if wire.is_named_for(clients) {
            wires.push(Wire { mode: WireMode::Usual, ..*wire });
        } else if !has_named_arrows && wire.mode != WireMode::Named {
            wires.push(*wire);
        }
    }
    Design { wires, ..design.clone() }
}

/// The design with wires that carry what they do for these clients.
pub fn as_seen_by(design: &Design, clients: usize) -> Design {
    let mut design = design.clone();
    for wire in &mut design.wires {
        [wire.reads, wire.writes] = Op::BOTH.map(|op| wire.is_taken_by(clients, op));
    }
    design
}

/// What a plain arrow carries: everything, unless a neighbouring wire takes the reads or writes.
fn carried_by_default(design: &Design, wire: &Wire) -> Carried {
    let kind = |part: usize| design.parts[part].kind;
    if matches!(kind(wire.from), Kind::Queue | Kind::Workers) || kind(wire.to) == Kind::Queue {
        return Carried { reads: false, writes: true };
    }

    let others = || design.wires_from(wire.from).filter(|other| other.to != wire.to);
    // Whether `other` leads to this wire's target too, without a wire of the excluded mode.
    let leads_there = |other: &Wire, excluded: WireMode| {
        other.mode != excluded
            && contains(reach(design, other.to, &|next| next.mode != excluded), wire.to)
    };
    let answers_reads = |other: &Wire| {
        other.mode != WireMode::Writes
            && !matches!(kind(other.to), Kind::Queue | Kind::Outside)
            && !is_aside(design, other.to)
    };
    let is_side_effect = kind(wire.to) == Kind::Outside && others().any(answers_reads);
    let is_read_through =
        others().any(|other| kind(other.to) == Kind::Cache && leads_there(other, WireMode::Writes));
    let is_written_later = others().any(|other| {
        matches!(kind(other.to), Kind::Queue | Kind::Cache) && leads_there(other, WireMode::Reads)
    });
    Carried { reads: !is_side_effect && !is_read_through, writes: !is_written_later }
}
