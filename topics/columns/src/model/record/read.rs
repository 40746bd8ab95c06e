//! Decodes a flat record of numbers and texts with a schema that may differ from the writer’s.

use super::{Field, Format, Message, Value, WIRE_VARINT, json};
use crate::model::thrift;
use crate::model::varint::Cursor;
use std::mem::discriminant;

/// Schemas are given as records, of whose values only the types count.
pub struct Reader<'a> {
    pub schema: &'a [Field],
    /// For Avro. Without it, the reader assumes that the writer had the same schema.
    pub writer_schema: Option<&'a [Field]>,
    /// For Avro: whether the reader’s fields declare 0 or an empty text as their default.
    pub has_defaults: bool,
}

/// What a reader has in one of its fields.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Slot {
    pub value: Option<Value>,
    /// The index of the writer’s field in whose bytes the value begins.
    pub source: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum Failure {
    /// The bytes end too early, or are no text where one is expected.
    Malformed,
    /// The reader’s field with this index was not written, and has no default.
    NoDefault(usize),
    OtherType(usize),
}

impl Reader<'_> {
    pub fn read(&self, message: &Message) -> Result<Vec<Slot>, Failure> {
        let found = self.fields_in(message).ok_or(Failure::Malformed)?;
        let format = message.format;
        let slot = |(index, wanted): (usize, &Field)| {
            let has_type =
                |field: &Field| discriminant(&field.value) == discriminant(&wanted.value);
            let is_meant = |field: &Field| {
                if format.has_field_numbers() {
                    field.number == wanted.number && has_type(field)
                } else {
                    field.name == wanted.name
                }
            };
            let default =
                if is_text(wanted) { Value::Text(String::new()) } else { Value::Number(0) };
            match (found.iter().find(|(field, _)| is_meant(field)), format) {
                (Some((field, _)), Format::Avro) if !has_type(field) => {
                    Err(Failure::OtherType(index))
                }
                (Some((field, source)), _) => {
                    Ok(Slot { value: Some(field.value.clone()), source: *source })
                }
                (None, Format::Avro) if !self.has_defaults => Err(Failure::NoDefault(index)),
                (None, Format::Avro | Format::Protobuf) => {
                    Ok(Slot { value: Some(default), source: None })
                }
                (None, Format::Json | Format::Thrift) => Ok(Slot { value: None, source: None }),
            }
        };
        self.schema.iter().enumerate().map(slot).collect()
    }

    /// The fields as the bytes give them, each with its source.
    fn fields_in(&self, message: &Message) -> Option<Vec<(Field, Option<usize>)>> {
        let mut cursor = Cursor { bytes: &message.bytes, at: 0 };
        let mut found: Vec<(Field, Option<usize>)> = Vec::new();
        loop {
            let source = message.field_at(cursor.at);
            let field = match (message.format, message.bytes.get(cursor.at)) {
                (Format::Json, _) => {
                    let parsed = json::parse(&cursor.text(message.bytes.len())?).ok()?;
                    return Some(parsed.fields.into_iter().zip((0..).map(Some)).collect());
                }
                (Format::Protobuf, None) | (Format::Thrift, Some(&thrift::STOP)) => {
                    return Some(found);
                }
                (Format::Protobuf, _) => protobuf_field(&mut cursor)?,
                (Format::Thrift, _) => {
                    thrift_field(&mut cursor, found.last().map_or(0, |(field, _)| field.number))?
                }
                (Format::Avro, _) => {
                    match self.writer_schema.unwrap_or(self.schema).get(found.len()) {
                        Some(declared) => avro_field(&mut cursor, declared)?,
                        None => return Some(found),
                    }
                }
            };
            found.push((field, source));
        }
    }
}

fn is_text(field: &Field) -> bool {
    matches!(field.value, Value::Text(_))
}

fn protobuf_field(cursor: &mut Cursor) -> Option<Field> {
    // The tag has the wire type in its lowest three bits, and the field's number above them. A
    // number or a text's length follows.
    let tag = cursor.unsigned()?;
    let first = cursor.unsigned()?;
    let value = if tag & 7 == WIRE_VARINT {
        Value::Number(first as i64)
    } else {
        Value::Text(cursor.text(first)?)
    };
    Some(Field { number: (tag >> 3) as u32, name: String::new(), value })
}

fn thrift_field(cursor: &mut Cursor, previous: u32) -> Option<Field> {
    // The upper half of the header is the step from the previous field's number, or 0 if the number
    // follows. The lower half is the type.
    let header = cursor.byte()?;
    let number = match header >> 4 {
        0 => cursor.zigzag()? as u32,
        step => previous + u32::from(step),
    };
    let value = match header & 0xf {
        thrift::I64 => Value::Number(cursor.zigzag()?),
        _ => Value::Text(cursor.unsigned().and_then(|length| cursor.text(length))?),
    };
    Some(Field { number, name: String::new(), value })
}

fn avro_field(cursor: &mut Cursor, declared: &Field) -> Option<Field> {
    let first = cursor.zigzag()?;
    let value =
        if is_text(declared) { Value::Text(cursor.text(first)?) } else { Value::Number(first) };
    Some(Field { value, ..declared.clone() })
}
