"""Runs one script on a cluster. The recorder is the clock and the network; Cassandra decides what to send and store."""

import heapq
import itertools
from collections import defaultdict
from collections.abc import Callable
from enum import IntEnum
from functools import partial
from string import ascii_uppercase as LETTERS

from cluster import NS_PER_SECOND, Cluster, Json
from faults import Faults

US_PER_MS = NS_PER_US = 1_000
SECONDS_PER_DAY = 86_400
# Longer than any timeout. It also puts a day's last tombstone clearly before the same hour of a later day.
NIGHT_S = 30
# The delay of a message that only Cassandra sends.
UNPLANNED_DELAY_US = 1
REQUEST_NAMES = {"READ_REQ": "data", "DIGEST_REQ": "digest", "READ_REPAIR_REQ": "repair"}
WRITING_VERBS = {"MUTATION_REQ", "READ_REPAIR_REQ", "HINT_REQ"}
CQL = {
    "read": "SELECT value FROM {keyspace}.{table} WHERE key = {key}",
    "write": "UPDATE {keyspace}.{table} USING TIMESTAMP {timestamp} SET value = {value} WHERE key = {key}",
    # The model's key is one cell. A row's tombstone would stay beside a later value, and change the digest.
    "delete": "DELETE value FROM {keyspace}.{table} USING TIMESTAMP {timestamp} WHERE key = {key}",
}


class Priority(IntEnum):
    """The order of what happens in the same microsecond."""

    TIMER = 0
    MESSAGE = 1
    ACTION = 2


def table_options(script: Json) -> str:
    # A speculative retry that is due after every timeout never happens.
    speculation = f"{script['speculate_ms'] or NIGHT_S * 1_000}ms"
    options = {
        "read_repair": "'BLOCKING'" if script["repairs_on_read"] else "'NONE'",
        "speculative_retry": f"'{speculation}'" if 0 < script["speculate_ms"] < script["timeout_ms"] else "'NEVER'",
        "additional_write_policy": f"'{speculation}'",
        "gc_grace_seconds": script["grace_days"] * SECONDS_PER_DAY,
    }
    return " AND ".join(f"{name} = {value}" for name, value in options.items())


class Replay:
    def __init__(self, cluster: Cluster, script: Json) -> None:
        self.cluster = cluster
        self.script = script
        self.now_us = 0
        self.queue: list[tuple[int, Priority, int, int, Callable[[], object]]] = []
        self.serial = itertools.count()
        self.faults = Faults(cluster)
        # When a node last had news of a peer that is silent now.
        self.silent_since: dict[tuple[int, int], int] = {}
        self.in_flight: list[Json] = []
        self.queries: dict[str, Json] = {}
        self.has_day_passed = False
        self.transits: dict[tuple[str, str, int, int], list[Json]] = defaultdict(list)
        for rank, it in enumerate(script["transits"]):
            self.transits[it["cause"], it["kind"], it["sender"], it["receiver"]].append({**it, "rank": rank})
        cluster.outcomes.clear()
        cluster.ask_all("configure", timeout_ms=script["timeout_ms"], hints=script["keeps_hints"])
        options = table_options(script)
        self.rows = [cluster.empty_row(key, factors, options) for key, factors in enumerate(script["factors"])]
        self.replicas = [cluster.ask(0, "replicas", row=row) for row in self.rows]

    def run(self) -> Json:
        for at, event in self.script["events"]:
            if event["is"] == "query":
                request = self.transits[event["cause"], "QUERY", event["node"], event["node"]][0]
                self.schedule(at, Priority.MESSAGE, partial(self.begin_query, event), request["rank"])
            else:
                self.schedule(at, Priority.ACTION, partial(self.perform, event))
        self.run_until_idle()
        operations = [self.observations(cause) for cause in self.queries]
        return {"link": self.script["link"], "operations": operations, "state": self.state()}

    def schedule(self, at: int, priority: Priority, work: Callable[[], object], rank: int = 0) -> None:
        heapq.heappush(self.queue, (at, priority, rank, next(self.serial), work))

    def set_timer(self, after_ms: int, work: Callable[[], object]) -> None:
        self.schedule(self.now_us + after_ms * US_PER_MS, Priority.TIMER, work)

    def run_until_idle(self) -> None:
        while self.queue:
            at, _, _, _, work = heapq.heappop(self.queue)
            self.cluster.now_ns += (at - self.now_us) * NS_PER_US
            self.now_us = at
            work()
            while self.cluster.packets:
                self.transmit(self.cluster.packets.pop(0))

    def perform(self, event: Json) -> None:
        match event:
            case {"is": "faults", "down": down, "cut": cut}:
                self.change_faults(set(down), {(a, b) for a, b in cut})
            case {"is": "wipe", "node": node}:
                self.change_faults(self.faults.down | {node}, self.faults.cut)
                for row in self.rows:
                    self.cluster.ask(node, "wipe", row=row)
                self.change_faults(self.faults.down - {node}, self.faults.cut)
            case {"is": "heartbeat", "node": node, "peer": peer}:
                # Cassandra takes a node back only when that node itself has answered an echo request.
                if self.faults.reaches(node, peer):
                    self.cluster.ask(node, "revive", nodes=[peer])
            case {"is": "send-hints", "node": node, "peer": peer, "cause": cause}:
                self.cluster.ask(node, "send-hints", peer=peer, cause=cause)
            case {"is": "repair", "key": key, "nodes": nodes}:
                self.repair(self.rows[key], nodes)
            case {"is": "end-day"}:
                self.cluster.now_ns += NIGHT_S * NS_PER_SECOND
                self.cluster.ask_all("tick")
                for pair, since in self.silent_since.items():
                    self.convict(pair, since)
            case {"is": "begin-day"}:
                self.cluster.now_ns += SECONDS_PER_DAY * NS_PER_SECOND
                self.has_day_passed = True
            case _:
                raise ValueError(f"unknown event: {event}")

    def change_faults(self, down: set[int], cut: set[tuple[int, int]]) -> None:
        self.faults.change(down, cut)
        self.in_flight = [it for it in self.in_flight if (it["sender"], it["receiver"]) not in cut]
        if self.script["dead_after_ms"]:
            self.silent_since = {pair: self.silent_since.get(pair, self.now_us) for pair in self.faults.silent_pairs()}
            for pair in self.silent_since:
                self.set_timer(self.script["dead_after_ms"], partial(self.convict, pair, self.now_us))

    def convict(self, pair: tuple[int, int], since: int) -> None:
        if self.silent_since.get(pair) == since:
            self.cluster.ask(pair[0], "convict", peer=pair[1])

    def repair(self, row: Json, nodes: list[int]) -> None:
        """A repair's messages bypass the faults, so the nodes that it cannot reach count as dead while it runs."""
        running = [node for node in nodes if node not in self.faults.down]
        if len(nodes) == 1 or not running:
            return
        self.cluster.ask_all("tick")
        leader = running[0]
        alive = self.cluster.ask(leader, "alive")
        for node in nodes:
            if node != leader and not all(self.faults.reaches(other, node) for other in running):
                self.cluster.ask(leader, "convict", peer=node)
            self.compact(node)
        self.cluster.ask(leader, "repair", row=row, nodes=nodes)
        self.cluster.ask(leader, "revive", nodes=alive)

    def compact(self, node: int) -> None:
        """Compaction waits until a node is written to, so reads meet expired tombstones that are still stored."""
        if self.has_day_passed:
            for row in self.rows:
                self.cluster.ask(node, "compact", row=row)

    def begin_query(self, event: Json) -> None:
        node, cause, statement = event["node"], event["cause"], event["statement"]
        self.queries[cause] = {"node": node, "at": self.now_us, "state": self.state(), "requests": defaultdict(list)}
        self.cluster.ask(node, "prefer-relays", nodes=self.relays(cause))
        cql = CQL[statement["is"]].format(**self.rows[event["key"]], **statement)
        self.cluster.ask(node, "query", query={"cause": cause, "cql": cql, "level": event["level"]})
        self.set_timer(self.script["speculate_ms"], partial(self.cluster.ask, node, "tick"))
        # Cassandra sees the time first, so the client gives up only if the coordinator has not.
        self.set_timer(self.script["timeout_ms"], partial(self.cluster.ask, node, "abandon", cause=cause))

    def relays(self, cause: str) -> list[int]:
        """In each data centre, the first replica that the write reaches."""
        writes = [it for it in self.script["transits"] if it["cause"] == cause and it["can_relay"]]
        first: dict[int, int] = {}
        for write in sorted(writes, key=lambda it: it["delay"]):
            first.setdefault(write["receiver"] % self.script["centres"], write["receiver"])
        return list(first.values())

    def transmit(self, packet: Json) -> None:
        cause, kind, sender, receiver = packet["cause"], packet["kind"], packet["sender"], packet["receiver"]
        if kind in REQUEST_NAMES:
            self.queries[cause]["requests"][kind].append(LETTERS[receiver])
        if kind == "READ_REPAIR_REQ":
            self.set_timer(self.script["speculate_ms"], partial(self.cluster.ask, sender, "tick"))
        origin, sent = sender, self.now_us
        if kind == "MUTATION_REQ":
            # A write's delay covers its whole way, through a relay or not.
            origin, sent = self.queries[cause]["node"], self.queries[cause]["at"]
        unplanned = {"delay": UNPLANNED_DELAY_US, "is_dropped": False, "can_relay": True, "rank": 0}
        planned = self.transits[cause, kind, origin, receiver] or [unplanned]
        transit = planned.pop(0) if len(planned) > 1 else planned[0]
        arrival = sent + transit["delay"]
        # A write that was due before its relay got it has met the faults of that earlier moment.
        was_lost = arrival < self.now_us and not transit["can_relay"]
        if not (was_lost or transit["is_dropped"] or (sender, receiver) in self.faults.cut):
            self.in_flight.append(packet)
            self.schedule(max(arrival, self.now_us), Priority.MESSAGE, partial(self.deliver, packet), transit["rank"])

    def deliver(self, packet: Json) -> None:
        if packet not in self.in_flight:
            return
        self.in_flight.remove(packet)
        if packet["receiver"] not in self.faults.down:
            if packet["kind"] in WRITING_VERBS:
                self.compact(packet["receiver"])
            self.cluster.ask(packet["receiver"], "deliver", packet=packet)

    def state(self) -> str:
        parts = [
            " ".join(f"{LETTERS[node]}:{self.cluster.ask(node, 'state', row=row)}" for node in replicas)
            for row, replicas in zip(self.rows, self.replicas, strict=True)
        ]
        for holder, owners in enumerate(self.cluster.ask_all("hints")):
            if owners:
                parts.append(f"{LETTERS[holder]} hints {''.join(LETTERS[owner] for owner in owners)}")
        return ", ".join(parts)

    def observations(self, cause: str) -> list[str]:
        """The state before a query, the receivers of its requests, and its outcome."""
        sent = self.queries[cause]["requests"]
        requests = [f"{name} {''.join(sorted(sent[kind]))}" for kind, name in REQUEST_NAMES.items() if sent[kind]]
        return [self.queries[cause]["state"], ", ".join(requests), self.cluster.outcomes.get(cause, "no response")]
