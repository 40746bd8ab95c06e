//! Runs the targets of `fuzz/` on a limited number of random inputs: any bytes, and valid inputs
//! with changed pieces. `FUZZ_CASES=10000` tries 10,000 inputs for each target.
//! `FUZZ_CORPUS=fuzz/corpus` writes the valid inputs to that folder, from which `cargo fuzz` can
//! start.

#[path = "../fuzz/src/lib.rs"]
mod targets;

use sim::random::{self, Stream};
use std::fs;
use std::path::Path;
use targets::{TARGETS, Target};
use testkit::tier;

/// Pieces of text for random inputs. Some of them occur in the formats that the targets read,
/// others do not.
const PIECES: &[&str] = &[
    "\n",
    "\r\n",
    "\n\n",
    " ",
    "\t",
    ",",
    ";",
    "&",
    "=",
    "(",
    ")",
    "%",
    "%2",
    "%00",
    "#",
    "?",
    "/",
    "\"",
    "\\",
    "-",
    ".",
    "*",
    "~",
    "!",
    ":",
    "0",
    "1",
    "-1",
    "9223372036854775808",
    "18446744073709551616",
    "1e308",
    "1e-320",
    "NaN",
    "inf",
    "0.0000001",
    "99999999",
    "\u{feff}",
    "\u{202e}",
    "😀",
    "é",
    "\0",
    "\u{7f}",
    "null",
    "nil",
    "true",
    "[]",
    "{}",
    "[",
    "}",
    "×",
    "÷",
    " in ",
    "..",
    "a = a",
    "\"\"",
    "GET",
    "Up Normal",
    "master",
    "slave",
    "0-16383",
    "[93->-x]",
    "invoke",
    ":ok",
    ":process",
    "TOPIC",
    "PARTITION",
    "budget 0",
    "all of 1000000 × ",
    "series(",
    "do=",
    "t=",
    "seed=",
    "vs.",
    "v=2",
];

fn bytes(random: &mut Stream, most: u32) -> Vec<u8> {
    let length = random.below(most);
    (0..length).map(|_| random.next_u32() as u8).collect()
}

/// A random offset in a text, mostly at the end of a word or number.
fn place(random: &mut Stream, text: &[u8]) -> usize {
    let at = random.below(text.len() as u32 + 1) as usize;
    if random.below(4) == 0 {
        return at;
    }
    let edge = |byte: &u8| !byte.is_ascii_alphanumeric();
    text.iter().skip(at).position(edge).map_or(text.len(), |more| at + more)
}

/// A valid input with a few random changes.
fn with_random_changes(random: &mut Stream, seeds: &[Vec<u8>]) -> Vec<u8> {
    let any = |random: &mut Stream| seeds[random.below(seeds.len() as u32) as usize].clone();
    let mut text = any(random);
    for _ in 0..1 + random.below(6) {
        let a = place(random, &text);
        let b = place(random, &text);
        let from = a.min(b);
        let to = a.max(b).min(a.min(b) + 200);
        let part = text[from..to].to_vec();
        match random.below(8) {
            // Delete a range, repeat it, or cut the text off after it.
            0 => drop(text.drain(from..to)),
            1 => drop(text.splice(to..to, part)),
            2 => text.truncate(to),
            // Replace it with random bytes, or with a piece of another valid input.
            3 => drop(text.splice(from..to, bytes(random, 6))),
            4 => {
                let other = any(random);
                let at = place(random, &other);
                text.splice(from..to, other[at..].iter().copied().take(120));
            }
            // Flip a bit.
            5 if to > from => {
                let at = from + random.below((to - from) as u32) as usize;
                text[at] ^= 1 << random.below(8);
            }
            // Insert one of `PIECES`, before the range or in its place.
            _ => {
                let piece = PIECES[random.below(PIECES.len() as u32) as usize];
                let end = if random.below(2) == 0 { from } else { to };
                text.splice(from..end, piece.bytes());
            }
        }
    }
    text
}

/// Of eight cases, one is pure noise, one a changed seed in UTF-16, and six are changed seeds.
fn random_input(random: &mut Stream, seeds: &[Vec<u8>], case: u64) -> Vec<u8> {
    match case % 8 {
        0 => bytes(random, 40),
        1 => {
            // Little-endian with a byte order mark, as PowerShell writes it.
            let text = with_random_changes(random, seeds);
            let text = format!("\u{feff}{}", String::from_utf8_lossy(&text));
            text.encode_utf16().flat_map(u16::to_le_bytes).collect()
        }
        _ => with_random_changes(random, seeds),
    }
}

fn run_target(name: &str) {
    let target: &Target = TARGETS.iter().find(|target| target.name == name).expect("a target");
    let chosen_cases = std::env::var("FUZZ_CASES").ok().and_then(|text| text.parse().ok());
    let cases: u64 = chosen_cases.unwrap_or(tier::count(60).into());
    let seeds = (target.seeds)();
    assert!(!seeds.is_empty());
    if let Ok(corpus) = std::env::var("FUZZ_CORPUS") {
        let folder = Path::new(&corpus).join(target.name);
        fs::create_dir_all(&folder).expect("a folder");
        for (i, seed) in seeds.iter().enumerate() {
            fs::write(folder.join(format!("seed-{i}")), seed).expect("a seed");
        }
    }
    let mut random = random::stream(1, target.name);
    let random_inputs = (0..cases).map(|case| random_input(&mut random, &seeds, case));
    for input in tier::sample(seeds.iter().cloned()).chain(random_inputs) {
        let ran = std::panic::catch_unwind(|| (target.run)(&input));
        if let Err(why) = ran {
            eprintln!("{}: after {:?}", target.name, String::from_utf8_lossy(&input));
            std::panic::resume_unwind(why);
        }
    }
}

/// Defines a test for each of these targets.
macro_rules! test_each_target {
    ($($name:ident)*) => {
        $(#[test]
        fn $name() {
            run_target(stringify!($name));
        })*
        const TESTED_HERE: &[&str] = &[$(stringify!($name)),*];
    };
}

test_each_target! {
    link query action guess sheet path keys servers nodetool redis delays fit history group
    trace times replicas etcd upstream limit_req operations list sql prepared rows chrony ntpq
    ids dig headers stream texts queries places design log sample table record timings jwt
    locations redis_info redis_slowlog histogram robots file_versions ladder config
}

/// Every fuzz target has a test in this file and a program for `cargo fuzz`, and every import has a
/// target.
#[test]
fn every_target_has_its_file() {
    let home = Path::new(env!("CARGO_MANIFEST_DIR")).join("fuzz");
    let manifest = fs::read_to_string(home.join("Cargo.toml")).expect("the manifest");
    for target in TARGETS {
        assert!(TESTED_HERE.contains(&target.name), "{} has no test in tests/fuzz.rs", target.name);
        let file = fs::read_to_string(home.join(format!("fuzz_targets/{}.rs", target.name)))
            .unwrap_or_default();
        assert!(
            file.contains(&format!("run(\"{}\", bytes)", target.name)),
            "{} has no program in fuzz/fuzz_targets",
            target.name
        );
        assert!(
            manifest.contains(&format!("name = \"{}\"", target.name)),
            "{} is not in fuzz/Cargo.toml",
            target.name
        );
    }
    for entry in moving_parts::explainers::REGISTRY {
        for import in moving_parts::explainers::imports(entry.meta.slug) {
            assert!(
                TESTED_HERE.contains(&&*import.key.replace('-', "_")),
                "no fuzz target tries the import of {1} into {0}",
                entry.meta.slug,
                import.key
            );
        }
    }
}
