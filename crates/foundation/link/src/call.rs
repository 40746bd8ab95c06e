//! A serde format that encodes action enums in URLs: `add`, `crash(3)`, `weight(2,200)`,
//! `lookup(user:8812)`.

use super::{decode, encode};
use serde::de::{self, DeserializeOwned, DeserializeSeed, IntoDeserializer, Visitor};
use serde::ser::{self, Impossible, Serialize};
use std::fmt;

#[derive(Debug)]
pub struct CallError(String);

impl fmt::Display for CallError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
impl std::error::Error for CallError {}
impl ser::Error for CallError {
    fn custom<T: fmt::Display>(message: T) -> Self {
        CallError(message.to_string())
    }
}
impl de::Error for CallError {
    fn custom<T: fmt::Display>(message: T) -> Self {
        CallError(message.to_string())
    }
    /// Overrides serde's default message, which would pull float formatting code into the binary.
    fn invalid_type(_: de::Unexpected<'_>, expected: &dyn de::Expected) -> Self {
        CallError(format!("{expected} was expected"))
    }
    fn invalid_value(_: de::Unexpected<'_>, expected: &dyn de::Expected) -> Self {
        CallError(format!("{expected} was expected"))
    }
    fn unknown_variant(variant: &str, expected: &'static [&'static str]) -> Self {
        CallError(format!(
            "no action is called “{variant}”: the actions are {}",
            expected.join(", ")
        ))
    }
}

/// Serialises an action for a link. Supports enums with number and string fields; other types give
/// an empty string.
pub fn write<A: Serialize>(action: &A) -> String {
    action.serialize(Writer).unwrap_or_default()
}

/// Reads an action from the text in a link. The error says what was expected.
pub fn read<A: DeserializeOwned>(text: &str) -> Result<A, String> {
    let text = text.trim();
    let (name, args) = match text.split_once('(') {
        None => (text, Vec::new()),
        Some((name, rest)) => {
            let inside = rest.strip_suffix(')').ok_or("the closing bracket “)” is missing")?;
            (name, inside.split(',').map(decode).collect())
        }
    };
    A::deserialize(Call { name: decode(name), args }).map_err(|bad| bad.0)
}

struct Call {
    name: String,
    args: Vec<String>,
}

impl<'de> de::Deserializer<'de> for Call {
    type Error = CallError;
    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, CallError> {
        visitor.visit_enum(self)
    }
    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map struct enum identifier ignored_any
    }
}

impl<'de> de::EnumAccess<'de> for Call {
    type Error = CallError;
    type Variant = Args;
    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Result<(V::Value, Args), CallError> {
        let variant = seed.deserialize(self.name.as_str().into_deserializer())?;
        Ok((variant, Args { name: self.name, rest: self.args.into_iter() }))
    }
}

struct Args {
    name: String,
    rest: std::vec::IntoIter<String>,
}

impl Args {
    fn expect_arg_count(&self, count: usize) -> Result<(), CallError> {
        match self.rest.len() {
            found if found == count => Ok(()),
            found => Err(CallError(match count {
                0 => format!("“{0}” takes no values: write {0} without brackets", self.name),
                1 if found == 0 => {
                    format!(
                        "“{0}” is missing its argument: add it in brackets, such as {0}(1)",
                        self.name
                    )
                }
                1 => format!("“{}” needs 1 value in brackets, but has {found}", self.name),
                _ if found == 0 => {
                    format!(
                        "“{0}” needs {count} arguments: add them in brackets, such as {0}(1,2)",
                        self.name
                    )
                }
                _ => format!("“{}” needs {count} values in brackets, but has {found}", self.name),
            })),
        }
    }
}

impl<'de> de::VariantAccess<'de> for Args {
    type Error = CallError;
    fn unit_variant(self) -> Result<(), CallError> {
        self.expect_arg_count(0)
    }
    fn newtype_variant_seed<T: DeserializeSeed<'de>>(
        mut self,
        seed: T,
    ) -> Result<T::Value, CallError> {
        self.expect_arg_count(1)?;
        seed.deserialize(Arg(self.rest.next().unwrap_or_default()))
    }
    fn tuple_variant<V: Visitor<'de>>(self, len: usize, visitor: V) -> Result<V::Value, CallError> {
        self.expect_arg_count(len)?;
        visitor.visit_seq(self)
    }
    fn struct_variant<V: Visitor<'de>>(
        self,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, CallError> {
        self.tuple_variant(fields.len(), visitor)
    }
}

impl<'de> de::SeqAccess<'de> for Args {
    type Error = CallError;
    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, CallError> {
        self.rest.next().map(|arg| seed.deserialize(Arg(arg))).transpose()
    }
}

struct Arg(String);

impl<'de> de::Deserializer<'de> for Arg {
    type Error = CallError;
    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, CallError> {
        visitor.visit_string(self.0)
    }
    fn deserialize_u32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, CallError> {
        let number = self.0.parse().map_err(|_| {
            CallError(format!(
                "write a whole number, such as 1, instead of “{}”",
                super::shorten(&self.0)
            ))
        })?;
        visitor.visit_u32(number)
    }
    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u64 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map struct enum identifier ignored_any
    }
}

/// Writes the value of an enum as a name with arguments, such as `crash(3)`.
struct Writer;

struct Parts {
    out: String,
    open: bool,
}

impl Parts {
    fn part<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), CallError> {
        self.out.push(if self.open { ',' } else { '(' });
        self.open = true;
        self.out += &value.serialize(Writer)?;
        Ok(())
    }
    fn done(mut self) -> Result<String, CallError> {
        if self.open {
            self.out.push(')');
        }
        Ok(self.out)
    }
}

impl ser::SerializeTupleVariant for Parts {
    type Ok = String;
    type Error = CallError;
    fn serialize_field<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), CallError> {
        self.part(value)
    }
    fn end(self) -> Result<String, CallError> {
        self.done()
    }
}

fn unsupported_type_error<T>() -> Result<T, CallError> {
    Err(CallError("an action is made of numbers and texts".into()))
}

impl ser::Serializer for Writer {
    type Ok = String;
    type Error = CallError;
    type SerializeSeq = Impossible<String, CallError>;
    type SerializeTuple = Impossible<String, CallError>;
    type SerializeTupleStruct = Impossible<String, CallError>;
    type SerializeTupleVariant = Parts;
    type SerializeMap = Impossible<String, CallError>;
    type SerializeStruct = Impossible<String, CallError>;
    type SerializeStructVariant = Impossible<String, CallError>;

    fn serialize_u32(self, n: u32) -> Result<String, CallError> {
        Ok(n.to_string())
    }
    fn serialize_str(self, text: &str) -> Result<String, CallError> {
        Ok(encode(text))
    }
    fn serialize_unit_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
    ) -> Result<String, CallError> {
        Ok(variant.to_string())
    }
    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        value: &T,
    ) -> Result<String, CallError> {
        let mut parts = Parts { out: variant.to_string(), open: false };
        parts.part(value)?;
        parts.done()
    }
    fn serialize_tuple_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Parts, CallError> {
        Ok(Parts { out: variant.to_string(), open: false })
    }

    fn serialize_bool(self, _: bool) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_i8(self, _: i8) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_i16(self, _: i16) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_i32(self, _: i32) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_i64(self, _: i64) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_u8(self, _: u8) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_u16(self, _: u16) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_u64(self, _: u64) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_f32(self, _: f32) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_f64(self, _: f64) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_char(self, _: char) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_bytes(self, _: &[u8]) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_none(self) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_some<T: Serialize + ?Sized>(self, _: &T) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_unit(self) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_unit_struct(self, _: &'static str) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_newtype_struct<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: &T,
    ) -> Result<String, CallError> {
        unsupported_type_error()
    }
    fn serialize_seq(self, _: Option<usize>) -> Result<Self::SerializeSeq, CallError> {
        unsupported_type_error()
    }
    fn serialize_tuple(self, _: usize) -> Result<Self::SerializeTuple, CallError> {
        unsupported_type_error()
    }
    fn serialize_tuple_struct(
        self,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeTupleStruct, CallError> {
        unsupported_type_error()
    }
    fn serialize_map(self, _: Option<usize>) -> Result<Self::SerializeMap, CallError> {
        unsupported_type_error()
    }
    fn serialize_struct(
        self,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeStruct, CallError> {
        unsupported_type_error()
    }
    fn serialize_struct_variant(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeStructVariant, CallError> {
        unsupported_type_error()
    }
}

#[cfg(test)]
mod tests {
    use serde::{Deserialize, Serialize};

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    #[serde(rename_all = "kebab-case")]
    enum Try {
        Add,
        Crash(u32),
        SetWeight(u32, u32),
        Lookup(String),
    }

    #[test]
    fn round_trips() {
        let hostile = "a(b),c;d&e=f #%é\u{0}<script>";
        for action in [Try::Add, Try::Crash(3), Try::SetWeight(2, 200), Try::Lookup(hostile.into())]
        {
            assert_eq!(super::read::<Try>(&super::write(&action)), Ok(action));
        }
        assert_eq!(super::write(&Try::SetWeight(2, 200)), "set-weight(2,200)");
    }

    #[test]
    fn says_what_was_expected() {
        for (text, why) in [
            (
                "explode",
                "no action is called “explode”: the actions are add, crash, set-weight, lookup",
            ),
            ("crash(x)", "write a whole number, such as 1, instead of “x”"),
            ("crash", "“crash” is missing its argument: add it in brackets, such as crash(1)"),
            ("add(1)", "“add” takes no values: write add without brackets"),
            ("crash(3", "the closing bracket “)” is missing"),
        ] {
            assert_eq!(super::read::<Try>(text), Err(why.to_string()));
        }
    }
}
