//! The bar chart beside the picture: one bar for each server that is up, with the same amounts as
//! in the picture (requests per second, keys, replicas or GB).

use crate::amounts::{GB, Unit};
use crate::world::World;
use crate::{picture, subjects};
use draw::chart::{Bar, Chart, Plot};
use explainer::grouped;
use explainer::words::{capitalised, number};
use sim::order;

/// With more servers, the chart sorts them.
const MOST_UNSORTED: usize = 40;

impl World {
    pub(super) fn usage_chart(&self) -> Chart {
        let shows_bytes = self.unit() == Unit::Bytes && !self.counts_requests();
        let (unit, divisor) = if self.counts_requests() {
            ("requests/s", 1.0)
        } else if shows_bytes {
            ("GB", GB as f64)
        } else {
            (self.unit().noun(), 1.0)
        };

        let mut bars: Vec<Bar> = self.live.iter().map(|id| self.bar(*id, divisor)).collect();
        let is_sorted = bars.len() > MOST_UNSORTED;
        if is_sorted {
            bars = longest_first(&bars);
        }
        let mean = bars.iter().map(|bar| bar.value).sum::<f64>() / bars.len().max(1) as f64;

        let owned = if shows_bytes { " owned" } else { "" };
        let title = format!("{}{owned} per server{}", capitalised(unit), self.handover_suffix());
        let mut note = format!("dotted line: the mean, {}", rounded(mean));
        if is_sorted {
            note += &format!("; {} servers first", self.busiest_or_fullest());
        }

        let plot = Plot::Bars { bars, mean: Some(mean), limit: self.limit_line(), unit };
        Chart { key: "load", title, note, plot }
    }

    fn bar(&self, id: u16, divisor: f64) -> Bar {
        let value = self.usage(id) as f64 / divisor;
        Bar {
            label: (id + 1).to_string(),
            value,
            ink: picture::server_colour(self, id),
            subject: Some(subjects::server(id)),
            name: format!("{}: {}", self.server_name(id), rounded(value)),
        }
    }

    /// The height and the label of the line for the servers' limit on load.
    fn limit_line(&self) -> Option<(f64, String)> {
        let limit = self.load_limit()?;
        let name = if self.setup.capacity.is_some() { "capacity" } else { "bound" };
        Some((limit as f64, format!("{name} {}", number(limit))))
    }
}

fn longest_first(bars: &[Bar]) -> Vec<Bar> {
    order::sorted_by_key(bars.iter().cloned(), |bar| !order::sort_key(bar.value))
}

fn rounded(value: f64) -> String {
    grouped((value + 0.5) as i64)
}
