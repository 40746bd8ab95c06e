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
    /// The distributions of the delays W, A, R and S.
    legs: [Sampler; 4],
    chance: Stream,
    wanted: u32,
    done: u32,
    /// Histograms of the times in ms until W replicas have acknowledged a write. The list's index
    /// is W − 1.
    writes: Vec<histogram::Fine>,
    /// Histograms of the times in ms until R replicas have answered a read. The list's index is R −
    /// 1.
    reads: Vec<histogram::Fine>,
    /// For each pair with R + W ≤ N: a histogram of how long after a write's acknowledgement a read
    /// must begin to be consistent.
    thresholds: Vec<histogram::Fine>,
}

impl Trials {
    pub fn new(config: Config, wanted: u32, seed: u64) -> Trials {
        let config = Config { n: config.n.clamp(1, MAX_N as u8), ..config };
        let n = usize::from(config.n);
        let counts = |of: usize| vec![histogram::Fine::default(); of];
        let tables = Tables::new();
        let Legs { w, a, r, s } = &config.legs;
        Trials {
            legs: [w, a, r, s].map(|leg| Sampler::new(leg, &tables)),
            chance: random::stream(seed, "pbs"),
            wanted,
            done: 0,
            writes: counts(n),
            reads: counts(n),
            thresholds: counts(n * (n - 1) / 2),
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
        let now = trials.min(self.wanted - self.done);
        for _ in 0..now {
            self.run_trial();
        }
        self.done += now;
        self.done == self.wanted
    }

    fn run_trial(&mut self) {
        let Config { n, far, .. } = &self.config;
        let [leg_w, leg_a, leg_r, leg_s] = &self.legs;
        let chance = &mut self.chance;
        let mut acks = [0.0; MAX_N];
        // For each replica: (time of its read response, write arrival minus read arrival), with
        // both requests sent at time 0.
        let mut answers = [(0.0, 0.0); MAX_N];
        let n = usize::from(*n).min(MAX_N);
        let acks = &mut acks[..n];
        let answers = &mut answers[..n];
        let mut local = (0, 0);
        if *far > 0.0 {
            local = (chance.below(n as u32) as usize, chance.below(n as u32) as usize);
        }
        for i in 0..n {
            let more = |local: usize| if i == local { 0.0 } else { *far };
            let w = leg_w.sample_ms(chance) + more(local.0);
            let ack = w + leg_a.sample_ms(chance) + more(local.0);
            let r = leg_r.sample_ms(chance) + more(local.1);
            let answer = r + leg_s.sample_ms(chance) + more(local.1);
            // Insertion sort keeps the acknowledgements and the answers in the order of time.
            let mut place = i;
            while place > 0 && acks[place - 1] > ack {
                acks[place] = acks[place - 1];
                place -= 1;
            }
            acks[place] = ack;
            let mut place = i;
            while place > 0 && answers[place - 1].0 > answer {
                answers[place] = answers[place - 1];
                place -= 1;
            }
            answers[place] = (answer, w - r);
        }
        let mut behind = f64::INFINITY;
        let mut pairs = self.thresholds.iter_mut();
        for (r, (answer, late)) in answers.iter().enumerate() {
            if let Some(counts) = self.reads.get_mut(r) {
                counts.add(*answer);
            }
            behind = behind.min(*late);
            // The thresholds are stored in the order that `pair` expects: all W for R = 1, then all
            // W for R = 2, and so on.
            for (ack, counts) in acks[..n - 1 - r].iter().zip(&mut pairs) {
                counts.add(behind - ack);
            }
        }
        for (ack, counts) in acks.iter().zip(&mut self.writes) {
            counts.add(*ack);
        }
    }

    /// How long after a write's acknowledgement a read must begin to be consistent, for one pair of
    /// R and W. `None` if R + W > N, or if R or W is not from 1 to N.
    fn pair(&self, r: u8, w: u8) -> Option<&histogram::Fine> {
        let n = usize::from(self.config.n);
        let r = usize::from(r).checked_sub(1)?;
        let w = usize::from(w).checked_sub(1)?;
        // The list of thresholds begins with n − 1 pairs for R = 1 and n − 2 pairs for R = 2. The
        // index skips the pairs of all smaller R.
        (r + w + 2 <= n).then(|| self.thresholds.get(r * (2 * n - 1 - r) / 2 + w))?
    }

    /// The share of trials in which a read `t` ms after the write's acknowledgement is consistent:
    /// 1 if R + W > N.
    pub fn consistent(&self, r: u8, w: u8, t: f64) -> f64 {
        self.pair(r, w).map_or(1.0, |counts| counts.up_to(t.max(0.0)))
    }

    /// t-visibility: how many ms after a write's acknowledgement a read is consistent with
    /// probability `p`. It is computed as a quantile over the trials, because searching for the
    /// first t that reaches `p` would be biased.
    pub fn visible_after(&self, r: u8, w: u8, p: f64) -> f64 {
        self.pair(r, w).map_or(0.0, |counts| counts.quantile(p))
    }

    /// The `p` quantile of a read's latency in ms.
    pub fn read_latency(&self, r: u8, p: f64) -> f64 {
        self.reads.get(usize::from(r).wrapping_sub(1)).map_or(0.0, |counts| counts.quantile(p))
    }

    /// The `p` quantile of a write's latency in ms.
    pub fn write_latency(&self, w: u8, p: f64) -> f64 {
        self.writes.get(usize::from(w).wrapping_sub(1)).map_or(0.0, |counts| counts.quantile(p))
    }
}

/// The probability that R random replicas of N include none of the W replicas that acknowledged a
/// write: C(N − W, R) / C(N, R). Delays are ignored, as if the write never reached the other
/// replicas.
pub fn missed(n: u32, r: u32, w: u32) -> f64 {
    if r.saturating_add(w) > n {
        return 0.0;
    }
    (0..r).map(|i| f64::from(n - w - i) / f64::from(n - i)).product()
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

fn stale_by(n: u32, r: u32, w: u32, k: f64) -> f64 {
    libm::pow(missed(n, r, w), k)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// With fixed delays, the model's results can be computed by hand.
    #[test]
    fn by_hand() {
        let fixed = |ms: u64| Delay::Fixed(ms * 1_000);
        let legs = Legs { w: fixed(10), a: fixed(1), r: fixed(2), s: fixed(3) };
        let mut trials = Trials::new(Config { n: 3, legs: legs.clone(), far: 0.0 }, 100, 1);
        assert!(!trials.step(40));
        assert_eq!((trials.done(), trials.progress()), (40, 0.4));
        assert!(trials.step(1_000));
        let close = |a: f64, b: f64| assert!((a / b - 1.0).abs() < 1e-3, "{a} {b}");
        close(trials.write_latency(1, 0.5), 11.0);
        close(trials.read_latency(3, 0.5), 5.0);
        // The write reaches all replicas at the same time, so each has it by the time it is
        // acknowledged.
        assert_eq!(trials.consistent(1, 1, 0.0), 1.0);
        // In a third of the trials, writer and reader share their local replica, so the read is
        // fresh. Otherwise the read must wait 47 ms: 60 (write arrives) − 11 (write acknowledged) −
        // 2 (read request's delay).
        let mut trials = Trials::new(Config { n: 3, legs, far: 50.0 }, 30_000, 1);
        trials.step(30_000);
        assert!((trials.consistent(1, 1, 0.0) - 1.0 / 3.0).abs() < 0.01);
        assert!((trials.consistent(1, 1, 46.9) - 1.0 / 3.0).abs() < 0.01);
        close(trials.visible_after(1, 1, 0.9), 47.0);
        close(trials.write_latency(2, 0.5), 111.0);
        close(trials.read_latency(1, 0.99), 5.0);
        assert_eq!(trials.consistent(2, 2, 0.0), 1.0);
        assert_eq!(trials.visible_after(3, 1, 0.999), 0.0);
    }

    /// Checks `Trials::consistent` against a direct count of consistent reads, for each delay t and
    /// quorum sizes R and W.
    #[test]
    fn thresholds_are_the_definition() {
        let config = Fitted::Wan.config(4);
        let mut trials = Trials::new(config.clone(), 2_000, 5);
        trials.step(2_000);
        let mut chance = random::stream(5, "pbs");
        let times = [0.0, 1.0, 8.0, 40.0, 76.0, 120.0];
        let mut fresh = vec![[0u32; 6]; 16];
        for _ in 0..2_000 {
            let local = [chance.below(4), chance.below(4)];
            // Given the same random stream, `sample_ms` draws the same delays as the faster sampler
            // in `Trials`.
            let mut draws = Vec::new();
            for i in 0..4 {
                let more = |which: usize| if i == local[which] { 0.0 } else { config.far };
                let w = config.legs.w.sample_ms(&mut chance) + more(0);
                let a = config.legs.a.sample_ms(&mut chance) + more(0);
                let r = config.legs.r.sample_ms(&mut chance) + more(1);
                draws.push((w, a, r, config.legs.s.sample_ms(&mut chance) + more(1)));
            }
            let mut acks: Vec<f64> = draws.iter().map(|d| d.0 + d.1).collect();
            acks.sort_by(f64::total_cmp);
            draws.sort_by(|a, b| (a.2 + a.3).total_cmp(&(b.2 + b.3)));
            for (pair, fresh) in fresh.iter_mut().enumerate() {
                let r = pair / 4 + 1;
                let w = pair % 4;
                for (t, fresh) in times.iter().zip(fresh) {
                    *fresh += u32::from(draws[..r].iter().any(|d| acks[w] + t + d.2 >= d.0));
                }
            }
        }
        for (pair, fresh) in fresh.iter().enumerate() {
            let r = pair as u8 / 4 + 1;
            let w = pair as u8 % 4 + 1;
            for (t, fresh) in times.iter().zip(fresh) {
                let found = trials.consistent(r, w, *t);
                let expected = f64::from(*fresh) / 2_000.0;
                // Results may differ by the width of a histogram's bin. At t = 0 they must be
                // equal, because values up to 0 have a bin of their own.
                let slack = if *t == 0.0 { 1e-9 } else { 0.003 };
                assert!((found - expected).abs() <= slack, "R={r} W={w} t={t}: {found} {expected}");
            }
        }
    }

    #[test]
    fn slices_do_not_matter() {
        let run = |slice| {
            let mut trials = Trials::new(Fitted::Ymmr.config(5), 3_000, 9);
            while !trials.step(slice) {}
            [
                trials.visible_after(2, 1, 0.99),
                trials.read_latency(2, 0.5),
                trials.write_latency(5, 0.999),
            ]
        };
        assert_eq!(run(3_000), run(7));
    }

    #[test]
    fn edges() {
        for n in [0, 1, 2, 10, 200] {
            let mut trials = Trials::new(Fitted::LnkdSsd.config(n), 10, 1);
            assert_eq!(trials.read_latency(1, 0.5), 0.0);
            assert!(trials.step(u32::MAX));
            for (r, w) in [(0, 0), (0, 1), (1, 0), (1, 1), (11, 1), (255, 255), (5, 5)] {
                assert!((0.0..=1.0).contains(&trials.consistent(r, w, 1.0)));
                assert!(trials.visible_after(r, w, 0.999) >= 0.0);
                assert!(
                    trials.read_latency(r, 0.999) >= 0.0 && trials.write_latency(w, 0.999) >= 0.0
                );
            }
        }
        assert!(Trials::new(Fitted::Wan.config(3), 0, 1).step(1));
    }

    /// Checks `missed` by enumerating all read sets of R replicas and counting the ones disjoint
    /// from a write set of W.
    #[test]
    fn missed_is_what_counting_says() {
        for n in 1..=7u32 {
            for w in 1..=n {
                for r in 1..=n {
                    let sets = (0u32..1 << n).filter(|set| set.count_ones() == r);
                    let (missed_, all) = sets.fold((0, 0), |(m, all), set| {
                        (m + u32::from(set & ((1 << w) - 1) == 0), all + 1)
                    });
                    let expected = f64::from(missed_) / f64::from(all);
                    assert!((missed(n, r, w) - expected).abs() < 1e-12, "{n} {r} {w}");
                }
            }
        }
        assert!((not_monotonic(3, 1, 1, 2.0, 1.0) - stale(3, 1, 1, 3)).abs() < 1e-15);
    }
}
