//! Microbenchmarks that run on the reader’s machine, and the latency numbers that they correspond
//! to.

use crate::model::kernels::{Branches, Chase, Compress, Hashing, Json, Sort, Sweep};
use crate::picture::{self, ViewCache};
use crate::world::World;
use explainer::{Kernel, Measured, Probe, Probes};

/// Implements the page's trait `Kernel` for the model's benchmarks.
macro_rules! kernels {
    ($($name:ty),*) => {
        $(impl Kernel for $name {
            fn run(&mut self, times: u32) -> u32 {
                <$name>::run(self, times)
            }
        })*
    };
}

kernels!(Branches, Chase, Compress, Hashing, Json, Sort, Sweep);

/// The benchmarks, starting with random reads from buffers of increasing size: from L1 cache to
/// main memory.
pub static PROBES: &[Probe] = &[
    Probe {
        key: "chase-4k",
        title: "Random read from a buffer of 4 KiB",
        make: || Box::new(Chase::new(4 << 10)),
    },
    Probe {
        key: "chase-16k",
        title: "Random read from a buffer of 16 KiB",
        make: || Box::new(Chase::new(16 << 10)),
    },
    Probe {
        key: "chase-64k",
        title: "Random read from a buffer of 64 KiB",
        make: || Box::new(Chase::new(64 << 10)),
    },
    Probe {
        key: "chase-256k",
        title: "Random read from a buffer of 256 KiB",
        make: || Box::new(Chase::new(256 << 10)),
    },
    Probe {
        key: "chase-1m",
        title: "Random read from a buffer of 1 MiB",
        make: || Box::new(Chase::new(1 << 20)),
    },
    Probe {
        key: "chase-4m",
        title: "Random read from a buffer of 4 MiB",
        make: || Box::new(Chase::new(4 << 20)),
    },
    Probe {
        key: "chase-16m",
        title: "Random read from a buffer of 16 MiB",
        make: || Box::new(Chase::new(16 << 20)),
    },
    Probe {
        key: "chase-64m",
        title: "Random read from a buffer of 64 MiB",
        make: || Box::new(Chase::new(64 << 20)),
    },
    Probe { key: "sweep", title: "Read 1 MiB in sequence", make: || Box::new(Sweep::new()) },
    Probe {
        key: "sorted",
        title: "A branch that is easy to predict",
        make: || Box::new(Branches::new(false)),
    },
    Probe {
        key: "shuffled",
        title: "A branch with a random outcome",
        make: || Box::new(Branches::new(true)),
    },
    Probe { key: "hash-64", title: "Hash 64 B (xxHash64)", make: || Box::new(Hashing::new(64)) },
    Probe { key: "hash-1k", title: "Hash 1 kB (xxHash64)", make: || Box::new(Hashing::new(1_000)) },
    Probe {
        key: "squeeze",
        title: "Compress 1 kB (a small LZ77)",
        make: || Box::new(Compress::new(1_000)),
    },
    Probe { key: "sort", title: "Sort 1,000 numbers", make: || Box::new(Sort::new()) },
    Probe { key: "json", title: "Read and write 1 kB of JSON", make: || Box::new(Json::new()) },
];

/// Measurements of the browser itself. The page takes them without running any of the programs in
/// `PROBES`.
const OTHERS: [(&str, &str); 2] = [
    ("clock", "One step of the browser’s clock"),
    ("message", "A message to another thread and back"),
];

/// Looks up a measurement by key. Returns its index among all measurements, and its title.
pub fn title(key: &str) -> Option<(usize, &'static str)> {
    let all = PROBES.iter().map(|probe| (probe.key, probe.title)).chain(OTHERS);
    all.enumerate().find(|(_, (stored, _))| *stored == key).map(|(i, (_, title))| (i, title))
}

/// Maps the key of a latency number to the key of the benchmark that measures it.
pub fn measurement_key(key: &str) -> Option<&'static str> {
    [
        ("l1", "chase-4k"),
        ("l2", "chase-256k"),
        ("memory", "chase-64m"),
        ("memory-mb", "sweep"),
        ("hash", "hash-64"),
        ("compress", "squeeze"),
        ("mispredict", "mispredict"),
    ]
    .into_iter()
    .find(|(number, _)| *number == key)
    .map(|(_, probe)| probe)
}

fn store(view_cache: &mut ViewCache, key: &str, found: Measured) {
    match view_cache.found.iter_mut().find(|(stored, _)| stored == key) {
        Some(stored) => stored.1 = found,
        None => view_cache.found.push((key.to_string(), found)),
    }
}

pub struct MachineProbes;

impl Probes<World> for MachineProbes {
    fn probes(&self) -> &'static [Probe] {
        PROBES
    }

    /// Stores a measurement. If branches have been measured with both sorted and shuffled data,
    /// also computes the cost of a mispredicted branch.
    fn measured(&self, view_cache: &mut picture::ViewCache, key: &str, found: Measured) {
        let is_valid =
            [found.low, found.middle, found.high].iter().all(|ns| ns.is_finite() && *ns >= 0.0);
        if !is_valid || (title(key).is_none() && key != "mispredict") {
            return;
        }
        store(view_cache, key, found);
        let measured = |key: &str| {
            view_cache.found.iter().find(|(stored, _)| stored == key).map(|(_, found)| *found)
        };
        if let (Some(sorted), Some(shuffled)) = (measured("sorted"), measured("shuffled")) {
            // With shuffled data, half of the branches are mispredicted. So one misprediction costs
            // twice the difference between the two measurements.
            let cost = |random: f64, sorted: f64| (2.0 * (random - sorted)).max(0.0);
            let middle = cost(shuffled.middle, sorted.middle);
            let low = cost(shuffled.low, sorted.high);
            let high = cost(shuffled.high, sorted.low);
            if middle > 0.0 {
                store(view_cache, "mispredict", Measured { low, middle, high });
            }
        }
    }
}
