//! The readouts and charts.

mod checks;
mod ranking;

pub use checks::Invariant;

use crate::amounts::{GB, Unit, rate_text, ratio_text, time_text};
use crate::lookup::Found;
use crate::settings::{KeyPlacement, Names};
use crate::world::{Cause, Change, NONE, State, World};
use crate::{picture, subjects};
use draw::chart::{Bar, Chart, Plot};
use explainer::words::{capitalised, number, percent_number};
use explainer::{Check, KeyResult, Readout, Readouts, grouped};
use sim::order;

/// With more servers, the chart sorts them.
const MOST_UNSORTED: usize = 40;

fn share(key: &'static str, share: Option<f64>, label: &str) -> Readout {
    Readout {
        unit: "%",
        ..Readout::word(key, share.map(|share| (share * 100.0, percent_number(share))), label)
    }
}

fn ratio(key: &'static str, ratio: Option<f64>, label: &str) -> Readout {
    Readout {
        unit: "×",
        ..Readout::word(key, ratio.map(|ratio| (ratio, ratio_text(ratio))), label)
    }
}

/// The value is in GB, and the text has the unit that fits.
fn size(key: &'static str, bytes: Option<u64>, label: &str) -> Readout {
    Readout::word(
        key,
        bytes.map(|bytes| (bytes as f64 / GB as f64, Unit::Bytes.text(bytes))),
        label,
    )
}

impl Readouts for World {
    fn readouts(&self) -> Vec<Readout> {
        // A hot key moves keys only with bounded loads.
        let change =
            self.change.as_ref().filter(|change| change.cause != Cause::HotKey || change.moved > 0);
        let mut out = self.movement_readouts(change);
        out.extend(self.balance_readouts());
        if self.servers.iter().any(|server| server.state == State::Down) || self.lost_amount() > 0 {
            let how = match self.key_unit() {
                Unit::Keys => "lost with their only replica",
                _ => "lost with their last replica",
            };
            out.push(match self.unit() {
                Unit::Bytes => size("lost-data", Some(self.lost_amount()), how),
                _ => Readout { unit: "keys", ..Readout::count("lost", self.lost.len(), how) },
            });
        }
        if let Some(Found::Search(probes)) = self.lookup.as_ref().map(|lookup| &lookup.found) {
            let label = format!(
                "of {} points compared by the search",
                number(self.placement.points().len())
            );
            out.push(Readout::count("probes", probes.len(), &label));
        }
        if let Some(capacity) = self.setup.capacity {
            let label = format!("servers up; each can take {} requests/s", number(capacity));
            out.push(Readout::count("up", self.live.len(), &label));
        }
        if self.setup.settings.names == Names::Shop && self.unit() != Unit::Bytes {
            let most = self.live.iter().map(|id| self.stored(*id)).max().unwrap_or(0);
            let newest = self.stored(self.servers.len().saturating_sub(1) as u16);
            let noun = self.unit().noun();
            let when = self.when();
            let moved = format!("{noun} {} by the last change", self.moved_verb());
            out.push(Readout::count("moved-keys", self.moved() as usize, &moved));
            out.push(Readout::count(
                "mod-n-keys",
                change.map_or(0, |it| it.moved_by_mod_n as usize),
                "",
            ));
            out.push(Readout::count(
                "most",
                most as usize,
                &format!("{noun} on the fullest server{when}"),
            ));
            out.push(Readout::count(
                "newest",
                newest as usize,
                &format!("{noun} on the newest server{when}"),
            ));
            out.push(Readout::count("running", self.live.len(), "servers are running"));
            out.extend(self.server_readouts());
        }
        out.extend(self.question_readouts());
        out
    }

    fn key_results(&self) -> Vec<KeyResult> {
        self.ranked_results()
    }

    fn checks(&self) -> Vec<Check> {
        self.verdicts()
    }

    fn pending_reason(&self, check: &Check) -> Option<String> {
        let (_, server) = self.up().find(|(_, server)| server.fails_at.is_some())?;
        matches!(Invariant::of(check)?, Invariant::Kept | Invariant::OneOwner)
            .then(|| format!("{} is overloaded, and about to fail.", server.shown_name()))
    }

    /// A chart of the same amounts as the bars of the picture.
    fn charts(&self) -> Vec<Chart> {
        let (unit, scale) = match self.unit() {
            _ if self.counts_requests() => ("requests/s", 1.0),
            Unit::Bytes => ("GB", GB as f64),
            unit => (unit.noun(), 1.0),
        };
        let rounded = |value: f64| grouped((value + 0.5) as i64);
        let bar = |id: &u16| {
            let value = self.burden(*id) as f64 / scale;
            Bar {
                label: format!("{}", id + 1),
                value,
                ink: picture::hue(self, *id),
                subject: Some(subjects::server(*id)),
                name: format!("{}: {}", self.server_name(*id), rounded(value)),
            }
        };
        let mut bars: Vec<_> = self.live.iter().map(bar).collect();
        let many = bars.len() > MOST_UNSORTED;
        if many {
            let keys: Vec<u64> = bars.iter().map(|bar| !order::sort_key(bar.value)).collect();
            bars = order::sorted_indices(&keys)
                .into_iter()
                .filter_map(|i| bars.get(i as usize).cloned())
                .collect();
        }
        let mean = bars.iter().map(|bar| bar.value).sum::<f64>() / bars.len().max(1) as f64;
        let limit = match (self.setup.capacity, self.bound) {
            (Some(capacity), _) => {
                Some((capacity as f64, format!("capacity {}", number(capacity))))
            }
            (None, Some(bound)) => Some((bound as f64, format!("bound {}", number(bound)))),
            _ => None,
        };
        let order =
            if many { format!("; {} servers first", self.most_burdened()) } else { String::new() };
        let owned =
            if self.unit() == Unit::Bytes && !self.counts_requests() { " owned" } else { "" };
        vec![Chart {
            key: "load",
            title: format!("{}{owned} per server{}", capitalised(unit), self.when()),
            note: format!("dotted line: the mean, {}{order}", rounded(mean)),
            plot: Plot::Bars { bars, mean: Some(mean), limit, unit },
        }]
    }
}

impl World {
    /// Readouts tell the result of a change at once, while the picture still shows its handover.
    fn when(&self) -> &'static str {
        if self.is_handing_over && !self.counts_requests() { ", after the handover" } else { "" }
    }

    fn most_burdened(&self) -> &'static str {
        if self.counts_requests() { "busiest" } else { "fullest" }
    }

    fn moved_verb(&self) -> &'static str {
        if self.is_handing_over { "being moved" } else { "moved" }
    }

    /// For the charts of `questions.md`.
    fn question_readouts(&self) -> [Readout; 4] {
        [
            ratio("peak-stored", self.balance(World::stored).map(|balance| balance.peak), ""),
            share(
                "lost-share",
                Some(self.lost_amount() as f64 / self.unreplicated().max(1) as f64),
                "",
            ),
            ratio("storage", Some(self.replicas_per_key() as f64), ""),
            Readout::count("hot-servers", self.servers_of_hot_key(), ""),
        ]
    }

    /// How many servers get requests for the hot key.
    fn servers_of_hot_key(&self) -> usize {
        let Some(rank) = self.hot.and_then(|(key, _)| self.rank_of(key)) else { return 0 };
        let gets_spill = |id: u16| {
            self.spilled.iter().any(|(spilled, to, _)| *spilled as usize == rank && *to == id)
        };
        self.live.iter().filter(|id| self.owner.get(rank) == Some(id) || gets_spill(**id)).count()
    }

    /// For exercises: the owner of the key that was looked up, and both ends of the latest change's
    /// first transfer.
    fn server_readouts(&self) -> [Readout; 3] {
        let server = |key, id: Option<u16>| {
            let id = id.filter(|id| *id != NONE);
            Readout::word(key, id.map(|id| (f64::from(id) + 1.0, self.server_name(id).into())), "")
        };
        let transfer = self.change.as_ref().and_then(|change| change.transfers.first());
        [
            server("owner", self.lookup.as_ref().map(|lookup| lookup.owner)),
            server("sender", transfer.map(|it| it.from)),
            server("receiver", transfer.map(|it| it.to)),
        ]
    }

    fn movement_readouts(&self, change: Option<&Change>) -> Vec<Readout> {
        let noun = self.unit().noun();
        let verb = self.moved_verb();
        let total = self.total().max(1) as f64;
        let mut out = Vec::new();
        if let Some(seconds) = self.streaming_seconds() {
            let label = format!(
                "at least, with {} MiB/s for each sender",
                number(self.setup.settings.stream_limit)
            );
            out.push(size(
                "streamed",
                change.map(|_| self.moved()),
                "to stream in the latest handover",
            ));
            out.push(Readout::word(
                "hours",
                change.map(|_| (seconds / 3_600.0, time_text(seconds))),
                &label,
            ));
            let rate = self.inbound().map(|(_, rate)| (rate / 1e9, rate_text(rate)));
            out.push(Readout::word(
                "inbound",
                rate,
                "into one server for that time; a slower receiver needs longer",
            ));
        }
        let label = match change.and_then(|change| self.ideal_text(change)) {
            Some(ideal) => format!("of {noun} {verb}; ideal {ideal}"),
            None if self.unit() == Unit::Bytes => format!("of data {verb} in the latest handover"),
            None => format!("of {noun} {verb} by the last change"),
        };
        out.push(share("moved", change.map(|_| self.moved() as f64 / total), &label));
        if self.setup.settings.placement != KeyPlacement::ModN && self.unit() != Unit::Bytes {
            let compared =
                change.filter(|it| it.servers_before != it.servers_after && it.servers_after > 0);
            let moved = compared.map(|change| f64::from(change.moved_by_mod_n) / total);
            let is_merged = change.is_some_and(|change| change.changes_in_handover > 1);
            let when = if is_merged { ", in the last change" } else { "" };
            out.push(share(
                "mod-n",
                moved,
                &format!("of {noun} would move under hash mod N{when}"),
            ));
        }
        if let Some(changes) = change.and_then(|change| self.merged_changes(change)) {
            let label = format!("{noun} in the handover of the last {changes} changes");
            out.push(Readout::count("copied", self.copied() as usize, &label));
        }
        out
    }

    /// The fair share of one server that has joined or left, if nothing but its weight decides
    /// that.
    fn ideal_text(&self, change: &Change) -> Option<String> {
        let before = change.servers_before;
        let after = change.servers_after;
        let copies = self.setup.settings.replication_factor as u32;
        let is_free = copies == 1 || (before.min(after) >= copies && !self.has_racks());
        if change.ideal_ppm == 0
            || before.abs_diff(after) != 1
            || change.changes_in_handover > 1
            || !is_free
        {
            return None;
        }
        let share = percent_number(f64::from(change.ideal_ppm) / 1e6);
        let servers = before.max(after);
        let has_equal_weights = change.ideal_ppm == 1_000_000 / servers;
        Some(if has_equal_weights {
            format!("1/{servers} = {share}%")
        } else {
            format!("{share}%")
        })
    }

    fn balance_readouts(&self) -> Vec<Readout> {
        let noun = self.unit().noun();
        let when = self.when();
        let is_weighted = self.has_weights();
        let per = if is_weighted { " per weight" } else { "" };
        let what = if self.counts_requests() { "requests" } else { noun };
        let peak = self.balance(World::burden).map(|balance| balance.peak);
        let tokens = self.tokens_text().map(|tokens| format!("; {tokens}")).unwrap_or_default();
        let label = format!(
            "{} server’s {what}{per} compared with the mean{when}{tokens}",
            self.most_burdened()
        );
        let mut out = vec![ratio("peak", peak, &label)];
        if self.unit() == Unit::Bytes {
            let before = self.balance_before.map(|balance| balance.peak);
            let most = self.live.iter().map(|id| self.stored(*id)).max();
            out.push(ratio(
                "peak-before",
                before,
                "fullest server’s data compared with the mean, before the last change",
            ));
            out.push(size("fullest", most, &format!("owned by the fullest server{when}")));
        }
        let theory = self.setup.settings.expected_deviation(self.live.len(), self.setup.keys.len());
        let with_many =
            self.setup.settings.deviation_with_many_keys(self.live.len(), self.setup.keys.len());
        let theory = match (theory.filter(|_| !is_weighted), with_many) {
            (Some(value), Some(least)) => {
                format!(
                    "; theory {}% with so few keys, {}% with many",
                    percent_number(value),
                    percent_number(least)
                )
            }
            (Some(value), None) => format!("; theory {}%", percent_number(value)),
            _ => String::new(),
        };
        let label = format!("standard deviation of {noun} per server{when}{theory}");
        out.push(share(
            "spread",
            self.balance(World::stored).map(|balance| balance.spread),
            &label,
        ));
        if let Some(typical) = self.typical_peak() {
            let label = format!(
                "is typical for the fullest server; 8 in 10 such rings have {}",
                typical.range_text()
            );
            out.push(ratio("typical", Some(typical.median), &label));
        }
        out
    }
}
