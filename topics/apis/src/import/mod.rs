//! Decodes a pasted JSON Web Token, and reports findings about it. `token` finds and decodes the
//! tokens, and `rules` judges them.
//!
//! A token is a credential, so it must never get into a run or its link. That is why this import
//! returns only findings, and neither data nor settings.

mod rules;
mod token;

use crate::model::jwt;
use explainer::own_data::{
    Advice, Finding, Fit, Import, Imported, InputMode, OwnData, Reading, Text, judge,
};
use explainer::words::count;
use token::{Token, VerifierError};

const MOST_TOKENS: usize = 5;
/// A longer text with little of it in tokens is rather a log, which other explainers read.
const FEW_LINES: usize = 3;
const NO_JWT: &str = "This is no JWT, which has three parts with dots between them and usually \
                      begins with “eyJ”. Opaque access tokens, session ids and most API keys have \
                      nothing to decode: only their issuer can check them.";
const UNCHECKED: &str = "Not verified: that needs the key. Anybody could have written these \
                         claims, and their times were not compared with your clock.";

/// The imported data of this topic, which is deliberately empty.
#[derive(Clone, Default)]
pub struct NothingKept;

impl OwnData for NothingKept {
    const IMPORTS: &'static [Import] = &[Import {
        key: "jwt",
        kind: "jwt",
        title: "JSON Web Token",
        hint: "A JWT, alone or in a header, a cookie or JSON, or its decoded claims, with your \
               error message, up to 64 kB. It is only decoded: not verified, not stored, and not \
               put into a link. Never paste a signing key.",
        example: "Authorization: Bearer eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJzdWIiOiJ1c2VyNyIsInNjb3BlIjoicmVhZCBvcmRlciIsImlhdCI6MTc2NzI1ODAwMCwiZXhwIjoxNzY3MjU4OTAwfQ.3O01P_AFSKGUU-wCTgAk4gXV4VlTSfoxBnj7kzyy_KQ\n",
        fit,
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Whole,
        most_bytes: 64_000,
        read,
    }];
}

/// How sure it is that a paste is meant for this import.
fn fit(text: &str) -> Fit {
    let token_bytes: usize = token::tokens(text).iter().map(String::len).sum();
    if token_bytes > 0 {
        let is_largely_tokens = 4 * token_bytes >= text.len();
        let is_certain = is_largely_tokens || text.trim().lines().count() <= FEW_LINES;
        return if is_certain { Fit::Certain } else { Fit::Likely };
    }

    if is_basic(text) && text.trim().lines().count() == 1 {
        return Fit::Certain;
    }
    let has_decoded_claims = token::objects(text).any(|object| token::are_claims(&object));
    Fit::Likely.only_if(has_decoded_claims || lone_error(text).is_some())
}

/// Whether the text has HTTP Basic credentials: `Basic `, and then `user:password` in base64.
fn is_basic(text: &str) -> bool {
    let mut values =
        text.split("Basic ").skip(1).filter_map(|rest| rest.split([' ', '\n', '"', '\'']).next());
    values.any(|value| {
        jwt::decode(&value.replace('+', "-").replace('/', "_"))
            .is_some_and(|bytes| bytes.is_ascii() && bytes.contains(&b':'))
    })
}

/// Explains the error of a JWT library in a text without a token.
fn lone_error(text: &str) -> Option<String> {
    let mentions_jwt = ["jwt", "JWT", "Jwt", "JsonWebToken"].iter().any(|name| text.contains(name));
    if !mentions_jwt {
        return None;
    }
    let VerifierError { cause, advice, .. } = token::error_in(&Text::new(text, ""))?;
    let first_advice = Advice::parse(advice.split('\t').next()?)?.words().replace('`', "");
    Some(format!("This is an error without its token. {cause} {first_advice}"))
}

/// The message for a paste without a token, which says what it seems to be instead.
fn refusal(text: &str) -> String {
    if is_basic(text) {
        return "This is Basic authentication, and not a JWT: it is user:password in base64, \
                which anybody can decode. A service that expects a JWT needs “Bearer” and a \
                token."
            .into();
    }

    // A row has substrings that identify another kind of credential, and the message for it.
    let mut rows = include_str!("lookalikes.tsv").lines().filter_map(|row| row.split_once('\t'));
    let lookalike = rows.find(|(markers, _)| markers.split('|').any(|sign| text.contains(sign)));
    lookalike
        .map(|(_, refusal)| refusal.into())
        .or_else(|| lone_error(text))
        .unwrap_or(NO_JWT.into())
}

fn read(text: &Text) -> Result<Reading, String> {
    // A token may be part of a pasted command, such as `curl -H …`.
    let commands: String =
        text.commands.iter().flat_map(|(_, command)| [command, "\n\n"]).collect();
    let whole = commands + text.as_str();
    let found = token::tokens(&whole);
    let mut tokens: Vec<_> =
        found.iter().take(MOST_TOKENS).map(|encoded| Token::encoded(encoded, text)).collect();
    let mut summary = count(found.len(), "token");
    if found.is_empty() {
        tokens.push(Token::decoded(text, &whole).ok_or_else(|| refusal(&whole))?);
        summary = "Decoded claims without a signature".into();
    }

    let mut findings = Vec::new();
    for (number, token) in (1..).zip(&tokens) {
        let prefix = if tokens.len() > 1 { format!("Token {number}: ") } else { String::new() };
        for finding in judge(token, rules::RULES) {
            findings.push(Finding { head: prefix.clone() + &finding.head, ..finding });
        }
    }

    if found.len() > MOST_TOKENS {
        findings.push(Finding::note(format!("Only the first {MOST_TOKENS} were read.")));
    }
    if tokens.len() > 1 && tokens.iter().any(|token| token.error.is_some()) {
        findings.push(
            Finding::note("The error may be about only one of these tokens.")
                .on_field("Error message"),
        );
    }

    findings.push(Finding::limit(UNCHECKED));

    let mut checked_for = Vec::new();
    if tokens.iter().all(|token| token.claims.is_some()) {
        checked_for.extend(["times in a wrong unit", "claims of a wrong type", "misnamed claims"]);
    }
    if !found.is_empty() {
        checked_for.push("the algorithm “none”, or a key in the header");
    }
    let summary = summary + ", not verified, stored or put into a link";
    Ok(Reading::Done(Imported::new("Your token", summary, findings).checked_for(checked_for)))
}
