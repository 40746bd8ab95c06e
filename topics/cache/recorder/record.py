"""Records Caffeine's hits on generated workloads, and its loads when many reads of one key arrive at once."""

import json
import random
import subprocess
from collections.abc import Iterable
from dataclasses import asdict
from pathlib import Path
from typing import Any

import jvm
from command_line import Options
from workloads import PATTERNS, Workload

VERSION = "3.3.1"
SMALL_CACHES_PER_PATTERN = 12
WEIGHTED_CACHES_PER_PATTERN = 3
MEAN_BYTES = 1_500
BURST_SCRIPTS = 20


def ask(class_path: str, program: str, lines: Iterable[Iterable[int]]) -> list[Any]:
    text = "".join(" ".join(map(str, line)) + "\n" for line in lines)
    command = ["java", *jvm.QUICK_START, "-Xmx256m", "-cp", class_path, program]
    printed = subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True).stdout
    return [json.loads(line) for line in printed.splitlines()]


def random_workloads(chance: random.Random, pattern: str) -> list[Workload]:
    def workload(unit: str, key_counts: list[int], shares: list[float], lengths: list[int]) -> Workload:
        keys = chance.choice(key_counts)
        entries = max(2, round(keys * chance.choice(shares)))
        capacity = entries * MEAN_BYTES if unit == "bytes" else entries
        skew = chance.choice([0.6, 0.8, 1.0, 1.2])
        return Workload(pattern, keys, skew, unit, capacity, chance.choice(lengths), chance.getrandbits(32))

    units = ["entries"] * SMALL_CACHES_PER_PATTERN + ["bytes"] * WEIGHTED_CACHES_PER_PATTERN
    shares = [0.02, 0.05, 0.1, 0.2, 0.33, 0.5, 0.8]
    simulated = [workload(unit, [24, 200, 1_000, 4_000], shares, [2_000, 20_000, 50_000]) for unit in units]
    # Only a pasted trace can have this many keys.
    return [*simulated, workload("entries", [25_000], [0.2, 0.33], [200_000])]


def record_hits(class_path: str, chance: random.Random) -> list[dict[str, Any]]:
    cases: list[dict[str, Any]] = []
    for pattern in PATTERNS:
        inputs = {it: ([it.capacity], it.sizes(), it.requests()) for it in random_workloads(chance, pattern)}
        all_hits = ask(class_path, "HitRatios", (line for lines in inputs.values() for line in lines))
        for (workload, (_, sizes, requests)), hits in zip(inputs.items(), all_hits, strict=True):
            cases.append({**asdict(workload), "checksum": sum(key * sizes[key] for key in requests), "hits": hits})
    return cases


def random_bursts(chance: random.Random) -> dict[str, Any]:
    # Bursts come at multiples of 10 s and the thresholds lie between those, so the time of a load decides nothing.
    times = sorted(chance.sample(range(10_000, 300_000, 10_000), 8))
    ttl, ahead = chance.choice([(25_000, 40), (45_000, 20), (65_000, 50), (65_000, 80)])
    return {"ttl": ttl, "ahead": ahead, "bursts": [[time, chance.randint(1, 20)] for time in times]}


def record_loads(class_path: str, chance: random.Random) -> list[dict[str, Any]]:
    def line(script: dict[str, Any]) -> list[int]:
        refresh_age = script["ttl"] * (100 - script["ahead"]) // 100
        return [script["ttl"], refresh_age, *(number for burst in script["bursts"] for number in burst)]

    cold_start = {"ttl": 60_000, "ahead": 20, "bursts": [[1, 20]]}
    scripts = [cold_start, *(random_bursts(chance) for _ in range(BURST_SCRIPTS - 1))]
    all_loads = ask(class_path, "Bursts", map(line, scripts))
    return [{**script, "loads": loads} for script, loads in zip(scripts, all_loads, strict=True)]


def main() -> None:
    options = Options.parse(__doc__)
    library = jvm.fetch([f"com.github.ben-manes.caffeine:caffeine:{VERSION}"], options.cache)
    class_path = jvm.build(Path(__file__).parent.glob("*.java"), library, options.cache / "classes")
    about = f'"program": "Caffeine", "version": "{VERSION}", "seed": {options.seed}'
    for name, record in [("caffeine_hits", record_hits), ("caffeine_loads", record_loads)]:
        cases = record(class_path, random.Random(options.seed))
        lines = ",\n".join(json.dumps(case, separators=(",", ":")) for case in cases)
        (options.out / f"{name}.json").write_text(f'{{{about}, "vectors": [\n{lines}\n]}}\n')


if __name__ == "__main__":
    main()
