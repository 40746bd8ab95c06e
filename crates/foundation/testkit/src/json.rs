//! Reads recorded answers: `case.u32("depth")`, `step.text(0)`. If a field is missing, has another
//! type or is out of range, the test fails at the line that asked, with the field's name. For a
//! field that may be absent, use `serde_json`'s own `case["burst"].as_u64()`.

use serde_json::value::Index;
use serde_json::{Map, Value};
use std::fmt::Debug;

/// A failure quotes at most this many characters of a value.
const QUOTED_CHARS: usize = 200;

/// A field's name in an object, or a position in a list.
pub trait Key: Index + Debug {}

impl<K: Index + Debug> Key for K {}

/// A type that a JSON value converts to. Whole numbers are never rounded or cut off.
pub trait FromJson<'a>: Sized {
    /// The type in a failure's words.
    fn expected() -> String;
    fn from_json(value: &'a Value) -> Option<Self>;
}

macro_rules! from_json {
    ($($type:ty: $expected:expr, $convert:expr;)+) => {
        $(impl<'a> FromJson<'a> for $type {
            fn expected() -> String {
                $expected.into()
            }
            fn from_json(value: &'a Value) -> Option<Self> {
                $convert(value)
            }
        })+
    };
    ($($whole:ty),+) => {
        from_json! {
            $($whole: concat!("a whole number of type ", stringify!($whole)), whole_number;)+
        }
    };
}

from_json!(u8, u16, u32, u64, usize, i32, i64);
from_json! {
    f64: "a number", Value::as_f64;
    bool: "true or false", Value::as_bool;
    &'a str: "a text", Value::as_str;
    &'a [Value]: "a list", |value: &'a Value| value.as_array().map(Vec::as_slice);
    &'a Map<String, Value>: "an object", Value::as_object;
}

fn whole_number<T: TryFrom<i128>>(value: &Value) -> Option<T> {
    value.as_number()?.as_i128()?.try_into().ok()
}

impl<'a, T: FromJson<'a>> FromJson<'a> for Vec<T> {
    fn expected() -> String {
        format!("a list in which each item is {}", T::expected())
    }
    fn from_json(value: &'a Value) -> Option<Self> {
        value.as_array()?.iter().map(T::from_json).collect()
    }
}

macro_rules! fields {
    ($($name:ident -> $type:ty),+) => {
        $(#[track_caller]
        fn $name(&self, key: impl Key) -> $type {
            self.field(key)
        })+
    };
}

pub trait Json {
    /// Converts the value itself. Prefer the methods with a key, whose failures name the field.
    #[track_caller]
    fn to<'a, T: FromJson<'a>>(&'a self) -> T;

    #[track_caller]
    fn field<'a, T: FromJson<'a>>(&'a self, key: impl Key) -> T;

    fields!(u8 -> u8, u16 -> u16, u32 -> u32, u64 -> u64, usize -> usize);
    fields!(i32 -> i32, i64 -> i64, f64 -> f64);
    fields!(bool -> bool, text -> &str, list -> &[Value], object -> &Map<String, Value>);

    #[track_caller]
    fn list_of<'a, T: FromJson<'a>>(&'a self, key: impl Key) -> Vec<T> {
        self.field(key)
    }

    /// The items of a value that is itself a list.
    #[track_caller]
    fn items(&self) -> &[Value] {
        self.to()
    }

    /// The fields of a value that is itself an object.
    #[track_caller]
    fn entries(&self) -> &Map<String, Value> {
        self.to()
    }
}

impl Json for Value {
    fn to<'a, T: FromJson<'a>>(&'a self) -> T {
        let Some(converted) = T::from_json(self) else {
            panic!("{} is not {}", short_quote(self), T::expected())
        };
        converted
    }

    fn field<'a, T: FromJson<'a>>(&'a self, key: impl Key) -> T {
        let Some(value) = self.get(&key) else {
            panic!("field {key:?} is missing in {}", short_quote(self))
        };
        let Some(converted) = T::from_json(value) else {
            panic!("field {key:?} must be {}, but is {}", T::expected(), short_quote(value))
        };
        converted
    }
}

fn short_quote(value: &Value) -> String {
    let mut text = value.to_string();
    if let Some((end, _)) = text.char_indices().nth(QUOTED_CHARS) {
        text.replace_range(end.., "…");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn fields_are_read_by_name_and_by_position() {
        let case = json!({ "id": u64::MAX, "step": ["put", -3, 2], "keys": [1, 2] });
        assert_eq!((case.u64("id"), case.list_of::<u8>("keys")), (u64::MAX, vec![1, 2]));
        let step = &case["step"];
        assert_eq!(
            (step.text(0), step.i32(1), step.f64(2), step.items().len()),
            ("put", -3, 2.0, 3)
        );
    }

    #[test]
    fn no_number_is_rounded_or_cut_off_and_no_item_is_skipped() {
        for value in [json!(256), json!(-1), json!(1.5), json!("1"), json!(null)] {
            assert_eq!(u8::from_json(&value), None);
            assert_eq!(Vec::<u8>::from_json(&json!([1, value])), None);
        }
    }

    #[test]
    #[should_panic(expected = r#"field "depth" is missing in {"pages":3}"#)]
    fn a_missing_field_is_named() {
        json!({ "pages": 3 }).u32("depth");
    }

    #[test]
    #[should_panic(expected = r#"field "pages" must be a whole number of type u8, but is 300"#)]
    fn a_field_of_another_type_is_named() {
        json!({ "pages": 300 }).u8("pages");
    }

    #[test]
    #[should_panic(expected = "é… is not a list")]
    fn a_long_value_is_shortened() {
        json!("é".repeat(QUOTED_CHARS)).items();
    }
}
