//! Encodes a record, and notes what each byte is for. Whole numbers are `int64`, `i64` and `long`.

use super::{
    Field, Format, Message, Piece, Role, Value, WIRE_EIGHT_BYTES, WIRE_VARINT, WIRE_WITH_LENGTH,
};
use crate::model::{thrift, varint};
use parsers::json;

impl Message {
    pub fn of(fields: &[Field], format: Format) -> Message {
        let mut message = Message::empty(format);
        message.record(fields);
        message
    }

    fn empty(format: Format) -> Message {
        Message { format, bytes: Vec::new(), pieces: Vec::new() }
    }

    fn put(&mut self, role: Role, bytes: &[u8]) {
        let start = self.bytes.len();
        self.bytes.extend_from_slice(bytes);
        if !bytes.is_empty() {
            self.pieces.push(Piece { field: None, role, bytes: start..self.bytes.len() });
        }
    }

    fn record(&mut self, fields: &[Field]) {
        // Protobuf writes fields by their numbers, and the others as they are declared.
        let key =
            |field: &Field| if self.format == Format::Protobuf { field.number.into() } else { 0 };
        let order = sim::order::sorted_by_key(0..fields.len(), |index| key(&fields[*index]));
        if self.format == Format::Json {
            self.put(Role::Mark, b"{");
        }

        let mut previous = 0;
        for index in order {
            let Field { number, name, value } = &fields[index];
            let first_piece = self.pieces.len();
            // Only Avro writes anything for an absent value.
            let value = match value {
                Value::Optional(None) if self.format != Format::Avro => continue,
                Value::Optional(Some(present)) if self.format != Format::Avro => present,
                _ => value,
            };
            match self.format {
                Format::Json => {
                    self.put(Role::Name, (json::quoted(name) + ":").as_bytes());
                    self.json(value);
                    self.comma_if(
                        fields[index + 1..]
                            .iter()
                            .any(|later| later.value != Value::Optional(None)),
                    );
                }
                Format::Protobuf if is_default(value) => {}
                Format::Protobuf => self.protobuf_field(*number, value),
                Format::Thrift => {
                    self.put(
                        Role::Tag,
                        &thrift::field_header(previous, *number, thrift_type(value)),
                    );
                    if !matches!(value, Value::Bool(_)) {
                        self.thrift(value);
                    }
                }
                Format::Avro => self.avro(value),
            }
            previous = *number;
            self.pieces[first_piece..].iter_mut().for_each(|piece| piece.field = Some(index));
        }

        match self.format {
            Format::Json => self.put(Role::Mark, b"}"),
            Format::Thrift => self.put(Role::Mark, &[thrift::STOP]),
            Format::Protobuf | Format::Avro => {}
        }
    }

    fn comma_if(&mut self, has_more: bool) {
        if has_more {
            self.put(Role::Mark, b",");
        }
    }

    fn json(&mut self, value: &Value) {
        match value {
            Value::Optional(present) => present.iter().for_each(|value| self.json(value)),
            Value::Bool(truth) => self.put(Role::Letters, truth.to_string().as_bytes()),
            Value::Number(number) => self.put(Role::Letters, number.to_string().as_bytes()),
            Value::Double { written, .. } => self.put(Role::Letters, written.as_bytes()),
            Value::Text(text) => self.put(Role::Letters, json::quoted(text).as_bytes()),
            Value::Record(fields) => self.record(fields),
            Value::List(items) => {
                self.put(Role::Mark, b"[");
                for (index, item) in items.iter().enumerate() {
                    self.json(item);
                    self.comma_if(index + 1 < items.len());
                }
                self.put(Role::Mark, b"]");
            }
        }
    }

    fn protobuf_field(&mut self, number: u32, value: &Value) {
        let wire = match value {
            // Numbers are packed behind one tag, but each text or record in a list has its own.
            Value::List(items)
                if matches!(items.first(), Some(Value::Text(_) | Value::Record(_))) =>
            {
                return items.iter().for_each(|item| self.protobuf_field(number, item));
            }
            Value::Bool(_) | Value::Number(_) => WIRE_VARINT,
            Value::Double { .. } => WIRE_EIGHT_BYTES,
            Value::Text(_) | Value::List(_) | Value::Record(_) => WIRE_WITH_LENGTH,
            Value::Optional(present) => {
                return present.iter().for_each(|value| self.protobuf_field(number, value));
            }
        };

        let mut body = Message::empty(self.format);
        body.protobuf(value);
        self.put(Role::Tag, &varint::unsigned((u64::from(number) << 3) | wire));
        if wire == WIRE_WITH_LENGTH {
            self.put(Role::Length, &varint::unsigned(body.bytes.len() as u64));
        }
        body.pieces.into_iter().for_each(|piece| self.put(piece.role, &body.bytes[piece.bytes]));
    }

    fn protobuf(&mut self, value: &Value) {
        match value {
            Value::Optional(present) => present.iter().for_each(|value| self.protobuf(value)),
            Value::Bool(truth) => self.put(Role::Number, &[u8::from(*truth)]),
            Value::Number(number) => self.put(Role::Number, &varint::unsigned(*number as u64)),
            Value::Double { bits, .. } => self.put(Role::Number, &bits.to_le_bytes()),
            Value::Text(text) => self.put(Role::Letters, text.as_bytes()),
            Value::Record(fields) => self.record(fields),
            Value::List(items) => items.iter().for_each(|item| self.protobuf(item)),
        }
    }

    fn thrift(&mut self, value: &Value) {
        match value {
            Value::Optional(present) => present.iter().for_each(|value| self.thrift(value)),
            Value::Bool(_) => self.put(Role::Number, &[thrift_type(value)]),
            Value::Number(number) => self.put(Role::Number, &varint::zigzag(*number)),
            Value::Double { bits, .. } => self.put(Role::Number, &bits.to_le_bytes()),
            Value::Text(text) => {
                self.put(Role::Length, &varint::unsigned(text.len() as u64));
                self.put(Role::Letters, text.as_bytes());
            }
            Value::Record(fields) => self.record(fields),
            Value::List(items) => {
                let kind = match items.first() {
                    Some(Value::Bool(_)) => thrift::TRUE,
                    first => first.map_or(thrift::BINARY, thrift_type),
                };
                self.put(Role::Length, &thrift::list_header(items.len(), kind));
                items.iter().for_each(|item| self.thrift(item));
            }
        }
    }

    fn avro(&mut self, value: &Value) {
        match value {
            Value::Optional(present) => {
                self.put(Role::Mark, &varint::zigzag(present.is_some().into()));
                present.iter().for_each(|value| self.avro(value));
            }
            Value::Bool(truth) => self.put(Role::Number, &[u8::from(*truth)]),
            Value::Number(number) => self.put(Role::Number, &varint::zigzag(*number)),
            Value::Double { bits, .. } => self.put(Role::Number, &bits.to_le_bytes()),
            Value::Text(text) => {
                self.put(Role::Length, &varint::zigzag(text.len() as i64));
                self.put(Role::Letters, text.as_bytes());
            }
            Value::Record(fields) => self.record(fields),
            Value::List(items) => {
                if !items.is_empty() {
                    self.put(Role::Length, &varint::zigzag(items.len() as i64));
                }
                items.iter().for_each(|item| self.avro(item));
                self.put(Role::Mark, &varint::zigzag(0));
            }
        }
    }
}

/// Whether proto3 leaves a value out.
fn is_default(value: &Value) -> bool {
    match value {
        Value::Text(text) => text.is_empty(),
        Value::List(items) => items.is_empty(),
        other => {
            matches!(other, Value::Bool(false) | Value::Number(0) | Value::Double { bits: 0, .. })
        }
    }
}

fn thrift_type(value: &Value) -> u8 {
    match value {
        Value::Bool(true) => thrift::TRUE,
        Value::Bool(false) => thrift::FALSE,
        Value::Number(_) => thrift::I64,
        Value::Double { .. } => thrift::DOUBLE,
        Value::Text(_) => thrift::BINARY,
        Value::List(_) => thrift::LIST,
        Value::Record(_) => thrift::STRUCT,
        Value::Optional(present) => present.as_deref().map_or(thrift::STOP, thrift_type),
    }
}
