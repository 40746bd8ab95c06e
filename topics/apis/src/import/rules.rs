//! The rules that judge a pasted JSON Web Token. Each function in [`RULES`] looks at one aspect,
//! and returns a finding if it has something to say: a fault, a risk or a note. `Finding::on` names
//! the places in the paste that the finding highlights.

use super::token::{Token, VerifierError, tokens};
use crate::model::jwt;
use explainer::own_data::{Finding, Rule};
use explainer::words::{count, listed, shortened};
use serde_json::Value;
use time::OffsetDateTime;

const MOST_CLAIMS: usize = 30;
const MAX_VALUE_LENGTH: usize = 120;
const DAY: i64 = 86_400;
/// As seconds, this is after the year 5000. As milliseconds, it is in 1973.
const FAR_FUTURE: i64 = 100_000_000_000;
/// A smaller expiry, in the 1970s, was meant as a duration.
const MAX_DURATION: i64 = 3_650 * DAY;
/// The claims whose values are Unix times.
const TIMES: [&str; 4] = ["exp", "iat", "nbf", "auth_time"];
/// The audiences that mean Microsoft Graph.
const GRAPH: [&str; 2] = ["graph.microsoft.com", "00000003-0000-0000-c000-000000000000"];
/// Names that are used by mistake, each with the standard name of the claim.
const LONG_NAMES: [(&str, &str); 7] = [
    ("audience", "aud"),
    ("issuer", "iss"),
    ("subject", "sub"),
    ("expires", "exp"),
    ("expiresIn", "exp"),
    ("expiration", "exp"),
    ("notBefore", "nbf"),
];

pub const RULES: &[Rule<Token>] = &[
    unreadable,
    for_microsoft,
    wrong_time,
    wrong_type,
    misnamed_claims,
    verifiers_error,
    signature,
    padding,
    own_key,
    audience,
    lifetime,
    algorithm,
    claims,
];

/// Quotes a value as JSON, so that a line break in it cannot pose as a line of the answer. A nested
/// token is a credential too, and is hidden.
fn quote_value(value: &Value) -> String {
    let text = value.to_string();
    if tokens(&text).is_empty() {
        shortened(&text, MAX_VALUE_LENGTH)
    } else {
        "another token".into()
    }
}

/// The claim as a Unix time in seconds, if it is a plausible one.
fn time(token: &Token, name: &str) -> Option<i64> {
    token.claim(name).and_then(jwt::seconds).filter(|time| (0..FAR_FUTURE).contains(time))
}

/// Describes a claim, such as `sub is "user7"`, without revealing secrets.
fn describe_claim(token: &Token, name: &str) -> String {
    let lower_name = name.to_lowercase();
    let is_secret = ["pass", "secret", "token"].iter().any(|word| lower_name.contains(word))
        && !name.starts_with("token_");
    let value = if let Some(time) = time(token, name)
        && TIMES.contains(&name)
    {
        date(time)
    } else if is_secret {
        "not shown".into()
    } else {
        token.claim(name).map_or("missing".into(), quote_value)
    };
    format!("{} is {value}", quote_value(&name.into()).trim_matches('"'))
}

fn unreadable(token: &Token) -> Option<Finding> {
    if token.claims.is_some() {
        return None;
    }
    let finding = if token.header.contains_key("enc") {
        Finding::note("The payload is encrypted (JWE), and cannot be read without the key.")
            .because("A library that expects a signed token with three parts refuses it.")
    } else {
        Finding::fault("The payload cannot be read.")
            .because("It is cut off, damaged, compressed or no JSON object.")
            .check("Compare its length with that of the token as it was issued.")
    };
    Some(finding.on(token.cells("Header")))
}

fn for_microsoft(token: &Token) -> Option<Finding> {
    let audience = token.claim("aud")?.as_str()?;
    let is_microsofts =
        GRAPH.iter().any(|name| audience.contains(name)) || token.header.contains_key("nonce");
    let finding = Finding::risk(
        "This token seems to be for Microsoft Graph, or another of Microsoft’s own APIs.",
    )
    .because("Only that API can verify it. An ordinary check of its signature can fail.")
    .remedy("To call your own API, ask for a token with one of its scopes.");
    is_microsofts.then(|| finding.on(token.cells("nonce")).on(token.cells("aud")))
}

fn wrong_time(token: &Token) -> Option<Finding> {
    TIMES.iter().find_map(|name| {
        let value = token.claim(name)?;
        let fault = match jwt::seconds(value) {
            Some(FAR_FUTURE..) => "looks like milliseconds, so it is thousands of years away",
            Some(0..) if value.is_string() => "is a string",
            Some(0..) => return None,
            _ => "is no time",
        };
        let finding = Finding::fault(format!("The claim {name} {fault}.")).on(token.cells(name));
        Some(finding.check(
            "Look at how your verifiers read it: standard ones expect a number of seconds since \
             1970.",
        ))
    })
}

fn wrong_type(token: &Token) -> Option<Finding> {
    let name = jwt::TEXT_CLAIMS
        .iter()
        .find(|name| token.claim(name).is_some_and(|value| !value.is_string()))?;
    let finding =
        Finding::fault(format!("The claim {name} must be a string.")).on(token.cells(name));
    Some(finding.check(
        "The verifier’s log shows whether it minds. PyJWT refuses such a sub or jti from version \
         2.10.",
    ))
}

fn misnamed_claims(token: &Token) -> Option<Finding> {
    let used = LONG_NAMES
        .into_iter()
        .filter(|(long, short)| token.claim(long).is_some() && token.claim(short).is_none());
    let (long, short): (Vec<_>, Vec<_>) = used.unzip();
    let finding =
        Finding::risk(format!("The token has {} instead of {}.", listed(&long), listed(&short)))
            .because("Verifiers check only the standard names.")
            .check(
                "Try a token with the standard names on a test system: verifiers then begin to \
                 enforce them.",
            );
    Some(finding.on(token.cells(long.first()?)).on(token.cells("iat")))
}

fn padding(token: &Token) -> Option<Finding> {
    let finding = Finding::risk("The token is padded with “=”, which strict verifiers refuse.");
    let finding = finding.remedy("Have the issuer encode its parts as base64url without padding.");
    token.is_padded.then(|| finding.on(token.cells("Signature")).on(token.cells("Header")))
}

/// Explains a pasted error message with the claim that it is about.
fn verifiers_error(token: &Token) -> Option<Finding> {
    let VerifierError { claim_names, cause, advice, place } = token.error?;

    // An unreadable payload has no claim to explain the error with.
    token.claims.as_ref()?;

    // Of the claims that the error can be about, prefer one that the token has.
    let present = claim_names.split('|').find(|name| token.claim(name).is_some());
    let name = present.or(claim_names.split('|').next())?;

    // A malformed expiry has a finding of its own, and a new token would not help.
    let is_malformed = |value: &Value| {
        value.is_string() || time(token, name).is_none_or(|time| time < MAX_DURATION)
    };
    if name == "exp" && token.claim(name).is_some_and(is_malformed) {
        return None;
    }

    let fact = match token.header.get(name) {
        Some(value) => format!("{name} is {}", quote_value(value)),
        None => describe_claim(token, name),
    };
    let finding = Finding::risk(cause).because(format!("In this token, {fact}.")).advice_in(advice);
    Some(finding.on([place]).on(token.cells(name)))
}

/// Reports a signature that is absent or cut off. It cannot be verified without the key.
fn signature(token: &Token) -> Option<Finding> {
    let finding = if token.header.get("alg")?.as_str()?.eq_ignore_ascii_case("none") {
        Finding::fault("The token is unsigned.")
            .because("A service must not take it as proof of a login.")
            .check(
                "Look at the verifier’s list of algorithms: with “none” in it, anybody can forge \
                 a token.",
            )
    } else if token.encoded.is_empty() || token.claims.is_none() {
        return None;
    } else if token.encoded.split('.').nth(2).is_none_or(str::is_empty) {
        Finding::risk(
            "The signature is missing, so a service must refuse the token as it stands here.",
        )
    } else if token.encoded.contains("...") {
        Finding::risk("The signature seems to be cut off at the three dots.")
    } else {
        return None;
    };
    Some(finding.on(token.cells("alg")).on_field("Signature"))
}

/// Warns of a header that supplies the key for its own verification.
fn own_key(token: &Token) -> Option<Finding> {
    let name = ["jku", "jwk", "x5u"].into_iter().find(|name| token.header.contains_key(*name))?;
    Some(
        Finding::risk("The header brings a key or its address, which is no reason to trust it.")
            .on(token.cells(name)),
    )
}

/// Says who may accept the token.
fn audience(token: &Token) -> Option<Finding> {
    let mut kinds = ["typ", "token_use", "token_type", "type"]
        .into_iter()
        .filter_map(|name| token.claim(name)?.as_str());
    let kind = kinds.next().unwrap_or_default().to_lowercase();
    let head = if kind == "refresh" || kind == "offline" {
        "This is a refresh token, which only its issuer accepts."
    } else if kind == "id" || token.claim("at_hash").is_some() {
        "This is an ID token: it is for the app, not for an API."
    } else if token.claim("aud").is_some() && !token.header.contains_key("nonce") {
        "Only the token’s audience may accept it."
    } else {
        return None;
    };
    Some(
        Finding::note(head)
            .because(format!("Its {}.", describe_claim(token, "aud")))
            .on(token.cells("aud")),
    )
}

fn lifetime(token: &Token) -> Option<Finding> {
    if !token.claims.as_ref()?.contains_key("exp") && !token.may_hide_expiry {
        let finding =
            Finding::risk("The token never expires.").on(token.cells("sub")).on(token.cells("iat"));
        return Some(
            finding
                .because("Without exp, time alone does not stop a stolen copy.")
                .lesson("apis/stolen.2"),
        );
    }

    let until = time(token, "exp")?;
    let length = time(token, "iat").or(time(token, "nbf")).map(|from| until - from);
    let was_never_valid = match length {
        Some(length) => length <= 0,
        None => until <= MAX_DURATION,
    };
    let finding = if was_never_valid {
        Finding::fault("The token has expired from the start.").check(
            "Look at how the issuer computes exp: it must be a later moment, not a duration.",
        )
    } else if let Some(length) = length {
        Finding::note(format!("The token lives for {}.", duration(length)))
    } else {
        Finding::note("The token’s start, and so its lifetime, is unknown.")
    };
    Some(finding.because(format!("Its expiry is {}.", date(until))).on(token.cells("exp")))
}

/// Writes a duration in the largest unit that fits exactly once or at least twice: "1 hour",
/// "90 minutes", "about 3 days".
fn duration(seconds: i64) -> String {
    let units = [(DAY, "day"), (3_600, "hour"), (60, "minute")];
    let fitting = units.into_iter().find(|(size, _)| seconds == *size || seconds >= 2 * size);
    let (size, unit) = fitting.unwrap_or((1, "second"));
    let about = if seconds % size == 0 { "" } else { "about " };
    let rounded = count((seconds + size / 2) / size, unit);
    format!("{about}{rounded}")
}

/// Names the signing algorithm, and the key that a verifier needs for it.
fn algorithm(token: &Token) -> Option<Finding> {
    let name = token.header.get("alg")?;
    let id = token
        .header
        .get("kid")
        .map_or(String::new(), |id| format!(" with the id {}", quote_value(id)));
    let key = match name.as_str().and_then(|name| name.get(..2)) {
        Some("HS") => format!("A verifier needs the very bytes of the signer’s secret{id}."),
        Some("RS" | "PS" | "ES" | "Ed") if !token.header.contains_key("enc") => {
            format!("A verifier needs the issuer’s public key{id}.")
        }
        _ => String::new(),
    };
    Some(
        Finding::note(format!("The algorithm is {}.", quote_value(name)))
            .because(key)
            .on(token.cells("alg")),
    )
}

/// Lists the claims.
fn claims(token: &Token) -> Option<Finding> {
    let claims = token.claims.as_ref()?;
    if claims.is_empty() || token.encoded.is_empty() {
        return None;
    }

    let names = claims.keys();
    let finding = Finding::note(format!(
        "Anybody who has the token can read its {}.",
        count(names.len(), "claim")
    ));
    let more = if names.len() > MOST_CLAIMS { "; the others are not shown" } else { "" };
    let shown: Vec<_> = names.take(MOST_CLAIMS).map(|name| describe_claim(token, name)).collect();
    Some(finding.because(format!("In it, {}{more}.", shown.join("; "))).on(token.cells("Payload")))
}

fn date(unix_time: i64) -> String {
    let Ok(moment) = OffsetDateTime::from_unix_timestamp(unix_time) else {
        return unix_time.to_string();
    };
    let (year, month, day) = moment.to_calendar_date();
    let (hour, minute, second) = moment.to_hms();
    format!("{year}-{:02}-{day:02} {hour:02}:{minute:02}:{second:02} UTC", u8::from(month))
}
