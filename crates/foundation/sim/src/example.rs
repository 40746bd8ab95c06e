use crate::{Delay, MS, Micros, Queue, SECOND, random};

#[test]
fn the_same_seed_gives_the_same_run() {
    /// Sends three messages at time 0, and returns them in the order in which they arrive.
    fn run(seed: u64) -> Vec<(Micros, &'static str)> {
        let delay = Delay::Uniform { from: 10 * MS, to: 50 * MS };
        let mut stream = random::stream(seed, "network");

        let mut queue = Queue::default();
        for message in ["first", "second", "third"] {
            queue.schedule(delay.sample(&mut stream), message);
        }

        let mut arrivals = Vec::new();
        while let Some(arrival) = queue.pop(SECOND) {
            arrivals.push(arrival);
        }
        arrivals
    }

    let arrivals = run(1);
    assert_eq!(arrivals.len(), 3);
    assert!(arrivals.is_sorted_by_key(|(time, _)| *time));
    assert_eq!(run(1), arrivals);
    assert_ne!(run(2), arrivals);
}
