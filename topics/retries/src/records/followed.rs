//! One request in full detail: every call that it causes, and what becomes of each of its items.

use super::keep;
use crate::settings::MOST_LAYERS;
use flow::Request;
use sim::{Micros, SECOND};
use std::collections::VecDeque;

/// Eight attempts in each of three layers.
const MOST_CALLS: usize = 512;
const PASSES_KEPT: usize = 8;
/// How long a request that has ended stays in the picture, at least.
const STAYS: Micros = SECOND;

/// A call that has reached a server.
#[derive(Clone, Copy, Hash)]
pub struct Call {
    /// How many retries each layer had made before it, the clients first.
    pub path: [u8; MOST_LAYERS],
    /// `None` until the server has answered.
    pub has_failed: Option<bool>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum ItemResult {
    Applied,
    AppliedAgain,
    Failed,
    /// The server skipped the item, because it knew its idempotency key.
    KeyKnown,
    /// The client did not send the item again.
    LeftOut,
}

/// A server's pass through the items of one attempt.
#[derive(Clone, Hash)]
pub struct Pass {
    pub retries: u8,
    pub items: Vec<ItemResult>,
}

#[derive(Clone, Hash)]
pub struct Followed {
    pub request: Request,
    pub calls: Vec<Call>,
    pub passes: VecDeque<Pass>,
    pub ended: Option<Micros>,
}

/// The retries of each layer so far. The services count theirs in the bytes of the request's tag.
fn path(request: &Request) -> [u8; MOST_LAYERS] {
    let [_, first_service, second_service, _] = request.tag.to_le_bytes();
    [request.retries, first_service, second_service]
}

impl Followed {
    pub fn new(request: Request) -> Followed {
        Followed { request, calls: Vec::new(), passes: VecDeque::new(), ended: None }
    }

    pub fn may_be_replaced(&self, now: Micros) -> bool {
        self.ended.is_some_and(|ended| now >= ended + STAYS)
    }

    pub fn call(&mut self, request: &Request) {
        if self.calls.len() < MOST_CALLS {
            self.calls.push(Call { path: path(request), has_failed: None });
        }
    }

    pub fn answer(&mut self, request: &Request, has_failed: bool) {
        let path = path(request);
        if let Some(call) =
            self.calls.iter_mut().rfind(|call| call.path == path && call.has_failed.is_none())
        {
            call.has_failed = Some(has_failed);
        }
    }

    pub fn add_pass(&mut self, pass: Pass) {
        keep(&mut self.passes, pass, PASSES_KEPT);
    }
}
