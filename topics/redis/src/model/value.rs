//! The five basic types, and the encodings that `OBJECT ENCODING` names.
//!
//! Redis *packs* a small collection into one block of bytes, a listpack, or an intset if it holds
//! only integers. Beyond the limits below, it becomes a hash table for good. The model keeps the
//! data in vectors, and only tracks which encoding Redis would use.

use super::Bytes;
use super::numbers::integer;
use super::sorted_set::SortedSet;

pub const MAX_PACKED_LENGTH: usize = 64;
pub const LISTPACK_FRAME_BYTES: usize = 7;
const MAX_EMBEDDED_LENGTH: usize = 44;
const MOST_IN_INTSET: usize = 512;
const MOST_PACKED_MEMBERS: usize = 128;
pub const MOST_PACKED_FIELDS: usize = 512;

#[derive(Clone, Hash)]
pub enum Value {
    /// `is_edited` means that `APPEND` has changed it, after which its encoding is `raw`.
    Text {
        bytes: Bytes,
        is_edited: bool,
    },
    List(Vec<Bytes>),
    Hash(Fields),
    Set(Set),
    Sorted(SortedSet),
}

impl Value {
    pub fn text(bytes: &[u8]) -> Value {
        Value::Text { bytes: bytes.to_vec(), is_edited: false }
    }

    pub fn type_name(&self) -> &'static str {
        match self {
            Value::Text { .. } => "string",
            Value::List(_) => "list",
            Value::Hash(_) => "hash",
            Value::Set(_) => "set",
            Value::Sorted(_) => "zset",
        }
    }

    pub fn encoding(&self) -> &'static str {
        match self {
            Value::Text { bytes, is_edited } if *is_edited || bytes.len() > MAX_EMBEDDED_LENGTH => {
                "raw"
            }
            Value::Text { bytes, .. } if integer(bytes).is_some() => "int",
            Value::Text { .. } => "embstr",
            Value::Set(Set { encoding: SetEncoding::Integers, .. }) => "intset",
            Value::Set(Set { encoding: SetEncoding::Table, .. })
            | Value::Hash(Fields { is_unpacked: true, .. }) => "hashtable",
            Value::Sorted(set) if set.is_unpacked => "skiplist",
            _ => "listpack",
        }
    }

    pub fn count(&self) -> usize {
        match self {
            Value::Text { .. } => 1,
            Value::List(items) => items.len(),
            Value::Hash(fields) => fields.pairs.len(),
            Value::Set(set) => set.members.len(),
            Value::Sorted(set) => set.list.count(),
        }
    }
}

#[derive(Clone, Default, Hash)]
pub struct Fields {
    pub pairs: Vec<[Bytes; 2]>,
    pub is_unpacked: bool,
}

impl Fields {
    pub fn get(&self, field: &[u8]) -> Option<&Bytes> {
        self.pairs.iter().find(|[name, _]| name == field).map(|[_, value]| value)
    }

    pub fn put(&mut self, field: &[u8], value: &[u8]) {
        match self.pairs.iter_mut().find(|[name, _]| name == field) {
            Some([_, known]) => *known = value.to_vec(),
            None => self.pairs.push([field.to_vec(), value.to_vec()]),
        }
        self.is_unpacked |= field.len().max(value.len()) > MAX_PACKED_LENGTH
            || self.pairs.len() > MOST_PACKED_FIELDS;
    }
}

#[derive(Clone, Copy, Default, PartialEq, Hash)]
pub enum SetEncoding {
    #[default]
    Integers,
    Packed,
    Table,
}

#[derive(Clone, Default, Hash)]
pub struct Set {
    pub members: Vec<Bytes>,
    pub encoding: SetEncoding,
}

impl Set {
    pub fn add(&mut self, members: &[Bytes]) {
        if self.members.is_empty() && members.first().is_some_and(|first| integer(first).is_none())
        {
            self.encoding = SetEncoding::Packed;
        }
        // Redis makes room before it knows how many of them are duplicates.
        self.make_room(members.len());
        for member in members {
            if self.members.contains(member) {
                continue;
            }
            let mut place = self.members.len();
            if member.len() > MAX_PACKED_LENGTH {
                self.encoding = SetEncoding::Table;
            } else if self.encoding == SetEncoding::Integers {
                // An intset is sorted.
                match integer(member) {
                    None => self.encoding = SetEncoding::Packed,
                    value => place = self.members.partition_point(|other| integer(other) < value),
                }
            }
            self.members.insert(place, member.clone());
            self.make_room(self.members.len());
        }
    }

    /// Turns the set into a hash table if its encoding cannot hold `count` members.
    fn make_room(&mut self, count: usize) {
        let is_intset = self.encoding == SetEncoding::Integers;
        let capacity = if is_intset { MOST_IN_INTSET } else { MOST_PACKED_MEMBERS };
        if count > capacity {
            self.encoding = SetEncoding::Table;
        }
    }
}

/// An entry has a header, its data, and its own length for those who read backwards.
pub fn listpack_entry_bytes(bytes: &[u8]) -> usize {
    let forward = match (integer(bytes), bytes.len()) {
        (Some(0..128), _) => 1,
        (Some(-0x1000..0x1000), _) => 2,
        (Some(-0x8000..0x8000), _) => 3,
        (Some(-0x80_0000..0x80_0000), _) => 4,
        (Some(-0x8000_0000..0x8000_0000), _) => 5,
        (Some(_), _) => 9,
        (None, length @ ..64) => 1 + length,
        (None, length @ ..4096) => 2 + length,
        (None, length) => 5 + length,
    };
    forward + if forward < 128 { 1 } else { 2 }
}
