"""Records where Cassandra puts replicas, and which tokens it allocates."""

import json
import random
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import jvm
import library
from command_line import Options, option

VERSION = "5.0.9"


@dataclass(frozen=True)
class RingOptions(Options):
    rings: int = option(int, "how many rings of each kind to record", default=60)


def store(options: Options, name: str, cases: list[dict[str, Any]]) -> None:
    about = f'"program": "cassandra-all", "version": "{VERSION}", "seed": {options.seed}'
    lines = ",\n".join(json.dumps(case, separators=(",", ":")) for case in cases)
    (options.out / f"{name}.json").write_text(f'{{{about}, "vectors": [\n{lines}\n]}}\n')


def main() -> None:
    options = RingOptions.parse(__doc__)
    chance = random.Random(options.seed)
    jars = jvm.fetch([f"org.apache.cassandra:cassandra-all:{VERSION}"], options.cache)
    class_path = jvm.build([Path(__file__).with_name("Rings.java")], jars, options.cache / "rings")
    with library.loaded(class_path) as cassandra:
        rings = range(options.rings)
        store(options, "cassandra_racks", [library.record_replicas(cassandra, chance) for _ in rings])
        store(options, "cassandra_allocation", [library.record_allocation(cassandra, chance) for _ in rings])


if __name__ == "__main__":
    main()
