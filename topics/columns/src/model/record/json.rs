//! Builds a record from the tokens of one JSON object, with the types that Protobuf and Avro need.

use super::{Field, Value};
use link::shorten;
use parsers::json::{Dialect, Token, token, unescape};
use std::mem::discriminant;

const DEEPEST: usize = 16;
/// The items of a list must fill at least one in this many of their fields, which bounds the size
/// in Avro.
const SPARSEST: usize = 4;

pub struct Parsed {
    /// Numbered from 1, in their order.
    pub fields: Vec<Field>,
    /// How many values were left out because `null` has no type.
    pub nulls: usize,
}

pub fn parse(text: &str) -> Result<Parsed, String> {
    let mut parser = Parser { rest: text, nulls: 0 };
    if !parser.take(Token::OpenObject) {
        return Err("a record is one JSON object, which begins with “{”; paste a list of rows as \
                    a table"
            .into());
    }
    let fields = parser.object(0)?;
    parser.take(Token::Comma);
    if !parser.rest.trim().is_empty() {
        return Err("more text follows the first object; paste only one, or paste them all as a \
                    table"
            .into());
    }
    Ok(Parsed { fields, nulls: parser.nulls })
}

struct Parser<'a> {
    rest: &'a str,
    nulls: usize,
}

impl<'a> Parser<'a> {
    fn peek(&mut self) -> Option<(Token<'a>, &'a str)> {
        self.rest = self.rest.trim_start();
        token(self.rest, Dialect::Standard)
    }

    fn take(&mut self, sign: Token) -> bool {
        let Some((_, rest)) = self.peek().filter(|(found, _)| *found == sign) else { return false };
        self.rest = rest;
        true
    }

    fn expected(&self, what: &str) -> String {
        match self.rest.lines().next() {
            Some(line) => format!("JSON needs {what} at “{}”", shorten(line)),
            None => "the JSON is cut off; paste the whole object".into(),
        }
    }

    fn require(&mut self, sign: Token, what: &str) -> Result<(), String> {
        if self.take(sign) { Ok(()) } else { Err(self.expected(what)) }
    }

    fn comma_or(&mut self, closing: Token) -> Result<(), String> {
        if self.peek().is_some_and(|(found, _)| found == closing) {
            Ok(())
        } else {
            self.require(Token::Comma, "a comma")
        }
    }

    fn object(&mut self, depth: usize) -> Result<Vec<Field>, String> {
        let mut fields: Vec<Field> = Vec::new();
        while !self.take(Token::CloseObject) {
            let name =
                self.text()?.ok_or_else(|| self.expected("a name in double quotation marks"))?;
            let brief = shorten(&name);
            if fields.iter().any(|field| field.name == name) {
                return Err(format!("the name “{brief}” appears twice in one object; remove one"));
            }
            self.require(Token::Colon, "a colon")?;
            let number = fields.len() as u32 + 1;
            fields.extend(self.value(&brief, depth + 1)?.map(|value| Field {
                number,
                name,
                value,
            }));
            self.comma_or(Token::CloseObject)?;
        }
        Ok(fields)
    }

    fn list(&mut self, name: &str, depth: usize) -> Result<Vec<Value>, String> {
        let mut items = Vec::new();
        while !self.take(Token::CloseArray) {
            if self.take(Token::OpenArray) {
                return Err(format!(
                    "“{name}” is a list of lists, which Protobuf lacks; wrap each in an object"
                ));
            }
            items.extend(self.value(name, depth + 1)?);
            self.comma_or(Token::CloseArray)?;
        }

        if !unify(items.iter_mut().collect()) {
            return Err(format!(
                "the items of “{name}” differ in their types or in most fields; keep items of one \
                 shape"
            ));
        }
        Ok(items)
    }

    fn value(&mut self, name: &str, depth: usize) -> Result<Option<Value>, String> {
        if depth > DEEPEST {
            Err(format!("the record is nested more than {DEEPEST} levels deep; paste a part of it"))
        } else if self.take(Token::OpenObject) {
            Ok(Some(Value::Record(self.object(depth)?)))
        } else if self.take(Token::OpenArray) {
            Ok(Some(Value::List(self.list(name, depth)?)))
        } else if let Some(text) = self.text()? {
            Ok(Some(Value::Text(text)))
        } else {
            self.word()
        }
    }

    /// Reads a number, `true` or `false`. Returns `None` for `null`.
    fn word(&mut self) -> Result<Option<Value>, String> {
        let end = self
            .rest
            .find(|letter: char| !letter.is_ascii_alphanumeric() && !"+-.".contains(letter));
        let (word, rest) = self.rest.split_at(end.unwrap_or(self.rest.len()));
        let value = match (word, word.parse(), sim::decimal::parse(word)) {
            ("null", ..) => None,
            ("true" | "false", ..) => Some(Value::Bool(word == "true")),
            (_, Ok(number), _) => Some(Value::Number(number)),
            (_, _, Some(number)) if word.contains(['.', 'e', 'E']) => {
                Some(Value::Double { bits: number.to_bits(), written: word.into() })
            }
            (_, _, Some(_)) => {
                let number = shorten(word);
                return Err(format!(
                    "{number} is too large for a signed 64-bit number; put it in quotation marks"
                ));
            }
            _ => return Err(self.expected("a value")),
        };
        self.nulls += usize::from(value.is_none());
        self.rest = rest;
        Ok(value)
    }

    /// `None` if the next token is not a string.
    fn text(&mut self) -> Result<Option<String>, String> {
        match self.peek() {
            Some((Token::Text(written), rest)) => {
                // An error quotes the text from inside the string.
                self.rest = self.rest.trim_start_matches('"');
                let text = unescape(written)
                    .ok_or_else(|| self.expected("a valid escape after each backslash"))?;
                self.rest = rest;
                Ok(Some(text))
            }
            Some((Token::UnclosedText(_), _)) => {
                Err("a text has no closing quotation mark; paste the whole object".into())
            }
            _ => Ok(None),
        }
    }
}

/// Gives values one type, by turning whole numbers among doubles into doubles. Returns whether that
/// is possible.
fn unify(mut values: Vec<&mut Value>) -> bool {
    if values.iter().any(|value| matches!(value, Value::Double { .. })) {
        for value in &mut values {
            if let Value::Number(number) = **value {
                **value =
                    Value::Double { bits: (number as f64).to_bits(), written: number.to_string() };
            }
        }
    }

    if values.windows(2).any(|pair| discriminant(&*pair[0]) != discriminant(&*pair[1])) {
        return false;
    }
    let mut items = Vec::new();
    let mut records = Vec::new();
    for value in values {
        match value {
            Value::List(list) => items.extend(list),
            Value::Record(fields) => records.push(fields),
            _ => {}
        }
    }
    if items.is_empty() { unify_records(records) } else { unify(items) }
}

/// Gives records the same fields in the same order. A field that some of them lack becomes
/// optional.
fn unify_records(mut records: Vec<&mut Vec<Field>>) -> bool {
    let count = records.len();
    let filled = records
        .iter()
        .flat_map(|fields| fields.iter())
        .filter(|field| field.value != Value::Optional(None));
    let most_columns = SPARSEST * filled.count() / count.max(1);

    // Turn the records into columns: for each name, the value that each record has.
    let mut columns: Vec<(String, Vec<Option<Value>>)> = Vec::new();
    for (row, fields) in records.iter_mut().enumerate() {
        for Field { name, value, .. } in fields.drain(..) {
            let column =
                columns.iter().position(|(known, _)| *known == name).unwrap_or(columns.len());
            if column == most_columns.max(SPARSEST) {
                return false;
            }
            if column == columns.len() {
                columns.push((name, vec![None; count]));
            }
            columns[column].1[row] = if let Value::Optional(present) = value {
                present.map(|boxed| *boxed)
            } else {
                Some(value)
            };
        }
    }

    // Give each column one type, and deal it back to the records.
    for ((name, mut values), number) in columns.into_iter().zip(1..) {
        if !unify(values.iter_mut().flatten().collect()) {
            return false;
        }
        let is_optional = values.contains(&None);
        for (fields, value) in records.iter_mut().zip(values) {
            let value = match value {
                Some(value) if !is_optional => value,
                value => Value::Optional(value.map(Box::new)),
            };
            fields.push(Field { number, name: name.clone(), value });
        }
    }
    true
}
