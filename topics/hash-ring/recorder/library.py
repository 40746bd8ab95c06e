"""Asks Cassandra's own classes where replicas go, and which tokens a joining node chooses."""

import json
import random
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import IO, Any

import jvm

WHOLE_RING = 2**64
KEYS_PER_RING = 12
# Tells an answer from Cassandra's log.
ANSWER_PREFIX = "= "


@dataclass
class Library:
    commands: IO[str]
    output: IO[str]

    def ask(self, *words: object) -> Any:
        print(*words, file=self.commands, flush=True)
        for line in self.output:
            if line.startswith(ANSWER_PREFIX):
                return json.loads(line.removeprefix(ANSWER_PREFIX))
        raise SystemExit(f"Rings.java ended without an answer to {words}")


@contextmanager
def loaded(class_path: str) -> Iterator[Library]:
    command = ["java", *jvm.QUICK_START, "-Xmx256m", "-cp", class_path, "Rings"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdin and process.stdout
        yield Library(process.stdin, process.stdout)


def random_tokens(chance: random.Random, count: int) -> list[int]:
    return [chance.randrange(1 - 2**63, 2**63) for _ in range(count)]


def record_replicas(library: Library, chance: random.Random) -> dict[str, Any]:
    """A ring with random tokens and racks."""
    count = chance.randint(2, 9)
    rack_count = chance.randint(1, min(count, 5))
    tokens_each = chance.choice([1, 2, 4, 8])
    replicas = chance.randint(1, 5)
    names = [f"n{number}" for number in range(1, count + 1)]
    racks = {name: str(chance.randint(1, rack_count)) for name in names}
    tokens = {name: random_tokens(chance, tokens_each) for name in names}
    ends = sorted(token for own in tokens.values() for token in own)
    shares = {end: (end - ends[index - 1]) % WHOLE_RING / WHOLE_RING for index, end in enumerate(ends)}

    def holders_at(position: int) -> list[str]:
        return [names[index] for index in library.ask("replicas", position)]

    def holders_by_range(members: list[str]) -> dict[int, set[str]]:
        library.ask("new", replicas)
        for name in members:
            library.ask("join", racks[name], *tokens[name])
        return {end: set(holders_at(end)) for end in ends}

    without_last = holders_by_range(names[:-1])
    holders = holders_by_range(names)
    keys = [f"key{number}" for number in chance.sample(range(10**6), KEYS_PER_RING)]
    return {
        "replicas": replicas,
        "nodes": [
            {
                "name": name,
                "rack": racks[name],
                "tokens": [str(token) for token in tokens[name]],
                "owns": sum(shares[end] for end in ends if name in holders[end]),
            }
            for name in names
        ],
        "keys": [[key, holders_at(library.ask("token", key))] for key in keys],
        "copied_if_last_leaves": sum(shares[end] * len(without_last[end] - holders[end]) for end in ends),
    }


def record_allocation(library: Library, chance: random.Random) -> dict[str, Any]:
    """A cluster that grows until it has its size, or a node is refused. Its first nodes may have random tokens."""
    replicas = chance.choice([1, 2, 3, 3, 3, 4, 5])
    rack_count = chance.choice([1, replicas, replicas + 1, chance.randint(1, 9)])
    tokens_each = chance.choice([1, 2, 4, 8, 16, 16])
    random_nodes = chance.choice([0, 0, 3])
    racks_take_turns = chance.choice([True, True, False])
    library.ask("new", replicas)
    nodes = []
    for index in range(chance.randint(4, 14)):
        rack = index % rack_count if racks_take_turns else chance.randrange(rack_count)
        if index < random_nodes:
            tokens = library.ask("join", rack, *random_tokens(chance, tokens_each))
        else:
            tokens = library.ask("allocate", rack, tokens_each)
        nodes.append({"rack": rack, "tokens": tokens})
        if not tokens:
            break
    return {"replicas": replicas, "tokens_each": tokens_each, "random_nodes": random_nodes, "nodes": nodes}
