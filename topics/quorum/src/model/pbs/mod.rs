//! How stale a read may be when R + W ≤ N: probabilistically bounded staleness (Bailis,
//! Venkataraman, Franklin, Hellerstein, Stoica: "Probabilistically Bounded Staleness for Practical
//! Partial Quorums", PVLDB 5(8), 2012).
//!
//! The WARS model is named after four random delays: of a write (W), of its acknowledgement (A), of
//! a read request (R) and of its answer (S). Everywhere else in this comment, W and R are the
//! quorum sizes. A write is sent to all N replicas and succeeds when W of them have acknowledged
//! it. A read that begins a time t later is sent to all N replicas, too, and the first R answers
//! count. The read is consistent if one of these answers comes from a replica that had the write
//! before the read arrived. If R + W ≤ N, that depends on the delays, so it is estimated from
//! random trials.

use sim::histogram;
use sim::latency::Delay;
use sim::latency::fast::{Sampler, Tables};
use sim::random::{self, Stream};

/// The model allows at most this many replicas.
pub const MAX_N: usize = 10;

/// The delays of the four messages between a coordinator and one replica.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Legs {
    /// The delay of a write on its way from the coordinator to the replica.
    pub w: Delay,
    /// The delay of the replica's acknowledgement of a write.
    pub a: Delay,
    /// The delay of a read request on its way from the coordinator to the replica.
    pub r: Delay,
    /// The delay of the replica's answer to a read request.
    pub s: Delay,
}

impl Legs {
    /// One distribution for writes, and one for the three other messages.
    pub fn new(w: Delay, others: Delay) -> Legs {
        Legs { w, a: others.clone(), r: others.clone(), s: others }
    }
}

/// Message delay distributions fitted to production systems, from the paper by Bailis et al.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fitted {
    /// Delays of LinkedIn's database Voldemort on solid-state disks.
    LnkdSsd,
    /// Delays of LinkedIn's database Voldemort on spinning disks.
    LnkdDisk,
    /// Delays of Yammer's database Riak. For writes, α is 3.5, as in the program with which the
    /// authors computed their published results. With the 3.35 of the printed table, the results
    /// differ from the published ones by 2 to 4%.
    Ymmr,
    /// Delays of Yammer's database Riak, with α = 3.35 for writes, as printed in the paper by
    /// Bailis et al.
    YmmrPrinted,
    /// Delays as on LinkedIn's spinning disks (LNKD-DISK), with another 75 ms each way between data
    /// centres. One replica is local to the writer, and one to the reader.
    Wan,
}

impl Fitted {
    pub const ALL: [Fitted; 5] =
        [Fitted::LnkdSsd, Fitted::LnkdDisk, Fitted::Ymmr, Fitted::YmmrPrinted, Fitted::Wan];

    /// The name that the paper by Bailis et al. gives to the system with these delays.
    pub fn name(self) -> &'static str {
        match self {
            Fitted::LnkdSsd => "LNKD-SSD",
            Fitted::LnkdDisk => "LNKD-DISK",
            Fitted::Ymmr => "YMMR",
            Fitted::YmmrPrinted => "YMMR, α as printed",
            Fitted::Wan => "WAN",
        }
    }

    /// Each delay is a mixture of a Pareto distribution and an exponential one. The numbers are the
    /// Pareto distribution's share, minimum and α, and the exponential one's λ.
    pub fn legs(self) -> Legs {
        let ssd = || Delay::pareto_and_exponential(0.9122, 0.235, 10.0, 1.66);
        let yammer = |alpha| {
            let others = Delay::pareto_and_exponential(0.982, 1.5, 3.8, 0.0217);
            Legs::new(Delay::pareto_and_exponential(0.939, 3.0, alpha, 0.0028), others)
        };
        match self {
            Fitted::LnkdSsd => Legs::new(ssd(), ssd()),
            Fitted::LnkdDisk | Fitted::Wan => {
                Legs::new(Delay::pareto_and_exponential(0.38, 1.05, 1.51, 0.183), ssd())
            }
            Fitted::Ymmr => yammer(3.5),
            Fitted::YmmrPrinted => yammer(3.35),
        }
    }

    /// The additional delay in ms of each message to or from a replica that is not local.
    pub fn far(self) -> f64 {
        if self == Fitted::Wan { 75.0 } else { 0.0 }
    }

    pub fn config(self, n: u8) -> Config {
        Config { n, legs: self.legs(), far: self.far() }
    }
}

/// The system that [`Trials`] simulates.
#[derive(Clone, Debug, PartialEq)]
pub struct Config {
    /// The number of replicas, from 1 to [`MAX_N`].
    pub n: u8,
    pub legs: Legs,
    /// The additional delay in ms of each message to or from a replica that is not local. Each
    /// trial draws the writer's and the reader's local replica at random. If the delay is 0, all
    /// replicas are local.
    pub far: f64,
}

/// A Monte Carlo simulation of write, acknowledgement, read and response delays (the WARS model).
/// Each trial is reused for all quorum sizes R and W.
#[derive(Clone, Debug)]
pub struct Trials {
    config: Config,
    /// The distributions of the delays of a write, its acknowledgement, a read and its answer.
    samplers: [Sampler; 4],
    random: Stream,
    wanted: u32,
    done: u32,
    /// At index W − 1: a histogram of the ms until W replicas have acknowledged a write.
    write_latencies: Vec<histogram::Fine>,
    /// At index R − 1: a histogram of the ms until R replicas have answered a read.
    read_latencies: Vec<histogram::Fine>,
    /// For each pair with R + W ≤ N: a histogram of how long after a write's acknowledgement a read
    /// must begin to be consistent. First come all W for R = 1, then all W for R = 2, and so on.
    thresholds: Vec<histogram::Fine>,
}

/// One replica's answer to the read of a trial. All times are in ms, as if the write and the read
/// had both been sent at time 0.
#[derive(Clone, Copy, Default)]
struct Answer {
    /// When the answer reaches the reader.
    arrives: f64,
    /// How much later than the read the write reaches the replica. The read must begin this much
    /// later for the replica to have the write.
    write_lag: f64,
}

/// One step of an insertion sort: puts `item` into `list`, which is sorted except for a free last
/// slot. For ten items at most, that is quicker than sorting afterwards.
fn insert_sorted<T: Copy>(list: &mut [T], item: T, time_of: impl Fn(T) -> f64) {
    let mut index = list.len() - 1;
    while index > 0 && time_of(list[index - 1]) > time_of(item) {
        list[index] = list[index - 1];
        index -= 1;
    }
    list[index] = item;
}

impl Trials {
    /// Prepares `wanted` trials, which [`Trials::step`] then runs.
    pub fn new(config: Config, wanted: u32, seed: u64) -> Trials {
        let config = Config { n: config.n.clamp(1, MAX_N as u8), ..config };
        let n = usize::from(config.n);
        let histograms = |count: usize| vec![histogram::Fine::default(); count];
        let tables = Tables::new();
        let Legs { w, a, r, s } = &config.legs;
        Trials {
            samplers: [w, a, r, s].map(|leg| Sampler::new(leg, &tables)),
            random: random::stream(seed, "pbs"),
            wanted,
            done: 0,
            write_latencies: histograms(n),
            read_latencies: histograms(n),
            thresholds: histograms(n * (n - 1) / 2),
            config,
        }
    }

    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The number of trials so far. All results are computed from these trials.
    pub fn done(&self) -> u32 {
        self.done
    }

    /// The share of the trials that are done, from 0 to 1.
    pub fn progress(&self) -> f64 {
        if self.wanted == 0 { 1.0 } else { f64::from(self.done) / f64::from(self.wanted) }
    }

    /// Runs up to `trials` more trials and returns whether all are done. The results depend on the
    /// seed, but not on how many trials each call runs.
    pub fn step(&mut self, trials: u32) -> bool {
        let count = trials.min(self.wanted - self.done);
        for _ in 0..count {
            self.run_trial();
        }
        self.done += count;
        self.done == self.wanted
    }

    fn run_trial(&mut self) {
        // These are arrays, because a million trials should not allocate.
        let mut acks = [0.0; MAX_N];
        let mut answers = [Answer::default(); MAX_N];
        let n = usize::from(self.config.n).min(MAX_N);
        self.draw_trial(&mut acks[..n], &mut answers[..n]);
        self.count_trial(&acks[..n], &answers[..n]);
    }

    /// Draws the delays of one write and one read for each replica. Fills in the times of the
    /// acknowledgements and the answers, both in the order of their arrival.
    fn draw_trial(&mut self, acks: &mut [f64], answers: &mut [Answer]) {
        let n = acks.len();
        let far = self.config.far;
        let [write_delay, ack_delay, read_delay, answer_delay] = &self.samplers;
        let random = &mut self.random;

        // Without a distance, it does not matter which replicas are local.
        let mut draw_local_replica = || if far > 0.0 { random.below(n as u32) as usize } else { 0 };
        let writers_replica = draw_local_replica();
        let readers_replica = draw_local_replica();

        for replica in 0..n {
            let from_writer = if replica == writers_replica { 0.0 } else { far };
            let write_arrives = write_delay.sample_ms(random) + from_writer;
            let ack_arrives = write_arrives + ack_delay.sample_ms(random) + from_writer;
            insert_sorted(&mut acks[..=replica], ack_arrives, |time| time);

            let from_reader = if replica == readers_replica { 0.0 } else { far };
            let read_arrives = read_delay.sample_ms(random) + from_reader;
            let answer = Answer {
                arrives: read_arrives + answer_delay.sample_ms(random) + from_reader,
                write_lag: write_arrives - read_arrives,
            };
            insert_sorted(&mut answers[..=replica], answer, |answer| answer.arrives);
        }
    }

    /// Adds one trial to the histograms of every R and W.
    fn count_trial(&mut self, acks: &[f64], answers: &[Answer]) {
        for (ack, histogram) in acks.iter().zip(&mut self.write_latencies) {
            histogram.add(*ack);
        }
        for (answer, histogram) in answers.iter().zip(&mut self.read_latencies) {
            histogram.add(answer.arrives);
        }

        // A read is consistent as soon as one of its first R replicas has the write.
        let mut least_write_lag = f64::INFINITY;
        let mut thresholds = self.thresholds.iter_mut();
        for (answer, r) in answers.iter().zip(1..) {
            least_write_lag = least_write_lag.min(answer.write_lag);

            // For each W up to N − R, the write ends with its W-th acknowledgement.
            let largest_w = acks.len() - r;
            for (write_ends, histogram) in acks[..largest_w].iter().zip(&mut thresholds) {
                histogram.add(least_write_lag - write_ends);
            }
        }
    }

    /// The histogram in `thresholds` for this R and W. `None` if R + W > N, or if R or W is 0.
    fn thresholds_of(&self, r: u8, w: u8) -> Option<&histogram::Fine> {
        let n = usize::from(self.config.n);
        let r = usize::from(r);
        let w = usize::from(w);
        if r == 0 || w == 0 || r + w > n {
            return None;
        }
        let pairs_with_smaller_r: usize = (1..r).map(|smaller_r| n - smaller_r).sum();
        self.thresholds.get(pairs_with_smaller_r + w - 1)
    }

    /// The share of trials in which a read `t` ms after the write's acknowledgement is consistent:
    /// 1 if R + W > N.
    pub fn consistent(&self, r: u8, w: u8, t: f64) -> f64 {
        self.thresholds_of(r, w).map_or(1.0, |histogram| histogram.up_to(t.max(0.0)))
    }

    /// t-visibility: how many ms after a write's acknowledgement a read is consistent with
    /// probability `p`. It is computed as a quantile over the trials, because searching for the
    /// first t that reaches `p` would be biased.
    pub fn visible_after(&self, r: u8, w: u8, p: f64) -> f64 {
        self.thresholds_of(r, w).map_or(0.0, |histogram| histogram.quantile(p))
    }

    /// The `p` quantile of a read's latency in ms.
    pub fn read_latency(&self, r: u8, p: f64) -> f64 {
        latency_quantile(&self.read_latencies, r, p)
    }

    /// The `p` quantile of a write's latency in ms.
    pub fn write_latency(&self, w: u8, p: f64) -> f64 {
        latency_quantile(&self.write_latencies, w, p)
    }
}

/// 0 if the quorum is not from 1 to N.
fn latency_quantile(latencies: &[histogram::Fine], quorum: u8, p: f64) -> f64 {
    let histogram = usize::from(quorum).checked_sub(1).and_then(|index| latencies.get(index));
    histogram.map_or(0.0, |histogram| histogram.quantile(p))
}

/// The probability that R random replicas of N include none of the W replicas that acknowledged a
/// write: C(N − W, R) / C(N, R). Delays are ignored, as if the write never reached the other
/// replicas.
pub fn missed(n: u32, r: u32, w: u32) -> f64 {
    if r.saturating_add(w) > n {
        return 0.0;
    }
    // The read picks its replicas one by one, and each must be one of those left without the write.
    (0..r).map(|picked| f64::from(n - w - picked) / f64::from(n - picked)).product()
}

/// PBS k-staleness: the probability that a read sees none of the `k` latest versions, which is
/// [`missed`] to the power k. It is an upper bound if writes spread to the other replicas.
pub fn stale(n: u32, r: u32, w: u32, k: u32) -> f64 {
    stale_by(n, r, w, f64::from(k))
}

/// PBS monotonic reads: the probability that a client reads an older version of a key than it read
/// last time. `writes` is the key's total write rate, and `reads` this client's read rate. Equals
/// k-staleness with k = 1 + `writes` / `reads`.
pub fn not_monotonic(n: u32, r: u32, w: u32, writes: f64, reads: f64) -> f64 {
    stale_by(n, r, w, 1.0 + writes / reads)
}

/// Like [`stale`], for a k that need not be whole.
fn stale_by(n: u32, r: u32, w: u32, k: f64) -> f64 {
    libm::pow(missed(n, r, w), k)
}
