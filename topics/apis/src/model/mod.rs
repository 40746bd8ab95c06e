//! Small models of the mechanisms that make an HTTP API safe to call. They are independent of each
//! other, of simulated time and of the picture; `cases` puts them into scenarios.
//!
//! Who is asking?
//!
//! - [`jwt`]: a signed token proves its claims without a lookup, so it is valid until it expires.
//! - [`oauth`]: a code is exchanged for a token at most once, and with PKCE only by its owner.
//! - [`gate`]: an API key allows only its scopes, and only up to its quota.
//! - [`cipher`]: encrypted bytes are useless without the key.
//!
//! What may be sent, and what comes back?
//!
//! - [`writes`]: a key that is reserved before the work makes a retry take effect at most once, and
//!   `If-Match` prevents lost updates.
//! - [`styles`]: the round trips and bytes of REST, GraphQL and RPC for the same screen.
//! - [`versions`]: which changes of an API break an old client.
//!
//! Unlike in real systems, tokens are signed only with HS256, there is a single idempotency key
//! that never expires, OAuth has no redirect addresses or state, and the cipher detects no changes.

pub mod cipher;
pub mod gate;
pub mod jwt;
pub mod oauth;
pub mod styles;
pub mod versions;
pub mod writes;

/// An HTTP status code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    Ok = 200,
    Created = 201,
    NoContent = 204,
    Unauthorized = 401,
    Forbidden = 403,
    NotFound = 404,
    Conflict = 409,
    PreconditionFailed = 412,
    TooManyRequests = 429,
}

impl Status {
    pub fn code(self) -> u32 {
        self as u32
    }

    pub fn is_success(self) -> bool {
        matches!(self, Status::Ok | Status::Created | Status::NoContent)
    }

    /// The code, with what it means here.
    pub fn in_words(self) -> String {
        let meaning = match self {
            Status::Ok => "OK",
            Status::Created => "created",
            Status::NoContent => "deleted",
            Status::Unauthorized => "unknown key",
            Status::Forbidden => "not allowed",
            Status::NotFound => "not found",
            Status::Conflict => "still in progress",
            Status::PreconditionFailed => "it has changed",
            Status::TooManyRequests => "quota used up",
        };
        format!("{} {meaning}", self.code())
    }
}
