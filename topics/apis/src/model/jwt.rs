//! JSON Web Tokens with HMAC-SHA256 (RFC 7515 and 7519). The checks come in the same order as in
//! PyJWT.

use base64::Engine;
use base64::engine::general_purpose::{URL_SAFE, URL_SAFE_NO_PAD};
use hashes::hmac_sha256;
use serde_json::{Map, Value};

pub type Object = Map<String, Value>;

/// The ids, which must be strings even if they have only digits.
pub const TEXT_CLAIMS: [&str; 2] = ["sub", "jti"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Refusal {
    Malformed,
    Algorithm,
    Signature,
    TooEarly,
    Expired,
    Audience,
}

pub fn encode(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Reads base64url, which some issuers pad.
pub fn decode(part: &str) -> Option<Vec<u8>> {
    if part.ends_with('=') { URL_SAFE.decode(part) } else { URL_SAFE_NO_PAD.decode(part) }.ok()
}

/// Reads a header or a payload. That needs no key, and proves nothing.
pub fn object(part: &str) -> Option<Object> {
    match serde_json::from_slice(&decode(part)?) {
        Ok(Value::Object(object)) => Some(object),
        _ => None,
    }
}

/// The header, the payload and the signature, still encoded.
pub fn parts(token: &str) -> Option<[&str; 3]> {
    token.split('.').collect::<Vec<_>>().try_into().ok()
}

pub fn signature(header: &str, payload: &str, key: &[u8]) -> [u8; 32] {
    hmac_sha256(key, [header, payload].join(".").as_bytes())
}

/// Signs a payload, which is JSON.
pub fn sign(payload: &str, key: &[u8], key_id: Option<u32>) -> String {
    let kid = key_id.map_or(String::new(), |id| format!(r#""kid":"{id}","#));
    let header = encode(format!(r#"{{"alg":"HS256",{kid}"typ":"JWT"}}"#).as_bytes());
    let payload = encode(payload.as_bytes());
    let signature = encode(&signature(&header, &payload, key));
    [header, payload, signature].join(".")
}

/// The key with which a token claims to be signed.
pub fn key_id(token: &str) -> Option<u32> {
    object(parts(token)?[0])?.get("kid")?.as_str()?.parse().ok()
}

/// The whole seconds of a time claim. Some issuers write a fraction or a text.
pub fn seconds(claim: &Value) -> Option<i64> {
    claim.as_f64().map(|number| number as i64).or_else(|| claim.as_str()?.trim().parse().ok())
}

/// What a service knows when it checks a token. Times are in seconds.
pub struct Verifier<'a> {
    pub key: &'a [u8],
    pub now: i64,
    /// How far the issuer's clock may differ from `now`.
    pub leeway: i64,
    pub audience: Option<&'a str>,
}

impl Verifier<'_> {
    /// Returns the claims of a valid token, or the first reason to refuse it.
    pub fn verify(&self, token: &str) -> Result<Object, Refusal> {
        let [header, payload, carried_signature] = parts(token).ok_or(Refusal::Malformed)?;
        let (Some(fields), Some(_), Some(carried_signature)) =
            (object(header), decode(payload), decode(carried_signature))
        else {
            return Err(Refusal::Malformed);
        };

        // The service chooses the algorithm. Otherwise a forger would choose `none`.
        if fields.get("alg").and_then(Value::as_str) != Some("HS256") {
            return Err(Refusal::Algorithm);
        }
        if carried_signature != signature(header, payload, self.key) {
            return Err(Refusal::Signature);
        }

        let claims = object(payload).ok_or(Refusal::Malformed)?;
        let time = |name: &str| {
            claims.get(name).map(|claim| seconds(claim).ok_or(Refusal::Malformed)).transpose()
        };
        for name in ["iat", "nbf"] {
            if time(name)?.is_some_and(|from| from > self.now + self.leeway) {
                return Err(Refusal::TooEarly);
            }
        }

        if time("exp")?.is_some_and(|until| until <= self.now - self.leeway) {
            return Err(Refusal::Expired);
        }
        if !self.is_audience_of(&claims) {
            return Err(Refusal::Audience);
        }

        let mut ids = TEXT_CLAIMS.iter().filter_map(|name| claims.get(*name));
        if ids.all(Value::is_string) { Ok(claims) } else { Err(Refusal::Malformed) }
    }

    /// Whether the token is meant for this service. A service without a name accepts only tokens
    /// that name no audience.
    fn is_audience_of(&self, claims: &Object) -> bool {
        let audiences = match claims.get("aud") {
            None | Some(Value::Null) => &[],
            Some(Value::String(name)) if name.is_empty() => &[],
            Some(Value::Array(names)) => &names[..],
            Some(single) => std::slice::from_ref(single),
        };
        let is_addressed = match self.audience {
            Some(own_name) => audiences.iter().any(|name| name == own_name),
            None => audiences.is_empty(),
        };
        is_addressed && audiences.iter().all(Value::is_string)
    }
}
