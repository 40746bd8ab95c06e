//! The serde deserializer that turns a call such as `weight(2,200)` into the variant of an enum.
//!
//! Serde asks [`Call`] which variant it is, then asks [`Args`] for the variant's fields, and each
//! [`Arg`] for its value.

use super::CallError;
use crate::shorten;
use serde::de::{self, DeserializeSeed, IntoDeserializer, Visitor};

/// A call that has been split into its parts, and percent-decoded.
pub(super) struct Call {
    pub name: String,
    pub args: Vec<String>,
}

impl<'de> de::Deserializer<'de> for Call {
    type Error = CallError;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, CallError> {
        visitor.visit_enum(self)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit
        unit_struct newtype_struct seq tuple tuple_struct map struct enum identifier ignored_any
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

/// The arguments of a call that have not been read yet.
pub(super) struct Args {
    /// The name of the call, for error messages.
    name: String,
    rest: std::vec::IntoIter<String>,
}

impl Args {
    fn expect_arg_count(&self, expected: usize) -> Result<(), CallError> {
        let found = self.rest.len();
        if found == expected {
            return Ok(());
        }

        let name = &self.name;
        let message = match (expected, found) {
            (0, _) => format!("“{name}” takes no values: write {name} without brackets"),
            (1, 0) => {
                format!("“{name}” is missing its argument: add it in brackets, such as {name}(1)")
            }
            (1, _) => format!("“{name}” needs 1 value in brackets, but has {found}"),
            (_, 0) => format!(
                "“{name}” needs {expected} arguments: add them in brackets, such as {name}(1,2)"
            ),
            (_, _) => format!("“{name}” needs {expected} values in brackets, but has {found}"),
        };
        Err(CallError(message))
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

/// One argument. It is parsed as a number if the field is a `u32`, and is a string otherwise.
struct Arg(String);

impl<'de> de::Deserializer<'de> for Arg {
    type Error = CallError;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, CallError> {
        visitor.visit_string(self.0)
    }

    fn deserialize_u32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, CallError> {
        let Ok(number) = self.0.parse() else {
            let found = shorten(&self.0);
            let message = format!("write a whole number, such as 1, instead of “{found}”");
            return Err(CallError(message));
        };
        visitor.visit_u32(number)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u64 f32 f64 char str string bytes byte_buf option unit
        unit_struct newtype_struct seq tuple tuple_struct map struct enum identifier ignored_any
    }
}
