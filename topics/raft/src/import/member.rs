//! What one member of an etcd cluster says about itself.

use explainer::own_data::Located;
use parsers::named_rows::Row;
use quantity::{Notation, Unit};

/// Asking the members one after another does not explain a lag of this many entries.
const LARGE_LAG: u64 = 1_000;

#[derive(Clone)]
pub struct Member {
    pub name: String,
    /// `None` if it is masked.
    pub id: Option<u64>,
    pub is_leader: bool,
    pub is_learner: bool,
    pub knows_no_leader: bool,
    pub term: Located<u64>,
    pub committed: Located<u64>,
    /// Before etcd 3.4, which does not print it, this is `committed`.
    pub applied: Located<u64>,
    pub row: Row,
}

impl Member {
    pub fn read(row: &Row) -> Option<Member> {
        let is_json = row.has("member_id");
        let own_id = &row.cell("member_id").text;
        // JSON leaves out each field whose value is 0, false or empty.
        let follows_nobody = is_json && (row.is("leader", "") || row.is("leader", "0"));
        let committed = row.read("RAFT INDEX", integer)?;
        Some(Member {
            name: row.get("ENDPOINT")?.brief(),
            id: integer(own_id).or(hexadecimal(own_id)).or(hexadecimal(&row.cell("ID").text)),
            is_leader: if is_json {
                row.is("leader", own_id)
            } else {
                row.read("IS LEADER", flag)?.value
            },
            is_learner: row.is("IS LEARNER", "true"),
            knows_no_leader: follows_nobody
                || row.all("ERRORS").any(|error| error.text.contains("no leader")),
            term: row.read("RAFT TERM", integer)?,
            committed,
            applied: if row.has("RAFT APPLIED INDEX") {
                row.read("RAFT APPLIED INDEX", integer)?
            } else {
                committed
            },
            row: row.clone(),
        })
    }

    pub fn revision(&self) -> Option<Located<u64>> {
        self.row.read("revision", integer)
    }

    pub fn bytes(&self, column: &'static str) -> Option<Located<u64>> {
        self.row.read(column, |text| integer(text).or(size(text)))
    }

    pub fn is_far_ahead_of(&self, index: u64) -> bool {
        self.committed.value.saturating_sub(index) >= (self.committed.value / 2).clamp(1, LARGE_LAG)
    }

    /// An id alone proves nothing: all servers that were started alone with the defaults have the
    /// same.
    pub fn is_same_member(&self, other: &Member) -> bool {
        self.id.is_some()
            && (self.id, self.is_leader, self.term.value)
                == (other.id, other.is_leader, other.term.value)
            && ["cluster_id", "VERSION"]
                .into_iter()
                .all(|it| self.row.cell(it).text == other.row.cell(it).text)
            && !self.is_far_ahead_of(other.committed.value)
            && !other.is_far_ahead_of(self.committed.value)
    }

    pub fn is_same_endpoint(&self, other: &Member) -> bool {
        self.id == other.id && self.row.is("ENDPOINT", &other.row.cell("ENDPOINT").text)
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
fn size(text: &str) -> Option<u64> {
    let size = Notation::printed(&[])
        .parse(&text.to_ascii_uppercase())
        .ok()
        .filter(|size| size.unit.is_some())?
        .in_unit(Unit::BYTE)?;
    Some(size as u64)
}

/// Without `-w table`, etcdctl prints no header.
pub fn implied_header(values: &[&str]) -> Option<Vec<&'static str>> {
    match values {
        [_, "started" | "unstarted", ..] => {
            Some(vec!["ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"])
        }
        _ => status_header(values),
    }
}

/// etcd 3.4 has added the learner, the applied index and the errors, and 3.6 more sizes and the
/// downgrade.
pub fn status_header(values: &[&str]) -> Option<Vec<&'static str>> {
    let (storage, raft) = values.split_at(values.iter().position(|value| flag(value).is_some())?);
    storage.iter().find_map(|value| size(value)).filter(|_| values[0].contains(':'))?;
    let mut header = vec!["ENDPOINT", "ID", "VERSION"];
    match storage.len() {
        4 => header.push("DB SIZE"),
        5 => header.extend(["DB SIZE", "IN USE"]),
        _ => header.extend([
            "STORAGE VERSION",
            "DB SIZE",
            "IN USE",
            "PERCENTAGE NOT IN USE",
            "QUOTA",
        ]),
    }
    header.resize(storage.len(), "");
    match raft.len() {
        3 => header.extend(["IS LEADER", "RAFT TERM", "RAFT INDEX"]),
        5.. => header.extend([
            "IS LEADER",
            "IS LEARNER",
            "RAFT TERM",
            "RAFT INDEX",
            "RAFT APPLIED INDEX",
        ]),
        _ => return None,
    }
    let downgrade =
        flag(raft.last()?).map_or(&[][..], |_| &["DOWNGRADE TARGET VERSION", "DOWNGRADE ENABLED"]);
    header.resize(values.len() - downgrade.len(), "ERRORS");
    Some([&header, downgrade].concat())
}
