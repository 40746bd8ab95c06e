//! A serde format that encodes action enums in URLs: `add`, `crash(3)`, `weight(2,200)`,
//! `lookup(user:8812)`.
//!
//! An action is written like a call of a function. It has the name of the enum's variant, and the
//! arguments are its fields, which may be `u32`s or strings.

mod reader;
mod writer;

use super::decode;
use reader::Call;
use serde::de::{self, DeserializeOwned};
use serde::ser::{self, Serialize};
use std::fmt;
use writer::Writer;

/// Why an action cannot be read or written, as a message for the user.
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
        let actions = expected.join(", ");
        CallError(format!("no action is called “{variant}”: the actions are {actions}"))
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
    A::deserialize(Call { name: decode(name), args }).map_err(|CallError(message)| message)
}

#[cfg(test)]
mod tests {
    use serde::{Deserialize, Serialize};

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    #[serde(rename_all = "kebab-case")]
    enum Action {
        Add,
        Crash(u32),
        SetWeight(u32, u32),
        Lookup(String),
    }

    #[test]
    fn an_action_is_written_like_a_call() {
        assert_eq!(super::write(&Action::SetWeight(2, 200)), "set-weight(2,200)");
    }

    #[test]
    fn reads_what_it_writes() {
        let special_characters = "a(b),c;d&e=f #%é\u{0}<script>";
        for action in [
            Action::Add,
            Action::Crash(3),
            Action::SetWeight(2, 200),
            Action::Lookup(special_characters.into()),
        ] {
            assert_eq!(super::read::<Action>(&super::write(&action)), Ok(action));
        }
    }

    #[test]
    fn an_error_says_what_was_expected() {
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
            assert_eq!(super::read::<Action>(text), Err(why.to_string()));
        }
    }
}
