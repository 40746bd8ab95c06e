//! Finds JSON Web Tokens in pasted headers, cookies, URLs, JSON and code, and decodes them.
//!
//! A token is `header.payload.signature` in base64url, as in `Authorization: Bearer
//! eyJhbGci….eyJzdWIi….3O01P_AF…`. It may be wrapped over several lines, or cut off. A paste may
//! also have only the decoded claims, such as `{"sub": "user7", "exp": 1767258900}`.

use crate::model::jwt::{self, Object};
use explainer::own_data::{Span, Text};

/// How `{"`, `{ ` and a brace before a line break begin in base64.
const STARTS: [&str; 4] = ["eyJ", "eyA", "ewo", "ew0"];
/// How many starts are tried in one word, so that the time stays linear.
const MOST_STARTS: usize = 4;
/// A word of this length at the start of a line is taken for the rest of a wrapped token, even if
/// more words follow.
const LONG_WORD: usize = 30;
const MOST_WORDS: usize = 1_000;
/// How many braces are tried as the start of decoded claims.
const MOST_OBJECTS: usize = 20;
/// A piece of a wrapped token is recognised by this many letters.
const MIN_PIECE_LENGTH: usize = 8;

#[derive(Default)]
pub struct Token {
    pub header: Object,
    /// `None` if the payload cannot be read.
    pub claims: Option<Object>,
    /// Empty if the paste has only decoded parts. It must not appear in a finding.
    pub encoded: String,
    pub is_padded: bool,
    /// Whether decoded claims have a gap, or an `exp` that may be masked.
    pub may_hide_expiry: bool,
    /// Where each encoded part, or each decoded claim, is in the paste.
    places: Vec<(String, Span)>,
    pub error: Option<VerifierError>,
}

/// An error message of a JWT library in the paste, with its explanation from `errors.tsv`.
#[derive(Clone, Copy)]
pub struct VerifierError {
    /// The claims or header fields that the error can be about, separated by `|`.
    pub claim_names: &'static str,
    pub cause: &'static str,
    /// Pieces of advice, separated by tabs.
    pub advice: &'static str,
    /// The first line of the paste that has the message.
    pub place: Span,
}

impl Token {
    /// Decodes a token that [`tokens`] has found in `text`.
    pub fn encoded(encoded: &str, text: &Text) -> Token {
        let object = |index| encoded.split('.').nth(index).and_then(jwt::object);
        let mut token = Token {
            header: object(0).unwrap_or_default(),
            claims: object(1),
            encoded: encoded.into(),
            is_padded: encoded.split('.').any(|part| {
                part.len() >= MIN_PIECE_LENGTH && text.as_str().contains(&format!("{part}="))
            }),
            ..Token::default()
        };

        // An encrypted token (JWE) has five parts, and a signed one has three.
        const ENCRYPTED: &str = "Encrypted part";
        let fields = if token.header.contains_key("enc") {
            ["Header", ENCRYPTED, ENCRYPTED, ENCRYPTED, ENCRYPTED]
        } else {
            ["Header", "Payload", "Signature", ENCRYPTED, ENCRYPTED]
        };
        let parts: Vec<_> =
            encoded.split('.').zip(fields).filter(|(part, _)| !part.is_empty()).collect();

        // Locate the parts word by word, because the paste may have wrapped them.
        let words = text
            .as_str()
            .split(|character| !is_token_character(character) || ".=".contains(character));
        for word in words.filter(|word| word.len() >= MIN_PIECE_LENGTH).take(MOST_WORDS) {
            let plain = word.replace('+', "-").replace('/', "_");
            let found =
                parts.iter().find(|(part, _)| part.contains(&plain) || plain.ends_with(part));
            if let Some((_, field)) = found {
                token.places.push((field.to_string(), text.mark(word, field)));
            }
        }
        Token { error: error_in(text), ..token }
    }

    /// Reads a header and claims that were pasted as JSON, as a debugger shows them. `whole` is
    /// `text` with the pasted shell commands.
    pub fn decoded(text: &Text, whole: &str) -> Option<Token> {
        let Some(claims) = objects(text.as_str()).find(are_claims) else {
            return Token::from_error(text, whole);
        };

        let header =
            objects(text.as_str()).find(|object| object.contains_key("alg")).unwrap_or_default();
        let mut token = Token { header, claims: Some(claims), ..Token::default() };
        for part in text.as_str().split(['\n', ',', '{', '}']) {
            let (name, _) = member(part);
            if text.field(name).is_some() {
                token.places.push((name.into(), text.mark(part, name)));
            }
            token.may_hide_expiry |= name == "exp" || part.trim().starts_with(['.', '…']);
        }
        Some(Token { error: error_in(text), ..token })
    }

    /// Makes a partial token of a verifier's error and an object with the claim that it is about.
    fn from_error(text: &Text, whole: &str) -> Option<Token> {
        let error = error_in(text)?;
        let has_named_claim = |object: &Object| {
            error.claim_names.split('|').any(|name| name != "alg" && object.contains_key(name))
        };
        let claims = Some(objects(whole).find(has_named_claim)?);
        Some(Token { claims, error: Some(error), may_hide_expiry: true, ..Token::default() })
    }

    pub fn claim(&self, name: &str) -> Option<&serde_json::Value> {
        self.claims.as_ref()?.get(name)
    }

    /// Where a claim or a header field is in the paste, or else the encoded part that contains it.
    pub fn cells(&self, name: &str) -> impl Iterator<Item = Span> {
        let part = if self.header.contains_key(name) { "Header" } else { "Payload" };
        self.places
            .iter()
            .filter(move |(known, _)| known == name || known == part)
            .map(|(_, at)| *at)
    }
}

/// Finds a known error message. A row of `errors.tsv` has the phrases that identify the message,
/// and then the fields of a [`VerifierError`].
pub fn error_in(text: &Text) -> Option<VerifierError> {
    // A short line with quotes is probably a member of a JSON object.
    let is_sentence = |line: &str| {
        line.split_whitespace().count() > 2 || !line.contains('"') || line.contains("Error")
    };
    let lines: Vec<_> = text
        .lines()
        .filter(|line| is_sentence(line.text))
        .map(|line| (line.text.to_lowercase(), line))
        .collect();
    include_str!("errors.tsv").lines().find_map(|row| {
        let [phrases, claim_names, cause, advice] =
            row.splitn(4, '\t').collect::<Vec<_>>().try_into().ok()?;
        let found = lines
            .iter()
            .filter(|(lower, _)| phrases.split('|').any(|phrase| lower.contains(phrase)));
        let places: Vec<_> = found.map(|(_, line)| line.mark(line.text, "Error message")).collect();
        Some(VerifierError { claim_names, cause, advice, place: *places.first()? })
    })
}

/// The objects that begin at the first opening braces of the text, including nested ones.
pub fn objects(text: &str) -> impl Iterator<Item = Object> {
    let rests = text.match_indices('{').take(MOST_OBJECTS).map(|(at, _)| &text[at..]);
    rests.filter_map(|rest| {
        first_value(rest)
            .and_then(|object| object.as_object().cloned())
            .or_else(|| loose_object(rest))
    })
}

/// Parses the JSON value at the start, and ignores what follows.
fn first_value(json: &str) -> Option<serde_json::Value> {
    serde_json::Deserializer::from_str(json).into_iter().next()?.ok()
}

/// The readable members of an object as JavaScript or Python prints it, or with comments and gaps.
fn loose_object(text: &str) -> Option<Object> {
    let mut object = Object::new();
    let mut start = 1;
    let mut depth = 0;
    for (at, character) in text.match_indices(['{', '[', '}', ']', ',', '\n']) {
        let opens = matches!(character, "{" | "[");
        let closes = matches!(character, "}" | "]");
        let ends_member = depth == 1 && !opens;
        if ends_member {
            let (name, value) = member(&text[start..at]);
            if let Some(value) = first_value(&value.replace('\'', "\"")) {
                object.insert(name.into(), value);
            }
            start = at + 1;
        }

        if opens {
            depth += 1;
        } else if closes {
            depth -= 1;
        }
        if depth == 0 {
            return Some(object);
        }
    }
    None
}

/// Splits `"name": value`, `name=value` or `name => value`.
fn member(text: &str) -> (&str, &str) {
    let (name, value) = text.split_once([':', '=']).unwrap_or_default();
    (
        name.trim_matches(|character: char| !character.is_alphanumeric()),
        value.trim_start_matches('>'),
    )
}

/// Whether an object has enough standard claims to be the payload of a token.
pub fn are_claims(object: &Object) -> bool {
    let known = ["iss", "sub", "aud", "exp", "nbf", "jti"]
        .iter()
        .filter(|name| object.contains_key(**name));
    object.contains_key("iat") || known.count() > 1
}

fn is_token_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || "-_.=+/".contains(character)
}

/// The different tokens of a text in base64url without padding, also those that are damaged after
/// their header.
pub fn tokens(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    if !STARTS.iter().any(|start| text.contains(start)) {
        return found;
    }
    let text = join_wrapped_lines(text).replace("%3D", "=").replace("%2E", ".");
    for token in text.split(|character| !is_token_character(character)).filter_map(token_in) {
        if !found.contains(&token) {
            found.push(token);
        }
    }
    found
}

/// The suffixes of a word that begin like an encoded JSON object.
fn starts(word: &str) -> impl Iterator<Item = &str> {
    let rests = word.match_indices('e').map(|(at, _)| &word[at..]);
    rests.filter(|rest| STARTS.iter().any(|start| rest.starts_with(start))).take(MOST_STARTS)
}

/// The token in a word, in base64url without padding, if its header names an algorithm.
fn token_in(word: &str) -> Option<String> {
    let has_header = |token: &String| {
        token
            .split('.')
            .next()
            .and_then(jwt::object)
            .is_some_and(|object| object.contains_key("alg"))
    };
    starts(word)
        .map(|rest| rest.replace('=', "").replace('+', "-").replace('/', "_"))
        .find(has_header)
}

/// A line without the quotes, plus sign or backslash with which code continues a long string.
fn without_joiners(line: &str) -> &str {
    let line = line.trim().trim_end_matches('\\').trim_end_matches(" +").trim_start_matches("+ ");
    line.trim().trim_matches(['"', '\''])
}

/// Joins the lines of a token that a terminal, a mail or code has wrapped, up to the start of its
/// signature.
fn join_wrapped_lines(text: &str) -> String {
    let mut joined = String::new();
    // The dots so far, while a token goes on in the next line.
    let mut open_dots: Option<usize> = None;
    for line in text.lines().map(without_joiners) {
        let is_prose = line.contains(' ')
            && line.chars().take_while(|character| is_token_character(*character)).count()
                < LONG_WORD;
        let last_word =
            line.rsplit(|character| !is_token_character(character)).next().unwrap_or_default();
        if line.is_empty() || is_prose || token_in(last_word).is_some() {
            open_dots = None;
        }

        if open_dots.is_none() {
            joined.push('\n');
        }
        joined.push_str(line);
        let dots = match open_dots {
            Some(dots) if last_word == line => Some(dots + line.matches('.').count()),
            _ => starts(last_word).next().map(|rest| rest.matches('.').count()),
        };

        // The token is unfinished until some of its signature has followed the second dot.
        open_dots = dots.filter(|dots| *dots < 2 || (*dots == 2 && line.ends_with('.')));
    }
    joined
}
