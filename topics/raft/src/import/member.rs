//! Reads what one member of an etcd cluster says about itself: one row of `etcdctl endpoint
//! status`. In etcd 3.5, and without `-w table`, a row looks like the second line here:
//!
//! ```text
//! ENDPOINT, ID, VERSION, DB SIZE, IS LEADER, IS LEARNER, RAFT TERM, RAFT INDEX, APPLIED, ERRORS
//! 10.0.0.2:2379, 9a40c6e1d7258b3f, 3.5.17, 25 MB, true, false, 7, 90412, 90412,
//! ```
//!
//! `fields.tsv` maps the keys of the JSON output to the same column names. The names in lower case
//! exist only in JSON. A `Located` value also knows its place in the paste, for highlighting.

use explainer::own_data::Located;
use parsers::named_rows::Row;
use quantity::{Notation, Unit};

/// Asking the members one after another does not explain a lag of this many entries.
const LARGE_LAG: u64 = 1_000;

#[derive(Clone)]
pub struct Member {
    /// How findings call the member: its endpoint, unless several members have the same endpoint.
    pub name: String,
    /// `None` if the user has masked it.
    pub id: Option<u64>,
    pub is_leader: bool,
    pub is_learner: bool,
    pub knows_no_leader: bool,
    pub term: Located<u64>,
    /// The index of the last entry that it knows to be committed.
    pub committed: Located<u64>,
    /// The index of the last entry that it has applied. Before etcd 3.4, which does not print it,
    /// this is `committed`.
    pub applied: Located<u64>,
    pub row: Row,
}

impl Member {
    /// `None` if a necessary cell is missing or damaged.
    pub fn read(row: &Row) -> Option<Member> {
        // JSON has decimal ids, and names the leader's id in place of a flag.
        let is_json = row.has("member_id");
        let json_id = &row.cell("member_id").text;
        let id = integer(json_id).or(hexadecimal(json_id)).or(hexadecimal(&row.cell("ID").text));
        let is_leader =
            if is_json { row.is("leader", json_id) } else { row.read("IS LEADER", flag)?.value };

        // JSON leaves out each field whose value is 0, false or empty.
        let names_no_leader = is_json && (row.is("leader", "") || row.is("leader", "0"));
        let reports_no_leader = row.all("ERRORS").any(|error| error.text.contains("no leader"));

        let committed = row.read("RAFT INDEX", integer)?;
        let applied = if row.has("RAFT APPLIED INDEX") {
            row.read("RAFT APPLIED INDEX", integer)?
        } else {
            committed
        };

        Some(Member {
            name: row.get("ENDPOINT")?.brief(),
            id,
            is_leader,
            is_learner: row.is("IS LEARNER", "true"),
            knows_no_leader: names_no_leader || reports_no_leader,
            term: row.read("RAFT TERM", integer)?,
            committed,
            applied,
            row: row.clone(),
        })
    }

    /// The version of its key-value store, which counts the changes to it. Only JSON has this.
    pub fn revision(&self) -> Option<Located<u64>> {
        self.row.read("revision", integer)
    }

    /// A size, which is a plain number in JSON and has a unit in a table.
    pub fn bytes(&self, column: &'static str) -> Option<Located<u64>> {
        self.row.read(column, |text| integer(text).or(size_with_unit(text)))
    }

    /// Whether `index` is `LARGE_LAG` entries behind its commit index, or half of a short log.
    pub fn is_far_ahead_of(&self, index: u64) -> bool {
        let lead = self.committed.value.saturating_sub(index);
        let threshold = (self.committed.value / 2).clamp(1, LARGE_LAG);
        lead >= threshold
    }

    /// Whether both have the same known id.
    pub fn shares_id_with(&self, other: &Member) -> bool {
        self.id.is_some() && self.id == other.id
    }

    /// Whether two rows come from one member. An id alone does not prove that: all servers that
    /// were started alone with the default settings have the same id.
    pub fn is_same_member(&self, other: &Member) -> bool {
        let agree_on = |column| self.row.cell(column).text == other.row.cell(column).text;
        let has_same_role =
            self.is_leader == other.is_leader && self.term.value == other.term.value;
        let has_similar_log = !self.is_far_ahead_of(other.committed.value)
            && !other.is_far_ahead_of(self.committed.value);
        self.shares_id_with(other)
            && has_same_role
            && has_similar_log
            && agree_on("cluster_id")
            && agree_on("VERSION")
    }

    pub fn is_same_endpoint(&self, other: &Member) -> bool {
        self.id == other.id && self.row.is("ENDPOINT", &other.row.cell("ENDPOINT").text)
    }

    /// Whether both rows have a value in this column, and the values differ.
    pub fn disagrees_on(&self, other: &Member, column: &'static str) -> bool {
        let cells = self.row.get(column).zip(other.row.get(column));
        cells.is_some_and(|(own_cell, other_cell)| own_cell.text != other_cell.text)
    }
}

fn integer(text: &str) -> Option<u64> {
    text.parse().ok()
}

fn flag(text: &str) -> Option<bool> {
    text.to_ascii_lowercase().parse().ok()
}

fn hexadecimal(text: &str) -> Option<u64> {
    u64::from_str_radix(text, 16).ok()
}

/// A size such as “2.1 GB”, in bytes.
fn size_with_unit(text: &str) -> Option<u64> {
    let upper_case = text.to_ascii_uppercase();
    let size = Notation::printed(&[]).parse(&upper_case).ok();
    let bytes = size.filter(|size| size.unit.is_some())?.in_unit(Unit::BYTE)?;
    Some(bytes as u64)
}

/// The column names for a row of `member list` or `endpoint status`. Without `-w table`, etcdctl
/// prints no header.
pub fn implied_header(values: &[&str]) -> Option<Vec<&'static str>> {
    match values {
        [_, "started" | "unstarted", ..] => {
            Some(vec!["ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"])
        }
        _ => status_header(values),
    }
}

/// The column names for a row of `endpoint status`, or `None` if it is no such row. The columns
/// depend on the version of etcd, which is recognised by their number.
pub fn status_header(values: &[&str]) -> Option<Vec<&'static str>> {
    // The first flag, IS LEADER, separates the columns about storage from those about Raft.
    let first_flag = values.iter().position(|value| flag(value).is_some())?;
    let (storage, raft) = values.split_at(first_flag);
    let has_size = storage.iter().any(|value| size_with_unit(value).is_some());
    let starts_with_address = values[0].contains(':');
    if !has_size || !starts_with_address {
        return None;
    }

    // etcd 3.6 has added more sizes.
    let mut header = vec!["ENDPOINT", "ID", "VERSION"];
    header.extend_from_slice(match storage.len() {
        4 => &["DB SIZE"],
        5 => &["DB SIZE", "IN USE"],
        _ => &["STORAGE VERSION", "DB SIZE", "IN USE", "PERCENTAGE NOT IN USE", "QUOTA"],
    });
    header.resize(storage.len(), "");

    // etcd 3.4 has added the learner, the applied index and the errors.
    header.extend_from_slice(match raft.len() {
        3 => &["IS LEADER", "RAFT TERM", "RAFT INDEX"],
        5.. => &["IS LEADER", "IS LEARNER", "RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX"],
        _ => return None,
    });

    // Errors can contain commas, so they take all cells up to the two last ones of etcd 3.6.
    let ends_with_flag = flag(raft.last()?).is_some();
    let downgrade: &[&str] =
        if ends_with_flag { &["DOWNGRADE TARGET VERSION", "DOWNGRADE ENABLED"] } else { &[] };
    header.resize(values.len() - downgrade.len(), "ERRORS");
    header.extend_from_slice(downgrade);
    Some(header)
}
