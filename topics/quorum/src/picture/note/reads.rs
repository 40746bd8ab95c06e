//! The picture's notes that explain why a successful read got its value, or missed a write.
//!
//! A read is *stale* if it misses a write that was acknowledged before it began. `op.counted` is
//! the set of replicas in an operation's quorum, as a bit mask.

use super::Note;
use crate::model::version;
use crate::naming::visible_versions;
use crate::observer::Freshness;
use crate::picture::shown::Shown;
use crate::promise::Pool;
use crate::types::{Op, Outcome, members};

/// A read that lacks what an earlier read has returned. Only earlier reads that pass `fits` count.
pub(super) fn of_earlier_read(
    shown: &Shown,
    read: &Op,
    fits: &dyn Fn(&Op) -> bool,
) -> Option<Note> {
    let earlier = shown.latest(&|op| {
        let is_earlier_read =
            op.kind == read.kind && op.completed.is_some_and(|end| end < read.invoked);
        is_earlier_read
            && fits(op)
            && op.versions.iter().any(|entry| !version::covers(&read.versions, entry))
    })?;
    let naming = &shown.world.naming;
    let head = format!(
        "{} has already read {},",
        shown.client_name(earlier.client),
        naming.versions(&earlier.versions)
    );
    Some(Note::new(head, result_of_read(shown, "but now", read)))
}

/// A clause such as “so Ben gets $9.”
pub(super) fn result_of_read(shown: &Shown, conjunction: &str, read: &Op) -> String {
    let value = shown.world.naming.versions(visible_versions(&read.versions));
    format!("{conjunction} {} gets {value}.", shown.client_name(read.client))
}

const NO_OVERLAP: &str = "No replica is in both quorums,";

/// Explains why a finished read got its result.
pub(super) fn of_read(shown: &Shown, read: &Op) -> Note {
    let so_it_gets = || result_of_read(shown, "so", read);
    if read.versions.len() > 1 {
        let head = match read.versions.len() {
            2 => "Neither write saw the other,",
            _ => "No write saw the others,",
        };
        return Note::new(head.into(), so_it_gets());
    }

    let &Freshness { newest, stale, .. } = shown.world.freshness(read);
    // The write that the read should see, if its quorum is drawn.
    let write = shown.write.filter(|write| write.value == newest && shown.has_sets());
    let has_its_value = write.is_some_and(|write| write.versions == read.versions);
    if let Some(write) = write
        && (stale || has_its_value)
        && let Some(note) = of_other_centre(shown, write, read)
    {
        return note;
    }
    if stale {
        return of_stale_read(shown, write, read);
    }
    if let Some(note) = of_earlier_read(shown, read, &|_| true) {
        return note;
    }
    if let Some(note) = of_concurrent_write(shown, read) {
        return note;
    }

    if has_its_value {
        of_overlap(shown, read)
    } else if read.counted_reply_count() == 1 {
        let head = format!("{} answers the read,", shown.node_names(read.counted));
        Note::new(head, result_of_read(shown, "and", read)).about(read.counted)
    } else if read.versions.is_empty() {
        Note::new(format!("No response has a {},", shown.world.naming.value_noun()), so_it_gets())
    } else {
        Note::new("The newest response wins,".into(), so_it_gets())
    }
}

/// A read in another data centre than the only one in which the write is guaranteed to be seen.
fn of_other_centre(shown: &Shown, write: &Op, read: &Op) -> Option<Note> {
    let world = shown.world;
    let writer_dc = world.dc(write.coordinator);
    let is_sure_at_home = world.overlap(read.key, writer_dc, writer_dc).is_sure();
    if !is_sure_at_home || shown.overlap().is_sure() || shown.in_both() != 0 {
        return None;
    }

    let value = world.written_text(write.value);
    let reader_centre = world.dc(read.coordinator) + 1;
    let rest = if world.freshness(read).stale {
        format!("so {} misses {value} in centre {reader_centre}.", shown.client_name(read.client))
    } else {
        format!("but it reached centre {reader_centre} in time.")
    };
    Some(
        Note::new(format!("{value} is promised only in centre {},", writer_dc + 1), rest)
            .about(read.counted),
    )
}

/// `write` is the write that the read should have seen, if its quorum is drawn.
fn of_stale_read(shown: &Shown, write: Option<&Op>, read: &Op) -> Note {
    let world = shown.world;
    let missed = world.freshness(read).missed;
    let value = world.written_text(missed);
    let has_caught_up = members(read.counted).all(|node| {
        world.readable_versions(node, read.key).iter().any(|entry| entry.value == missed)
    });

    let (head, rest) = if has_caught_up {
        let head = format!("{} answered before {value} came,", shown.node_names(read.counted));
        (head, result_of_read(shown, "so", read))
    } else if write.is_some() && shown.in_both() == 0 {
        (NO_OVERLAP.into(), format!("so {} misses {value}.", shown.client_name(read.client)))
    } else {
        (format!("{value} was acknowledged,"), result_of_read(shown, "but", read))
    };
    Note::new(head, rest).about(read.counted)
}

/// A read that rightly misses a write, because it began before that write was acknowledged.
fn of_concurrent_write(shown: &Shown, read: &Op) -> Option<Note> {
    let write = shown.write?;
    let is_unseen = write.versions.iter().any(|entry| !version::covers(&read.versions, entry));
    let is_concurrent = write.outcome == Some(Outcome::Ok) && write.completed > Some(read.invoked);
    if !is_unseen || !is_concurrent {
        return None;
    }
    let head = format!("The read began before {}’s ok,", shown.client_name(write.client));
    let rest = format!("so it may miss {}.", shown.world.written_text(write.value));
    Some(Note::new(head, rest))
}

/// Says whether a read that has found the latest write was sure to, or was only lucky.
fn of_overlap(shown: &Shown, read: &Op) -> Note {
    let got = shown.world.naming.versions(&read.versions);
    let both = shown.in_both();
    if both == 0 {
        return Note::new(NO_OVERLAP.into(), format!("but {got} arrived in time."))
            .about(read.counted);
    }

    let overlap = shown.overlap();
    let is_sloppy = overlap.pool == Pool::WithStandIns;
    let nodes = if is_sloppy { "nodes" } else { "replicas" };
    // The bars of the rule show the least overlap, which this read may exceed.
    let exceeds_least = overlap.is_sure() && both.count_ones() > u32::from(overlap.shared());
    let head = match both.count_ones() {
        1 => format!("{} is in both quorums,", shown.node_names(both)),
        more if exceeds_least => format!("This time, {more} are in both quorums,"),
        more => format!("{more} {nodes} are in both quorums,"),
    };

    let name = shown.read_number(read).map_or("the read".into(), |number| format!("read {number}"));
    let rest = if is_sloppy {
        "but a sloppy quorum is not sure.".into()
    } else if exceeds_least {
        format!("at worst {}, so {name} meets {got}.", overlap.shared())
    } else if overlap.is_sure() {
        format!("so {name} meets {got}.")
    } else {
        "but only by luck.".into()
    };
    Note::new(head, rest).about(both)
}
