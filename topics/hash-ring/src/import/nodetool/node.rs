//! Parses one row of `nodetool status` or `nodetool ring` into a [`Node`]. Cells are recognised by
//! their shape, since the header may be missing.
//!
//! A `Located` value knows its place in the paste. `row.mark` and `row.cell` return such places,
//! and label them for the user. Users often *mask* addresses and IDs, as in “10.0.x.x”.

use crate::import::wrapped::Row;
use explainer::own_data::{Located, Span};
use quantity::{Notation, Number, Separators, Unit};

/// The largest token of RandomPartitioner, 2^127, is one more than `i128` can hold.
const LAST_RANDOM_TOKEN: &str = "170141183460469231731687303715884105728";
pub const NORMAL: &str = "Normal";
pub const JOINING: &str = "Joining";
const STATES: [&str; 5] = [NORMAL, JOINING, "Leaving", "Moving", "Stopped"];

#[derive(Clone, Copy, Default, PartialEq)]
pub enum Status {
    Up,
    Down,
    #[default]
    Unknown,
}

#[derive(Default)]
pub struct Node<'a> {
    /// The address, with a number if an earlier node has the same one.
    pub name: String,
    pub address: Located<&'a str>,
    pub host_id: Located<&'a str>,
    /// Only in `dsetool ring`, and before Cassandra 1.2.
    pub centre: Option<&'a str>,
    pub rack: Located<&'a str>,
    pub status: Located<Status>,
    pub state: Located<&'a str>,
    pub load: Located<&'a str>,
    pub load_bytes: Option<f64>,
    pub owns_percent: Located<Option<f64>>,
    pub tokens: Vec<i128>,
    pub token_count: Located<usize>,
    pub has_tablets: bool,
    pub is_byte_ordered: bool,
}

pub fn token(word: &str) -> Option<i128> {
    if word == LAST_RANDOM_TOKEN { Some(i128::MAX) } else { word.parse().ok() }
}

fn per_cent(word: &str) -> Option<f64> {
    let share =
        Number::parse(word.trim_matches('*').strip_suffix('%')?, Separators::Ungrouped).ok()?;
    Some(share.value).filter(|percent| (0.0..1e3).contains(percent))
}

pub fn is_share(word: &str) -> bool {
    word == "?" || per_cent(word).is_some()
}

pub fn is_host_id(word: &str) -> bool {
    word.len() == 36 && word.split('-').count() == 5
}

pub fn is_state(word: &str) -> bool {
    STATES.contains(&word)
}

/// After a long rack name, there is no space before the status: “us-central1-aUp”.
pub fn status_at_end(word: &str) -> Option<&'static str> {
    ["Up", "Down", "?"].into_iter().find(|status| word.ends_with(status))
}

/// nodetool's units are powers of 1,024, however it spells them.
const LOAD: Notation = Notation::strict(&[
    ("b bytes", Unit::BYTE),
    ("kb kib", Unit::KIBIBYTE),
    ("mb mib", Unit::MEBIBYTE),
    ("gb gib", Unit::GIBIBYTE),
    ("tb tib", Unit::TEBIBYTE),
]);

/// The words that follow a load such as “105.94 KiB” or “?”.
pub fn after_load<'a, 'b>(words: &'a [&'b str]) -> &'a [&'b str] {
    let has_unit = words
        .get(1)
        .is_some_and(|word| LOAD.unit(&word.trim_end_matches('*').to_ascii_lowercase()).is_some());
    let load_words = if has_unit { 2 } else { 1 };
    words.get(load_words..).unwrap_or_default()
}

fn load_bytes(load: &str) -> Option<f64> {
    let load = load.replace('*', "").to_ascii_lowercase();
    let separators = if load.contains('.') { Separators::Printed } else { Separators::Ungrouped };
    let size = LOAD.with_separators(separators).parse(&load).ok()?;
    size.unit?.convert(size.number.value, Unit::BYTE)
}

fn status_of(word: &str) -> Option<Status> {
    match word {
        "U" | "Up" => Some(Status::Up),
        // ScyllaDB prints X for a node that is down and excluded for good.
        "D" | "X" | "Down" => Some(Status::Down),
        "?" => Some(Status::Unknown),
        _ => None,
    }
}

/// The state with this initial, such as “Normal” for the N of “UN”.
fn state_of(letter: &str) -> Option<&'static str> {
    STATES.into_iter().chain(["?"]).find(|state| &state[..1] == letter)
}

impl<'a> Node<'a> {
    /// Parses a row in either format. Returns `None` if it is not about a node.
    pub fn of(row: &'a Row, words: &[&'a str]) -> Option<Node<'a>> {
        // In a log, other words come before the row.
        let is_start = |cells: &[&str]| {
            matches!(cells[0], "UN" | "UJ" | "UL" | "DN" | "DJ" | "DL") && cells[1].contains('.')
        };
        let start = words.windows(6).position(is_start).unwrap_or(0);
        Node::of_status(row, &words[start..]).or_else(|| Node::of_ring(row, words))
    }

    /// “10.0.0.1  rack1  Up  Normal  105.94 KiB  33.3%  -9223372036854775808”.
    fn of_ring(row: &'a Row, words: &[&'a str]) -> Option<Node<'a>> {
        let (before, after) = words.split_at(words.iter().position(|word| is_state(word))?);
        let ([address, places @ .., status], [state, rest @ ..]) = (before, after) else {
            return None;
        };

        let (rack, status) = status.split_at(status.len() - status_at_end(status)?.len());
        let mut node = Node { address: row.cell(address, "Address"), ..Node::default() };
        let places: Vec<_> =
            places.iter().copied().chain([rack]).filter(|place| !place.is_empty()).collect();
        match places[..] {
            [centre, rack, ..] => {
                node.centre = Some(row.cell(centre, "Datacenter").value);
                node.rack = row.cell(rack, "Rack");
            }
            [rack] => node.rack = row.cell(rack, "Rack"),
            [] => {}
        }
        node.status = Located { value: status_of(status)?, at: row.mark(status, "Status") };
        node.state = row.cell(state, "State");

        let rest = node.take_load(row, rest);
        let rest = node.take_share(row, rest);
        let is_bytes = |word: &&str| {
            word.starts_with("Token(")
                || (word.len() > 7 && word.chars().all(|c| c.is_ascii_hexdigit()))
        };
        node.is_byte_ordered = node.take_token(row, rest).first().is_some_and(is_bytes);
        Some(node)
    }

    /// “UN  10.0.0.1  99.10 KiB  256  51.2%  HOST-ID  rack1”. Without virtual nodes, the token
    /// follows the host ID.
    fn of_status(row: &'a Row, words: &[&'a str]) -> Option<Node<'a>> {
        let [code, address, rest @ ..] = words else { return None };
        let (status, state) = code.trim_matches(['*', '`']).split_at_checked(1)?;
        let status = status_of(status)?;
        let state = state_of(state)?;

        // Skip to the load. One more word may come between the address and it.
        let is_load =
            |word: &&str| word.starts_with(|c: char| c.is_ascii_digit() || "?*".contains(c));
        let rest = match rest.iter().take(2).position(is_load) {
            Some(load) => &rest[load..],
            None if address.contains('.') => rest,
            None => return None,
        };

        let at = row.mark(code, "Status and state");
        let mut node = Node { address: row.cell(address, "Address"), ..Node::default() };
        node.status = Located { value: status, at };
        node.state = Located { value: state, at };

        let mut rest = node.take_load(row, rest);
        node.has_tablets = matches!(rest, ["?", share, ..] if is_share(share));
        if let [count, after @ ..] = rest {
            let tokens = count.parse::<u16>();
            if tokens.is_ok() || node.has_tablets {
                node.token_count =
                    Located { value: tokens.unwrap_or(0).into(), at: row.mark(count, "Tokens") };
                rest = after;
            }
        }

        rest = node.take_share(row, rest);
        if let [id, after @ ..] = rest
            && (!after.is_empty() || id.bytes().take(4).all(|byte| byte.is_ascii_hexdigit()))
        {
            node.host_id = row.cell(id, "Host ID");
            rest = if node.token_count.at == Span::default() {
                node.take_token(row, after)
            } else {
                after
            };
        }
        node.rack = rest.first().map(|rack| row.cell(rack, "Rack")).unwrap_or_default();
        Some(node)
    }

    /// Like the other `take_` methods, reads its cell from the start of `words` and returns the
    /// rest.
    fn take_load<'w>(&mut self, row: &'a Row, words: &'w [&'a str]) -> &'w [&'a str] {
        let rest = after_load(words);
        self.load = row.cell(row.joined(&words[..words.len() - rest.len()]), "Load");
        self.load_bytes = load_bytes(self.load.value);
        rest
    }

    fn take_share<'w>(&mut self, row: &Row, words: &'w [&'a str]) -> &'w [&'a str] {
        let Some(share) = words.first().filter(|word| is_share(word)) else { return words };
        self.owns_percent = Located { value: per_cent(share), at: row.mark(share, "Owns") };
        &words[1..]
    }

    fn take_token<'w>(&mut self, row: &Row, words: &'w [&'a str]) -> &'w [&'a str] {
        let Some(token) = words.first().and_then(|word| token(word)) else { return words };
        self.tokens.push(token);
        self.token_count = Located { value: 1, at: row.mark(words[0], "Token") };
        &words[1..]
    }

    /// Whether the address may belong to several nodes: “10.0.x.x”, “<ip>”.
    pub fn is_masked(&self) -> bool {
        let mut parts = self.address.value.split('.');
        !self.address.value.contains(|c: char| c.is_ascii_digit())
            || parts.any(|part| part.chars().all(|c| "xX*#_?".contains(c)))
    }

    /// Whether the address is neither masked nor a host name, and has no port.
    pub fn has_ip_address(&self) -> bool {
        let consists_of = |signs: &str| self.address.value.chars().all(|c| signs.contains(c));
        !self.is_masked() && (consists_of("0123456789.") || consists_of("0123456789abcdef:"))
    }

    /// The host ID, unless it is masked.
    pub fn identity(&self) -> Option<&str> {
        Some(self.host_id.value).filter(|id| is_host_id(id) && !id.contains(['x', 'X', '*']))
    }

    /// Whether a node of another listing is this one. Its address may have changed, or be masked.
    pub fn is_same(&self, other: &Node) -> bool {
        match (self.identity(), other.identity()) {
            (Some(id), Some(other_id)) => id == other_id,
            _ => self.name == other.name,
        }
    }

    /// Whether a row of `nodetool ring` has a further token of this node. Formats with a DC column
    /// list a node once.
    pub fn is_continued_by(&self, row: &Node) -> bool {
        let looks_alike = self.address.value == row.address.value
            && self.rack.value == row.rack.value
            && self.load.value == row.load.value;
        if !self.is_masked() {
            return looks_alike;
        }
        looks_alike && self.centre.is_none() && self.owns_percent.value == row.owns_percent.value
    }

    /// If the node has a symptom that `states.tsv` names, returns the cell that shows it.
    pub fn showing(&self, symptom: &str) -> Option<Span> {
        let status = self.status.value;
        let state = self.state.value;
        match symptom {
            "unknown status" => {
                (status == Status::Unknown || state == "?").then_some(self.status.at)
            }
            "unknown load" => {
                (self.load.value == "?" && status == Status::Up).then_some(self.load.at)
            }
            "shared address" => (self.name != self.address.value).then_some(self.address.at),
            "merged mask" => (self.is_masked() && self.tokens.len() > 1).then_some(self.address.at),
            "tablets" => self.has_tablets.then_some(self.token_count.at),
            _ => [self.state, self.rack]
                .iter()
                .find(|cell| cell.value == symptom)
                .map(|cell| cell.at),
        }
    }

    pub fn is_down(&self) -> bool {
        self.status.value == Status::Down
    }
}
