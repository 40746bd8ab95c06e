//! The mean waiting time in a queue with Poisson arrivals.

/// How long a request waits before its service begins, in mean service times; `None` if the queue
/// grows without limit. `load` is the arrival rate times the mean service time, and `variability`
/// the variance of the service time divided by its squared mean. This is exact for one slot
/// (Pollaczek and Khinchine) and for exponential times (Erlang C).
pub fn mean_wait(load: f64, slots: usize, variability: f64) -> Option<f64> {
    // Erlang B: the probability that all slots are busy if there is no queue.
    let blocking =
        (1..=slots).fold(1.0, |blocking, slot| load * blocking / (slot as f64 + load * blocking));
    let slots = slots as f64;
    // Erlang C: the probability that a request has to wait.
    let waiting = slots * blocking / (slots - load * (1.0 - blocking));
    (load < slots).then(|| waiting / (slots - load) * (1.0 + variability) / 2.0)
}
