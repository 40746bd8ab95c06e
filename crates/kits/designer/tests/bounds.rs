//! Tests that no legal design makes a run take unbounded time or memory. The time follows from the
//! number of simulated calls, and most of the memory from the simulated messages.

use super::*;
use sim::random::{Stream, stream};

const MAX_CALLS: u64 = 5_000_000;
const MAX_MESSAGES: u64 = 100_000;

fn pick<T: Copy>(random: &mut Stream, choices: &[T]) -> T {
    choices[random.below(choices.len() as u32) as usize]
}

/// A text with arrows only to later lines, and with many options at the ends of their ranges.
fn extreme_text(random: &mut Stream) -> String {
    let mut kinds = vec![Kind::Clients, Kind::Service];
    kinds.extend((0..pick(random, &[2, 8, 30])).map(|_| pick(random, &Kind::ALL[1..])));
    kinds.extend([Kind::Service, Kind::Workers, Kind::Database]);
    let mut text = String::new();
    for (index, kind) in kinds.iter().enumerate() {
        text += &format!("p{index}: {}", kind.word());
        for spec in kind.options() {
            if random.below(3) == 0 {
                text += &format!(
                    " {}={}",
                    spec.word,
                    spec.unit.write(pick(random, &[spec.least, spec.most, spec.most]))
                );
            }
        }
        let targets: Vec<usize> =
            (index + 1..kinds.len()).filter(|to| kind.may_join(kinds[*to])).collect();
        if let Some(last) = targets.last() {
            let mut chosen = vec![targets[0], pick(random, &targets), *last];
            chosen.dedup();
            let names: Vec<_> = chosen.iter().map(|to| format!("p{to}")).collect();
            text += &format!(" -> {}", names.join(", "));
        }
        text += "\n";
    }
    for _ in 0..random.below(4) {
        let what = pick(
            random,
            &["crash database", "slow service x100", "load x20", "hot 100%", "crash workers"],
        );
        text += &format!(
            "fault {}s {what} for {}s\n",
            pick(random, &[0, 2, 60]),
            pick(random, &[1, 60])
        );
    }
    text
}

#[test]
fn extreme_designs_take_bounded_work() {
    let mut runs = 0;
    for seed in 0..30 {
        let text = extreme_text(&mut stream(seed, "extremes"));
        let design = read(&text).design;
        let mut engine = Engine::new(&design, seed);
        engine.advance(design.length());
        let wires = engine.seconds().iter().flat_map(|second| &second.wires);
        let calls = wires.map(|wire| wire.reads + wire.writes).sum::<u64>() / engine.scale();
        assert!(calls <= MAX_CALLS, "{calls} calls in {text}");
        // Messages that workers have taken may return to a full queue.
        assert!(engine.totals().backlog / engine.scale() <= 2 * MAX_MESSAGES, "{text}");
        if calls > 0 {
            runs += 1;
        }
    }
    // Many random designs are invalid and send nothing, but enough must have run.
    assert!(runs >= 15, "{runs}");
}
