//! Recognises complete lines in the output of `redis-cli` and `nodetool`. `wrapped.rs` uses these
//! tests to rejoin lines that a terminal has broken, so they are stricter than the parsers.

use super::nodetool::node::{after_load, is_host_id, is_share, is_state, status_at_end, token};
use super::redis::cluster::{is_id, is_link_state, slot_ranges};
use crate::model::SLOTS;
use explainer::own_data::Meaning;

/// Whether a word is a column name of nodetool.
fn is_title(word: &&str) -> bool {
    Meaning::all_in(include_str!("nodetool/fields.tsv")).any(|field| field.is_named(word))
        || ["Workload", "Graph", "Health", "[0,1]"].contains(word)
}

fn is_number(word: &str) -> bool {
    word.parse::<u64>().is_ok()
}

/// Whether a word is an address such as “10.0.0.1:6379@16379,host”.
fn is_address(word: &str) -> bool {
    let address = word.split([',', '@']).next().unwrap_or_default();
    address.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok())
}

/// Redis lists a node's slots in ascending order, and then those that are being moved. The last
/// range may be out of order, so that a long list is followed even if every line break splits a
/// number.
fn is_slot_list(words: &[&str]) -> bool {
    let (mut ranges, moves) =
        words.split_at(words.iter().take_while(|word| !word.starts_with('[')).count());
    let is_slot =
        |text: &str| text.is_empty() || text.parse::<u32>().is_ok_and(|slot| slot < SLOTS);
    if let [before @ .., last] = ranges
        && !last.starts_with('-')
        && last.splitn(2, '-').all(is_slot)
    {
        ranges = before;
    }

    // A slot that is being moved: “[93->-NODE_ID]”.
    let is_move = |word: &&str| {
        word.strip_suffix(']').and_then(|word| word.rsplit('-').next()).is_some_and(is_id)
    };
    let ascends = |ranges: Vec<(u32, u32)>| ranges.windows(2).all(|pair| pair[0].1 < pair[1].0);
    moves.iter().all(is_move) && slot_ranges(ranges).is_ok_and(ascends)
}

/// A line of `cluster nodes` or of `--cluster check`.
pub fn of_redis_cluster(line: &str) -> bool {
    match line.split_whitespace().collect::<Vec<_>>()[..] {
        ["M:" | "S:", id, address] => is_id(id) && is_address(address),
        ["replicates", id] => is_id(id),
        [slots, count, "slots)", "master" | "slave"] => {
            slots.starts_with("slots:") && count.starts_with('(')
        }
        [id, address, _flags, master, ping, pong, epoch, link, ref slots @ ..] => {
            is_id(id)
                && is_address(address)
                && (master == "-" || is_id(master))
                && [ping, pong, epoch].into_iter().all(is_number)
                && is_link_state(link)
                && is_slot_list(slots)
        }
        _ => false,
    }
}

/// A row of `nodetool ring`: “10.0.0.1 rack1 Up Normal 105.94 KiB 33.3% -92233…”.
fn is_ring_row(words: &[&str]) -> bool {
    let Some(state_index) =
        words.iter().position(|word| is_state(word)).filter(|state_index| *state_index >= 2)
    else {
        return false;
    };
    // Only `dsetool ring` has more than a data centre, a rack and a status between the address and
    // the state.
    let is_dsetool = state_index == 6;
    let status = words[state_index - 1];
    let has_status = status_at_end(status).is_some();
    let has_token = match after_load(&words[state_index + 1..]) {
        [share, last] => is_share(share) && token(last).is_some(),
        [share, last, health] => {
            is_dsetool && is_share(share) && token(last).is_some() && health.contains('.')
        }
        _ => false,
    };
    (state_index <= 4 || is_dsetool) && has_status && has_token
}

/// A row of `nodetool status`: “UN 10.0.0.1 99.10 KiB 256 51.2% HOST-ID rack1”.
fn is_status_row(words: &[&str]) -> bool {
    let [code, _address, rest @ ..] = words else { return false };
    let has_columns = match after_load(rest) {
        [count, share, id, _rack] if is_host_id(id) => {
            (is_number(count) || *count == "?") && is_share(share)
        }
        [share, id, only_token, _rack] => {
            is_share(share) && is_host_id(id) && token(only_token).is_some()
        }
        _ => false,
    };
    code.len() == 2 && has_columns
}

/// A line of `nodetool ring` or `nodetool status`.
pub fn of_nodetool(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    match words[..] {
        // The highest token is printed alone, far to the right.
        [highest] => token(highest).is_some(),
        ["Address", .., "Token" | "[0,1]"] | ["--", .., "Rack"] => words.iter().all(is_title),
        ["Note:" | "Warning:" | "To", .., "meaningless" | "keyspace" | "node." | "instead."] => {
            !line.contains(|letter: char| letter.is_ascii_digit())
        }
        _ => is_ring_row(&words) || is_status_row(&words),
    }
}
