//! What a design costs in a month at its usual load. The prices are round figures, and no
//! provider's.

use super::design::{Design, Op};
use super::kinds::Kind;
use super::options::Key;
use super::topology;
use super::units::WHOLE;

const SECONDS_IN_A_MONTH: f64 = 30.0 * 86_400.0;
/// Dollars for a gigabyte that goes to clients from a region, and from a CDN.
const SENDING: f64 = 0.09;
const SENDING_BY_CDN: f64 = 0.04;
/// Dollars for keeping a gigabyte in an object store for a month.
const STORING: f64 = 0.02;

impl Design {
    /// Whether some requests of these clients reach a part of this kind.
    pub(super) fn leads_to(&self, clients: usize, op: Op, kind: Kind) -> bool {
        let reached = topology::reach(self, clients, &|wire| wire.is_taken_by(clients, op));
        topology::members(reached).any(|part| self.parts[part].kind == kind)
    }

    /// The dollars for sending a month's reads, and for storing a month's writes.
    pub(super) fn cost_of_bytes(&self) -> u64 {
        let of_clients = |index: usize| {
            let part = &self.parts[index];
            let gigabytes =
                (part.get(Key::Rate) * part.get(Key::Bytes)) as f64 * SECONDS_IN_A_MONTH / 1e9;
            let writes = part.get(Key::Writes) as f64 / WHOLE as f64;
            let has_cdn = self
                .wires_from(index)
                .all(|wire| !wire.reads || self.parts[wire.to].kind == Kind::Cdn);
            let sending = if has_cdn { SENDING_BY_CDN } else { SENDING };
            let storing = if self.leads_to(index, Op::Write, Kind::Store) { STORING } else { 0.0 };
            gigabytes * ((1.0 - writes) * sending + writes * storing)
        };
        libm::round(self.clients().map(of_clients).sum()) as u64
    }
}
