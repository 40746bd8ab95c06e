//! The serde serializer that turns the variant of an enum into a call such as `weight(2,200)`.

use super::CallError;
use crate::encode;
use serde::ser::{self, Impossible, Serialize};

/// Writes an action, or one of its arguments.
pub(super) struct Writer;

/// A call that is being written: its name, and the arguments so far.
pub(super) struct PartialCall {
    text: String,
    has_args: bool,
}

impl PartialCall {
    fn new(name: &str) -> PartialCall {
        PartialCall { text: name.to_string(), has_args: false }
    }

    fn push_arg<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), CallError> {
        self.text.push(if self.has_args { ',' } else { '(' });
        self.has_args = true;
        self.text += &value.serialize(Writer)?;
        Ok(())
    }

    fn finish(mut self) -> String {
        if self.has_args {
            self.text.push(')');
        }
        self.text
    }
}

impl ser::SerializeTupleVariant for PartialCall {
    type Ok = String;
    type Error = CallError;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), CallError> {
        self.push_arg(value)
    }

    fn end(self) -> Result<String, CallError> {
        Ok(self.finish())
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
    type SerializeTupleVariant = PartialCall;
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
        let mut call = PartialCall::new(variant);
        call.push_arg(value)?;
        Ok(call.finish())
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<PartialCall, CallError> {
        Ok(PartialCall::new(variant))
    }

    // Serde requires the remaining methods, but no action has fields of these types.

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
