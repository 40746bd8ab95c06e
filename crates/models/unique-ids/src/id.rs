//! Parses and prints an id of any supported kind, and says which of its bits mean what.

use super::{Layout, object_id, ulid, uuid};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Id {
    /// A bare number, which says neither where its fields are nor what its epoch is.
    Number(u64),
    Uuid(u128),
    Ulid(u128),
    /// An ObjectId of MongoDB.
    Object(u128),
}

/// What a group of bits in an id is used for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Unused,
    Time,
    Machine,
    Sequence,
    Random,
    /// A UUID's version, or its variant.
    Version,
    /// Bits of unknown meaning, such as a hash.
    Opaque,
}

/// A role, and the number of its bits.
pub type Field = (Role, u32);

impl Layout {
    /// The fields of all 64 bits, the most significant first.
    pub fn fields(&self) -> [Field; 4] {
        [
            (Role::Unused, u64::BITS - self.width()),
            (Role::Time, self.time_bits()),
            (Role::Machine, self.machine_bits()),
            (Role::Sequence, self.sequence_bits()),
        ]
    }
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|letter| letter.is_ascii_digit())
}

/// Removes the braces and the `urn:uuid:` that a UUID may be written with.
fn without_uuid_wrapper(text: &str) -> &str {
    let in_braces = text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}'));
    let text = in_braces.unwrap_or(text);
    text.strip_prefix("urn:uuid:").unwrap_or(text)
}

/// The error message for a text in lower case that is no id.
fn why_unreadable(text: &str) -> &'static str {
    if text.split_once("e+").is_some_and(|(_, exponent)| is_digits(exponent)) {
        "this number has an exponent, so its last digits are lost; export the ids as text"
    } else if text.split(['.', ',']).all(is_digits) {
        "this number has a point or a comma; export the ids as text, in plain digits"
    } else if text.strip_prefix('-').is_some_and(is_digits) {
        "this number is negative; write the id as an unsigned number"
    } else {
        "expected a number in plain digits, a UUID, a ULID or an ObjectId"
    }
}

impl Id {
    /// Reads a decimal number, a UUID, a ULID or an ObjectId. The error says what is wrong.
    pub fn parse(text: &str) -> Result<Id, &'static str> {
        let object_id = object_id::parse(text).map(Id::Object);
        if is_digits(text) {
            // An ObjectId can happen to consist of decimal digits alone.
            let number = text.parse().ok().map(Id::Number);
            return number.or(object_id).ok_or("this number has more than 64 bits");
        }
        if let Some(object_id) = object_id {
            return Ok(object_id);
        }

        let lowercase = text.to_ascii_lowercase();
        if let Some(uuid) = uuid::parse(without_uuid_wrapper(&lowercase)) {
            return Ok(Id::Uuid(uuid));
        }

        let looks_like_ulid =
            text.len() == ulid::LENGTH && text.bytes().all(|letter| letter.is_ascii_alphanumeric());
        if looks_like_ulid {
            return ulid::parse(text)
                .map(Id::Ulid)
                .ok_or("a ULID begins with a digit from 0 to 7, and has no I, L, O or U");
        }
        Err(why_unreadable(&lowercase))
    }

    pub fn text(self) -> String {
        match self {
            Id::Number(number) => number.to_string(),
            Id::Uuid(bits) => uuid::text(bits),
            Id::Ulid(bits) => ulid::text(bits),
            Id::Object(bits) => object_id::text(bits),
        }
    }

    pub fn bits(self) -> u128 {
        match self {
            Id::Number(number) => number.into(),
            Id::Uuid(bits) | Id::Ulid(bits) | Id::Object(bits) => bits,
        }
    }

    /// The time in the id, if it has one. A number has one only if its layout is known.
    pub fn unix_ms(self, layout: Option<&Layout>) -> Option<i64> {
        match self {
            Id::Number(number) => i64::try_from(layout?.split(number).unix_ms).ok(),
            Id::Uuid(bits) => uuid::unix_ms(bits),
            Id::Ulid(bits) => Some(ulid::unix_ms(bits) as i64),
            Id::Object(bits) => Some(object_id::unix_ms(bits)),
        }
    }

    /// The fields, the most significant first. `layout` is that of a number.
    pub fn fields(self, layout: &Layout) -> Vec<Field> {
        use Role::{Machine, Opaque, Random, Sequence, Time, Version};

        // A UUID has 48 bits, the version, 12 more bits, the variant, and the remaining 62.
        let around_version = |first, second, rest: &[Field]| {
            [&[(first, 48), (Version, 4), (second, 12), (Version, 2)], rest].concat()
        };
        match self {
            Id::Number(_) => layout.fields().into(),
            Id::Ulid(_) => vec![(Time, 48), (Random, ulid::RANDOM_BITS)],
            Id::Object(_) => vec![
                (Time, object_id::TIME_BITS),
                (Random, object_id::PROCESS_BITS),
                (Sequence, object_id::COUNTER_BITS),
            ],
            Id::Uuid(bits) => match uuid::version(bits) {
                Some(1 | 6) => around_version(Time, Time, &[(Sequence, 14), (Machine, 48)]),
                Some(4) => around_version(Random, Random, &[(Random, 62)]),
                Some(7) => around_version(Time, Random, &[(Random, 62)]),
                Some(_) => around_version(Opaque, Opaque, &[(Opaque, 62)]),
                None => vec![(Opaque, 128)],
            },
        }
    }
}
