"""Generates the links that are compared."""

import itertools
from collections.abc import Iterator
from pathlib import Path
from random import Random

CASSANDRA_READS = "ask=some&digest=on"
TWO_CENTRES = "nodes=6&dcs=2&rf=3&timeout=500"
READ_LEVELS = ["one", "two", "three", "quorum", "all", "local-one", "local-quorum", "each-quorum"]
WRITE_LEVELS = ["any", *READ_LEVELS]
RANDOM_SCRIPTS = {"faults": 60, "centres": 25, "days": 20, "load": 10}

# One story for each rule in which stores like Dynamo differ, and for the mechanisms of the article.
STORIES = [
    "wl=quorum&rl=quorum&skew=80&do=0:via(1,2);1ms:write(1,x);39ms:via(1,1);40ms:write(1,x);90ms:read(1,x)",
    ("deletes=on&repair=blocking&do=0:write(1,x);40ms:crash(3);45ms:delete(1,x);90ms:crash(2);95ms:wait(11);"
     "300ms:restart(2);300ms:restart(3);310ms:read(2,x)"),
    "deletes=on&do=1ms:delete(1,x);1ms:write(2,x);60ms:read(1,x)",
    "deletes=on&do=1ms:write(1,x);1ms:delete(2,x);60ms:read(1,x)",
    "do=1ms:write(1,x);1ms:write(2,x);60ms:read(1,x)",
    "wl=all&rl=one&suspect=50&do=1ms:cut-link(1,3);100ms:write(1,x);250ms:read(2,x)",
    "wl=any&suspect=20&do=0:via(1,4);1ms:cut(45);50ms:write(1,x)",
    f"{TWO_CENTRES}&wl=all&rl=each-quorum&spec=30&do=0:write(1,x);200ms:crash(3);210ms:read(1,x)",
    ("delay=worst&repair=blocking&spec=30&timeout=500&wl=quorum&rl=quorum&"
     "do=0:crash(1);0:write(2,x);150ms:restart(1);160ms:read(1,x);178ms:crash(2)"),
    "wl=one&rl=one&do=0:write(1,x);2ms:hold(2);300ms:read(2,x)",
    "wl=one&rl=one&do=0:write(1,x);2ms:hold(1);300ms:read(1,x)",
    "nodes=3&n=5&wl=all&do=0:write(1,x)",
    "nodes=3&n=5&wl=quorum&rl=quorum&do=0:write(1,x);50ms:read(1,x);100ms:crash(3);110ms:write(1,x)",
    ("delay=lnkd-ssd&timeout=2000&repair=blocking&spec=5&hints=on&suspect=20000&wl=all&rl=quorum&"
     "do=0:crash(3);5s:write(1,x);8s:read(2,x);21s:write(1,x);22s:restart(3)"),
    "n=5&w=3&r=3&delay=worst&do=0:write(1,x);100ms:write(1,x);135ms:read(2,x)",
    "w=1&r=1&do=1ms:cut(1);2ms:write(1,x);40ms:wipe(1);45ms:heal;50ms:read(2,x)",
    "repair=blocking&do=1ms:write(1,x);40ms:crash(3);45ms:write(1,x);90ms:restart(3);100ms:read(2,x)",
    ("delay=worst&repair=blocking&spec=60&timeout=500&"
     "do=0:cut(1);0:write(1,x);100ms:heal;160ms:read(1,x);199ms:crash(2)"),
    *(
        f"delay=worst&repair=blocking&suspect=1&rl={level}&do=0:cut(1);0:write(2,x);100ms:heal;160ms:read(1,x);"
        "186ms:crash(2)"
        for level in ["quorum", "all"]
    ),
    "wl=all&suspect=20&do=0:cut(3);30ms:cut-link(1,3);31ms:cut(5);80ms:write(1,x);90ms:heal;150ms:write(1,x)",
    "deletes=on&repair=blocking&wl=one&do=0:cut(1);1ms:delete(1,x);1ms:delete(2,x);50ms:heal;60ms:read(1,x)",
    "hints=on&suspect=100&do=1ms:write(1,x);40ms:crash(3);180ms:write(1,x);240ms:restart(3)",
    "hints=on&suspect=100&do=1ms:write(1,x);40ms:crash(3);180ms:write(1,x);220ms:wipe(1);240ms:restart(3)",
    "hints=on&do=0:crash(3);1ms:write(1,x);60ms:crash(1);70ms:restart(1);150ms:restart(3)",
    "deletes=on&hints=on&suspect=30&do=0:crash(1);0:crash(3);1ms:wait(1);100ms:restart(1);200ms:write(1,x)",
    "keys=4&do=1ms:crash(3);5ms:write(2,k4);6ms:write(1,z);7ms:write(1,x);60ms:restart(3);70ms:sync(1,3)",
    "spec=30&timeout=500&do=1ms:write(1,x);60ms:slow(2,8);65ms:read(1,x)",
    *(
        f"deletes=on&{remedy}&do=0:write(1,x);40ms:crash(3);40ms:wait(1);60ms:delete(1,x);100ms:restart(3);"
        "105ms:wait(14);220ms:read(2,x)"
        for remedy in ["schedule=14", "schedule=7", "hints=on&suspect=20000"]
    ),
    *(
        f"deletes=on&hints=on&do=0:write(1,x);50ms:crash(3);60ms:delete(1,x);110ms:wait({days});900ms:restart(3)"
        for days in [9, 10]
    ),
]


def lost_replicas(random: Random) -> Iterator[str]:
    """Every level against lost replicas, detected or not. In one data centre, the coordinator is no replica."""
    outages = [("timeout=200", 4, random.sample([1, 2, 3], count)) for count in range(4)]
    outages += [(TWO_CENTRES, 1, lost) for lost in ([3, 4], [3, 5], [2, 6], [2, 4, 6])]
    for (cluster, coordinator, lost), level, suspect in itertools.product(outages, WRITE_LEVELS, [0, 20]):
        actions = [f"0:via(2,{coordinator})", "0:write(2,x)", *(f"200ms:crash({node})" for node in lost)]
        actions += ["250ms:write(2,x)", "800ms:read(2,x)"]
        levels = f"wl={level}&rl={'one' if level == 'any' else level}"
        yield f"{cluster}&{levels}&suspect={suspect}&hints={random.choice(['on', 'off'])}&do={';'.join(actions)}"


class Story:
    """Random actions, each of which is possible after those before it."""

    def __init__(self, random: Random, nodes: int) -> None:
        self.random = random
        self.nodes = range(1, nodes + 1)
        self.down: set[int] = set()
        self.is_cut = False

    def query(self) -> str:
        return f"{self.random.choice(['write', 'write', 'delete', 'read', 'read', 'read'])}({self.any_node()},x)"

    def any_node(self) -> int:
        return self.random.choice(self.nodes)

    def crash_or_restart(self) -> str:
        node = self.random.choice(sorted(self.down)) if self.down and self.random.random() < 0.6 else self.any_node()
        self.down ^= {node}
        return f"crash({node})" if node in self.down else f"restart({node})"

    def wipe(self) -> str:
        node = self.any_node()
        self.down.discard(node)
        return f"wipe({node})"

    def cut_or_heal(self) -> str:
        self.is_cut = not self.is_cut
        a, b = sorted(self.random.sample(self.nodes, 2))
        return self.random.choice([f"cut({a})", f"cut({a}{b})", f"cut-link({a},{b})"]) if self.is_cut else "heal"

    def wait(self) -> str:
        return f"wait({self.random.randint(1, 3)})"


def random_link(random: Random, family: str) -> str:
    story = Story(random, nodes=6 if family == "centres" else 5)
    choices: dict[str, list[str] | list[int]] = {
        "wl": [*WRITE_LEVELS, "one", "quorum", "quorum"],
        "rl": [*READ_LEVELS, "quorum", "quorum"],
        "repair": ["off", "blocking", "blocking"],
        "spec": [0, 25],
        "hints": ["on", "off"],
        "suspect": [0, 30, 150],
        "skew": [0, 0, 80],
    }
    moves = [story.query] * 6 + [story.crash_or_restart] * 3
    gaps_ms = [0, 3, 10, 40, 120]
    match family:
        case "faults":
            choices |= {"n": [2, 3, 3, 3, 5], "timeout": [100, 300], "loss": [0, 0, 10]}
            moves += [story.cut_or_heal, story.cut_or_heal, story.wipe]
        case "centres":
            # No partitions: a relay can take a write around them, which the model leaves out.
            choices |= {"nodes": [6], "dcs": [2], "rf": [2, 3], "timeout": [500]}
        case "days":
            choices |= {"grace": [3], "schedule": [0, 2, 4], "suspect": [30, 20_000], "timeout": [200]}
            moves += [story.wait] * 3
            gaps_ms = [400]
        case "load":
            choices |= {"load": [15], "span": [400], "keys": [1, 2], "delay": ["plain", "lnkd-disk"], "hints": ["off"]}
            moves = [story.crash_or_restart, story.cut_or_heal]
    times = itertools.accumulate(random.choices(gaps_ms, k=random.randint(8, 16)))
    actions = ";".join(f"{at}ms:{random.choice(moves)()}" for at in times)
    settings = "&".join(f"{key}={random.choice(values)}" for key, values in choices.items())
    return f"{settings}&clients={len(story.nodes)}&deletes=on&do=0:write(1,x);{actions}"


def counterexamples() -> list[str]:
    """Links that the search for failures has found. In the file, each follows the check that it breaks."""
    lines = Path(__file__).with_name("counterexamples.txt").read_text(encoding="utf-8").splitlines()
    return [line.split()[1] for line in lines]


def generate(seed: int) -> list[str]:
    random = Random(seed)
    drawn = list(lost_replicas(random))
    drawn += [random_link(random, family) for family, count in RANDOM_SCRIPTS.items() for _ in range(count)]
    links = STORIES + [f"seed={random.randrange(10_000)}&{link}" for link in drawn]
    return [f"#/quorum?{CASSANDRA_READS}&{link}" for link in links] + counterexamples()
