//! Finds tokens in headers, cookies, addresses, JSON and code.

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
const TELLING_LETTERS: usize = 8;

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
    /// Where each part stood, or each decoded claim.
    places: Vec<(String, Span)>,
    /// A verifier's error in the paste: the claims that it is about, its cause and the cells with
    /// advice.
    pub error: Option<([&'static str; 3], Span)>,
}

impl Token {
    pub fn encoded(encoded: &str, text: &Text) -> Token {
        let object = |index| encoded.split('.').nth(index).and_then(jwt::object);
        let mut token = Token {
            header: object(0).unwrap_or_default(),
            claims: object(1),
            encoded: encoded.into(),
            is_padded: encoded.split('.').any(|part| {
                part.len() >= TELLING_LETTERS && text.as_str().contains(&format!("{part}="))
            }),
            ..Token::default()
        };

        let fields = if token.header.contains_key("enc") {
            ["Encrypted part"; 2]
        } else {
            ["Payload", "Signature"]
        };
        let fields = ["Header"].into_iter().chain(fields).chain(["Encrypted part"; 2]);
        let parts: Vec<_> =
            encoded.split('.').zip(fields).filter(|(part, _)| !part.is_empty()).collect();
        let words = text.as_str().split(|sign| !is_token_sign(sign) || ".=".contains(sign));
        for word in words.filter(|word| word.len() >= TELLING_LETTERS).take(MOST_WORDS) {
            let plain = word.replace('+', "-").replace('/', "_");
            let found =
                parts.iter().find(|(part, _)| part.contains(&plain) || plain.ends_with(part));
            token
                .places
                .extend(found.map(|(_, field)| (field.to_string(), text.mark(word, field))));
        }
        Token { error: error_in(text), ..token }
    }

    /// A header and claims as JSON, as a debugger shows them, or the claim that an error is about.
    /// `whole` includes the commands.
    pub fn decoded(text: &Text, whole: &str) -> Option<Token> {
        let Some(claims) = objects(text.as_str()).find(are_claims) else {
            let error @ ([names, ..], _) = error_in(text)?;
            let is_meant =
                |it: &Object| names.split('|').any(|name| name != "alg" && it.contains_key(name));
            let claims = Some(objects(whole).find(is_meant)?);
            return Some(Token {
                claims,
                error: Some(error),
                may_hide_expiry: true,
                ..Token::default()
            });
        };

        let header =
            objects(text.as_str()).find(|object| object.contains_key("alg")).unwrap_or_default();
        let mut token = Token { header, claims: Some(claims), ..Token::default() };
        for part in text.as_str().split(['\n', ',', '{', '}']) {
            let (name, _) = member(part);
            token.places.extend(text.field(name).map(|_| (name.into(), text.mark(part, name))));
            token.may_hide_expiry |= name == "exp" || part.trim().starts_with(['.', '…']);
        }
        Some(Token { error: error_in(text), ..token })
    }

    pub fn claim(&self, name: &str) -> Option<&serde_json::Value> {
        self.claims.as_ref()?.get(name)
    }

    /// Where a claim or a member of the header stood, or else the encoded part that has it.
    pub fn cells(&self, name: &str) -> impl Iterator<Item = Span> {
        let part = if self.header.contains_key(name) { "Header" } else { "Payload" };
        self.places
            .iter()
            .filter(move |(known, _)| known == name || known == part)
            .map(|(_, at)| *at)
    }
}

/// Each line of the table begins with the phrases of an error.
pub fn error_in(text: &Text) -> Option<([&'static str; 3], Span)> {
    let is_sentence = |line: &str| {
        line.split_whitespace().count() > 2 || !line.contains('"') || line.contains("Error")
    };
    let lines: Vec<_> = text
        .lines()
        .filter(|it| is_sentence(it.text))
        .map(|it| (it.text.to_lowercase(), it))
        .collect();
    include_str!("errors.tsv").lines().find_map(|row| {
        let [phrases, names, cause, advice] =
            row.splitn(4, '\t').collect::<Vec<_>>().try_into().ok()?;
        let found = lines
            .iter()
            .filter(|(lower, _)| phrases.split('|').any(|phrase| lower.contains(phrase)));
        let places: Vec<_> = found.map(|(_, line)| line.mark(line.text, "Error message")).collect();
        Some(([names, cause, advice], *places.first()?))
    })
}

pub fn objects(text: &str) -> impl Iterator<Item = Object> {
    let rests = text.match_indices('{').take(MOST_OBJECTS).map(|(at, _)| &text[at..]);
    rests.filter_map(|rest| {
        first_value(rest).and_then(|it| it.as_object().cloned()).or_else(|| loose_object(rest))
    })
}

fn first_value(json: &str) -> Option<serde_json::Value> {
    serde_json::Deserializer::from_str(json).into_iter().next()?.ok()
}

/// The readable members of an object as JavaScript or Python prints it, or with comments and gaps.
fn loose_object(text: &str) -> Option<Object> {
    let mut object = Object::new();
    let mut start = 1;
    let mut depth = 0;
    for (at, sign) in text.match_indices(['{', '[', '}', ']', ',', '\n']) {
        if depth == 1 && !"{[".contains(sign) {
            let (name, value) = member(&text[start..at]);
            object
                .extend(first_value(&value.replace('\'', "\"")).map(|value| (name.into(), value)));
            start = at + 1;
        }
        depth += i32::from("{[".contains(sign)) - i32::from("}]".contains(sign));
        if depth == 0 {
            return Some(object);
        }
    }
    None
}

fn member(text: &str) -> (&str, &str) {
    let (name, value) = text.split_once([':', '=']).unwrap_or_default();
    (name.trim_matches(|sign: char| !sign.is_alphanumeric()), value.trim_start_matches('>'))
}

pub fn are_claims(object: &Object) -> bool {
    let known = ["iss", "sub", "aud", "exp", "nbf", "jti"]
        .iter()
        .filter(|name| object.contains_key(**name));
    object.contains_key("iat") || known.count() > 1
}

fn is_token_sign(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || "-_.=+/".contains(sign)
}

/// The different tokens of a text in base64url without padding, also those that are damaged after
/// their header.
pub fn tokens(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    if !STARTS.iter().any(|start| text.contains(start)) {
        return found;
    }
    let text = unwrapped(text).replace("%3D", "=").replace("%2E", ".");
    for token in text.split(|sign| !is_token_sign(sign)).filter_map(token_in) {
        if !found.contains(&token) {
            found.push(token);
        }
    }
    found
}

fn starts(word: &str) -> impl Iterator<Item = &str> {
    let rests = word.match_indices('e').map(|(at, _)| &word[at..]);
    rests.filter(|rest| STARTS.iter().any(|start| rest.starts_with(start))).take(MOST_STARTS)
}

fn token_in(word: &str) -> Option<String> {
    let has_header = |token: &String| {
        token.split('.').next().and_then(jwt::object).is_some_and(|it| it.contains_key("alg"))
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
fn unwrapped(text: &str) -> String {
    let mut joined = String::new();
    // The dots so far, while a token goes on in the next line.
    let mut open: Option<usize> = None;
    for line in text.lines().map(without_joiners) {
        let is_prose = line.contains(' ')
            && line.chars().take_while(|sign| is_token_sign(*sign)).count() < LONG_WORD;
        let last_word = line.rsplit(|sign| !is_token_sign(sign)).next().unwrap_or_default();
        if line.is_empty() || is_prose || token_in(last_word).is_some() {
            open = None;
        }

        if open.is_none() {
            joined.push('\n');
        }
        joined.push_str(line);
        let dots = match open {
            Some(dots) if last_word == line => Some(dots + line.matches('.').count()),
            _ => starts(last_word).next().map(|rest| rest.matches('.').count()),
        };
        open = dots.filter(|dots| *dots < 2 || (*dots == 2 && line.ends_with('.')));
    }
    joined
}
