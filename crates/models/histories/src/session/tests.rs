//! Compares the online checks of session guarantees with their definitions on random histories,
//! and checks the wording of each breach.

use super::*;
use proptest::prelude::*;

/// In these tests, a `u32` is a last-write-wins timestamp.
impl Version for u32 {
    fn covers(&self, other: &u32) -> bool {
        self >= other
    }
}

/// In these tests, a pair of numbers is a vector clock of two nodes.
impl Version for (u8, u8) {
    fn covers(&self, other: &(u8, u8)) -> bool {
        self.0 >= other.0 && self.1 >= other.1
    }
}

/// An operation in the test. A write has a version, and a read has the versions that it saw.
#[derive(Clone, Debug)]
struct Done<V> {
    call: Call,
    wrote: Option<V>,
    saw: Vec<ObservedVersion<V>>,
}

/// Whether a read breaks a guarantee. To find out, this applies the guarantee's definition to all
/// earlier operations.
fn breaks<V: Version>(
    past: &[Done<V>],
    read: &Done<V>,
    guarantee: Guarantee,
    bound: Micros,
) -> bool {
    let sees = |version: &V| read.saw.iter().any(|saw| saw.version.covers(version));
    let me = read.call;
    let writes = || {
        past.iter()
            .filter(|op| op.call.key == me.key)
            .filter_map(|op| Some((op.call, op.wrote.as_ref()?)))
    };
    let missed = |owed: &dyn Fn(&Call) -> bool| {
        writes().any(|(call, version)| owed(&call) && !sees(version))
    };
    let mine =
        || past.iter().filter(|op| op.call.client == me.client && op.call.completed <= me.invoked);
    match guarantee {
        ReadYourWrites => missed(&|call| call.client == me.client && call.completed <= me.invoked),
        MonotonicReads => mine()
            .filter(|op| op.call.key == me.key)
            .flat_map(|op| &op.saw)
            .any(|saw| !sees(&saw.version)),
        ConsistentPrefix => {
            let others = mine().filter(|op| op.call.key != me.key).flat_map(|op| &op.saw);
            let begun: Vec<Micros> = others.chain(&read.saw).map(|saw| saw.begun).collect();
            missed(&|call| begun.iter().any(|begun| call.completed < *begun))
        }
        BoundedStaleness => missed(&|call| call.completed + bound < me.invoked),
        Strong => missed(&|call| call.completed < me.invoked),
    }
}

/// The random input from which one operation is made.
#[derive(Clone, Copy, Debug)]
struct Given {
    client: u32,
    key: u32,
    is_write: bool,
    invoked: Micros,
    takes: Micros,
    /// Random numbers that choose a write's version, or the writes that a read returns.
    picks: [usize; 2],
}

/// Makes the operations, in the order of their ends. Reads return random writes that have begun:
/// up to two if `siblings` is set.
fn operations<V: Version>(
    given: &[Given],
    version: impl Fn(usize, &Given) -> V,
    siblings: bool,
) -> Vec<Done<V>> {
    let mut done: Vec<Done<V>> = Vec::new();
    for (i, input) in given.iter().enumerate() {
        let Given { client, key, is_write, invoked, takes, .. } = *input;
        let call = Call { id: i as u32, client, key, invoked, completed: invoked + takes };
        done.push(Done { call, wrote: is_write.then(|| version(i, input)), saw: Vec::new() });
    }

    for (i, input) in given.iter().enumerate().filter(|(_, input)| !input.is_write) {
        let call = done[i].call;
        let has_begun = |op: &&Done<V>| {
            op.call.key == call.key && op.wrote.is_some() && op.call.invoked <= call.completed
        };
        let writes: Vec<&Done<V>> = done.iter().filter(has_begun).collect();
        let mut saw = Vec::new();
        for pick in input.picks.into_iter().take(if siblings { 2 } else { 1 }) {
            // Some reads see nothing.
            if let Some(op) = writes.get(pick % (writes.len() + 1)) {
                let version = op.wrote.clone().expect("a write");
                saw.push(ObservedVersion { write: op.call.id, begun: op.call.invoked, version });
            }
        }
        done[i].saw = saw;
    }
    done.sort_by_key(|op| op.call.completed);
    done
}

fn assert_agrees_with_definitions<V: Version>(done: &[Done<V>], bound: Micros) {
    let mut sessions: Sessions<V> = Sessions::new(bound);
    // For each guarantee: how many reads break it, and the first one.
    let mut expected = [(0, None); 5];
    let mut reads = 0;
    for (i, op) in done.iter().enumerate() {
        match &op.wrote {
            Some(version) => sessions.wrote(&op.call, version),
            None => {
                reads += 1;
                sessions.read(&op.call, &op.saw);
                for (guarantee, (count, first)) in Guarantee::ALL.into_iter().zip(&mut expected) {
                    if breaks(&done[..i], op, guarantee, bound) {
                        *count += 1;
                        *first = first.or(Some(op.call.id));
                    }
                }
            }
        }
    }

    assert_eq!(sessions.reads(), reads);
    for (guarantee, (count, first)) in Guarantee::ALL.into_iter().zip(expected) {
        assert_eq!(
            (sessions.broken(guarantee), sessions.breach(guarantee).map(|b| b.read)),
            (count, first),
            "{guarantee:?}"
        );
        let Some(breach) = sessions.breach(guarantee) else { continue };
        assert_eq!(breach.ops().last(), first.as_ref());
        let of = |id: u32| done.iter().find(|op| op.call.id == id).expect("an operation");
        let version = of(breach.missed).wrote.clone().expect("a write was missed");
        assert!(!of(breach.read).saw.iter().any(|saw| saw.version.covers(&version)));
        let words = breach.words(&|op| format!("op {op}"), bound);
        assert!(words.starts_with(&format!("op {} ", breach.read)), "{words}");
    }
}

prop_compose! {
    fn one_given()(
        client in 0u32..3,
        key in 0u32..3,
        is_write in any::<bool>(),
        invoked in 0u64..60,
        takes in 0u64..9,
        picks in [0usize..50, 0usize..50],
    ) -> Given {
        Given { client, key, is_write, invoked, takes, picks }
    }
}

fn given() -> impl Strategy<Value = Vec<Given>> {
    proptest::collection::vec(one_given(), 0..30)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(3_000))]

    #[test]
    fn agrees_with_the_definitions_for_timestamps(given in given(), bound in 0u64..20) {
        // Simulates clock skew, so that timestamp order can differ from real-time order.
        let timestamp = |i: usize, write: &Given| {
            let skew = write.picks[0] as u32 % 6;
            (write.invoked as u32 + skew) * 100 + i as u32
        };
        assert_agrees_with_definitions(&operations(&given, timestamp, false), bound);
    }

    #[test]
    fn agrees_with_the_definitions_for_vector_clocks(given in given(), bound in 0u64..20) {
        let clock = |_, write: &Given| ((write.picks[0] % 5) as u8, (write.picks[1] % 5) as u8);
        assert_agrees_with_definitions(&operations(&given, clock, true), bound);
    }
}

fn call(id: u32, client: u32, key: u32, invoked: Micros, completed: Micros) -> Call {
    Call { id, client, key, invoked, completed }
}

fn saw(write: u32, begun: Micros, version: u32) -> [ObservedVersion<u32>; 1] {
    [ObservedVersion { write, begun, version }]
}

#[test]
fn each_guarantee_in_words() {
    let op = |id: u32| format!("op {id}");
    let mut watch: Sessions<u32> = Sessions::new(2 * MS);
    watch.wrote(&call(1, 0, 0, 0, 1_000), &1);
    watch.wrote(&call(2, 0, 0, 2_000, 3_000), &2);
    // Another client sees the new value, then the old one.
    watch.read(&call(3, 1, 0, 3_500, 4_000), &saw(2, 2_000, 2));
    assert!(Guarantee::ALL.iter().all(|guarantee| watch.breach(*guarantee).is_none()));
    watch.read(&call(4, 1, 0, 4_500, 5_000), &saw(1, 0, 1));
    let words =
        |watch: &Sessions<u32>, guarantee| watch.breach(guarantee).map(|b| b.words(&op, 2 * MS));
    assert_eq!(
        words(&watch, MonotonicReads).as_deref(),
        Some("op 4 did not see op 2, which op 3 had shown to the same client.")
    );
    assert_eq!(
        words(&watch, Strong).as_deref(),
        Some("op 4 did not see op 2, which was acknowledged before it began.")
    );
    assert_eq!((words(&watch, ReadYourWrites), words(&watch, BoundedStaleness)), (None, None));
    watch.read(&call(5, 0, 0, 6_500, 7_000), &saw(1, 0, 1));
    assert_eq!(
        words(&watch, ReadYourWrites).as_deref(),
        Some("op 5 did not see op 2, an acknowledged write of the same client.")
    );
    assert_eq!(
        words(&watch, BoundedStaleness).as_deref(),
        Some("op 5 did not see op 2, which was acknowledged 3.5 ms earlier; the bound is 2 ms.")
    );
    assert_eq!(
        watch.eventual(0).words(&op),
        "2 of 3 reads since op 2 was acknowledged missed a write; the last one is among them."
    );
    // A client reads a later write of another key, and after that still the old value of the first
    // key. The store was never in such a state.
    assert_eq!(words(&watch, ConsistentPrefix), None);
    watch.wrote(&call(6, 0, 1, 8_000, 9_000), &3);
    watch.read(&call(7, 2, 1, 9_100, 9_200), &saw(6, 8_000, 3));
    watch.read(&call(8, 2, 0, 9_300, 9_400), &saw(1, 0, 1));
    let breach = watch.breach(ConsistentPrefix).expect("broken");
    assert_eq!(breach.ops(), [2, 6, 7, 8]);
    assert_eq!(
        breach.words(&op, 0),
        "op 8 did not see op 2, which was acknowledged before op 6 began; op 7 had shown this \
         later write to the same client."
    );
    assert_eq!((watch.broken(Strong), watch.reads()), (3, 5));
    assert_eq!(watch.eventual(7).words(&op), "Nothing was written yet.");
}

#[test]
fn a_read_may_miss_a_write_that_is_not_acknowledged_yet() {
    let mut watch: Sessions<u32> = Sessions::new(0);
    // The first two reads begin no later than the acknowledgement of the write, so they may miss
    // the write.
    watch.wrote(&call(1, 0, 0, 0, 1_000), &1);
    watch.read(&call(2, 1, 0, 500, 1_500), &[]);
    watch.read(&call(3, 1, 0, 1_000, 1_500), &[]);
    assert_eq!(watch.breach(Strong), None);
    watch.read(&call(4, 1, 0, 1_001, 1_600), &[]);
    assert_eq!((watch.broken(Strong), watch.broken(BoundedStaleness)), (1, 1));
}
