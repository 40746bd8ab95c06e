//! How monitoring learns that something is broken, although it cannot store every request.
//!
//! It keeps summaries: counters that are sampled now and then (`counter`), counts of latencies in
//! buckets (`histogram`, `ddsketch`), and a sample of traces (`requests`). Rules on these raise
//! alerts (`alerts`). Each summary loses something, which the made-up requests, `shop` and
//! `incidents` reveal, because their true values are known.
//!
//! A histogram's cumulative counts never fall, and a DDSketch's estimate is within its allowed
//! error. `rate`, `histogram_quantile` and the alerts follow Prometheus 3.5, without native
//! histograms and staleness markers. The models know no clock and no picture.

pub mod alerts;
pub mod counter;
pub mod ddsketch;
pub mod histogram;
pub mod incidents;
pub mod requests;
pub mod shop;
