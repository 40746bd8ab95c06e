//! An id as people write it, and its fields.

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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Unused,
    Time,
    Machine,
    Sequence,
    Random,
    /// A UUID's version, or its variant.
    Version,
    /// Bits whose meaning the id does not tell, such as a hash.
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

impl Id {
    /// Reads a decimal number, a UUID, a ULID or an ObjectId. The error says what is wrong.
    pub fn parse(text: &str) -> Result<Id, &'static str> {
        let is_digits =
            |text: &str| !text.is_empty() && text.bytes().all(|letter| letter.is_ascii_digit());
        let lower = text.to_ascii_lowercase();
        let bare =
            lower.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')).unwrap_or(&lower);
        let object = object_id::parse(text).map(Id::Object);
        if is_digits(text) {
            text.parse().ok().map(Id::Number).or(object).ok_or("this number has more than 64 bits")
        } else if let Some(object) = object {
            Ok(object)
        } else if let Some(uuid) = uuid::parse(bare.strip_prefix("urn:uuid:").unwrap_or(bare)) {
            Ok(Id::Uuid(uuid))
        } else if text.len() == ulid::LENGTH
            && text.bytes().all(|letter| letter.is_ascii_alphanumeric())
        {
            ulid::parse(text)
                .map(Id::Ulid)
                .ok_or("a ULID begins with a digit from 0 to 7, and has no I, L, O or U")
        } else if lower.split_once("e+").is_some_and(|(_, exponent)| is_digits(exponent)) {
            Err("this number has an exponent, so its last digits are lost; export the ids as text")
        } else if text.split(['.', ',']).all(is_digits) {
            Err("this number has a point or a comma; export the ids as text, in plain digits")
        } else if text.strip_prefix('-').is_some_and(is_digits) {
            Err("this number is negative; write the id as an unsigned number")
        } else {
            Err("expected a number in plain digits, a UUID, a ULID or an ObjectId")
        }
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
