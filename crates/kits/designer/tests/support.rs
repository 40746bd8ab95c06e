//! Helpers that the tests of this crate share with `tests/design_links.rs` of the workspace.

use super::*;
use sim::random::stream;

/// The design of a text that can run. Semicolons separate lines.
pub fn design(text: &str) -> Design {
    let reading = read(&text.replace("; ", "\n"));
    assert!(reading.can_run(), "{text}: {:?}", reading.problems);
    reading.design
}

pub fn run(text: &str, seconds: u64) -> Engine {
    let mut engine = Engine::new(&design(text), 1);
    engine.advance(seconds * SECOND);
    engine
}

pub fn percent(share: u64) -> f64 {
    share as f64 * 100.0 / WHOLE as f64
}

/// The hit ratio of a part over the whole run, in per cent.
pub fn hits(engine: &Engine, name: &str) -> f64 {
    let part = engine.design().find(name).unwrap();
    let sum = |count: fn(&PartFigures) -> u64| {
        engine.seconds().iter().map(|second| count(&second.parts[part])).sum::<u64>() as f64
    };
    100.0 * sum(|figures| figures.hits) / sum(|figures| figures.hits + figures.misses)
}

/// Asserts that `found` is within the relative `tolerance` of `expected`.
#[track_caller]
pub fn assert_near(what: &str, found: f64, expected: f64, tolerance: f64) {
    assert!(
        (found - expected).abs() <= tolerance * expected,
        "{what}: {found}, expected {expected}"
    );
}

pub fn mean_ms(engine: &Engine) -> f64 {
    engine.totals().mean as f64 / 1e3
}

/// The text of a small design after many random edits. Now and then it cannot run.
pub fn randomly_edited(seed: u64) -> String {
    let mut random = stream(seed, "edits");
    let mut below = |count: usize| random.below(count as u32) as usize;
    let mut text = format!(
        "design {}\nusers: clients rate=300 keys=2000 -> app\napp: service -> db\ndb: database\n",
        1 + seed % 2
    );
    for _ in 0..30 {
        let design = read(&text).design;
        let part = &design.parts[below(design.parts.len())];
        let other = &design.parts[below(design.parts.len())];
        let kind = Kind::ALL[below(Kind::ALL.len())];
        let spec = part.kind.options()[below(part.kind.options().len())];
        let value =
            [spec.least, spec.most, (design.default_of(&spec) + 1).min(spec.most)][below(3)];
        let target =
            Target { name: part.name.clone(), machine: [None, Some(0), Some(1)][below(3)] };
        let trouble = match below(8) {
            7 => Trouble::Cut(choices::Region::East),
            0 => Trouble::Slow(target, 100 * WHOLE),
            1 => Trouble::Restart(target),
            2 => Trouble::Empty(target),
            3 => Trouble::Hot(WHOLE),
            4 => Trouble::Load([0, 1, 3 * WHOLE][below(3)]),
            _ => Trouble::Crash(target),
        };
        let fault = Fault {
            at: below(4) as u64 * SECOND / 2,
            trouble,
            lasts: [None, Some(SECOND)][below(2)],
        };
        let mut faults = design.faults.clone();
        faults.push(fault);

        let edited = match below(12) {
            0 => edit::add(&text, kind, Some(&part.name)).map(|(text, _)| text),
            1..4 => edit::add_between(&text, kind, &part.name, &other.name).map(|(text, _)| text),
            4 => edit::join(
                &text,
                &part.name,
                &other.name,
                [WireMode::Usual, WireMode::Reads, WireMode::Writes, WireMode::Both][below(4)],
            ),
            5 if design.parts.len() > 3 => edit::remove(&text, &part.name),
            6 | 7 => edit::set_faults(&text, &faults),
            _ => edit::set(&text, &part.name, spec.word, &spec.unit.write(value)),
        };
        // An edit that stops the design from running is kept only one time in eight.
        text = edited.ok().filter(|edited| read(edited).can_run() || below(8) == 0).unwrap_or(text);
    }
    text
}
