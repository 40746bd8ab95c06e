"""Turns what real consumers and brokers have reported into the numbers that the model reports too."""

import re
from collections import Counter
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from statistics import median_low
from typing import Any, NamedTuple

from processes import Json

# Kafka tells an application of neither a poll timeout nor an eviction, so both come from its log.
POLL_TIMEOUT = re.compile(r"\[Consumer .*clientId=(?P<client>\w+),.*onsumer poll timeout has expired\. This means")
EVICTION = re.compile(
    r"Member (\S+) in group \S+ has failed"
    r"|Member (\S+) fenced from the group"
    r"|members who haven't (?:joined|sent their sync requests): \[(.*)\]"
)


class Event(NamedTuple):
    at: int
    consumer: int
    kind: str
    value: Any = None


def logged_events(log: Path, group: str, reported: list[Event]) -> list[Event]:
    members = {event.value: event.consumer for event in reported if event.kind == "member"}
    events = []
    for line in log.read_text(errors="replace").splitlines():
        if group not in line:
            continue
        if found := POLL_TIMEOUT.search(line):
            events.append(Event(time_of(line), timed_out_consumer(found["client"], reported, line), "poll-timeout"))
        elif found := EVICTION.search(line):
            evicted = "".join(found.groups("")).split(", ")
            events += [Event(time_of(line), members.get(it, 0), "evicted", it) for it in evicted]
    return events


def time_of(line: str) -> int:
    return round(1000 * datetime.fromisoformat(line.split()[0]).timestamp())


def timed_out_consumer(client: str, reported: list[Event], line: str) -> int:
    """The consumer that a poll timeout is about. If all share a client id, it is the next to lose its partitions."""
    if client != "shared":
        return int(client.removeprefix("C"))
    at = time_of(line)
    return next((event.consumer for event in reported if event.kind == "lost" and event.at >= at), 0)


@dataclass
class Ownership:
    """A partition is read from `onPartitionsAssigned` until its consumer gives it up, stops, or is out of the group."""

    readers: dict[str, int] = field(default_factory=dict)
    unread_since: dict[str, int] = field(default_factory=dict)
    finished_pauses: list[tuple[int, int]] = field(default_factory=list)

    def begin(self, event: Event, partitions: list[str]) -> None:
        for partition in partitions:
            if partition not in self.readers:
                self.finished_pauses.append((self.unread_since.pop(partition, 0), event.at))
            self.readers[partition] = event.consumer

    def stop(self, event: Event, partitions: list[str]) -> list[str]:
        stopped = [it for it in partitions if self.readers.get(it) == event.consumer]
        for partition in stopped:
            del self.readers[partition]
            self.unread_since[partition] = event.at
        return stopped

    def pauses(self, partitions: list[str], zero: int, end: int) -> list[int]:
        unfinished = [(self.unread_since.get(it, zero), end) for it in partitions if it not in self.readers]
        return [until - max(since, zero) for since, until in self.finished_pauses + unfinished if until > zero]


def replay_ownership(events: list[Event]) -> Ownership:
    ownership = Ownership()
    frozen: dict[int, list[str]] = {}
    members: dict[int, str] = {}
    for event in events:
        everything = list(ownership.readers)
        match event.kind:
            case "member":
                members[event.consumer] = event.value
            case "created":
                ownership.unread_since |= dict.fromkeys(event.value, event.at)
            case "assigned":
                ownership.begin(event, event.value)
            case "revoked" | "lost":
                ownership.stop(event, event.value)
            case "frozen":
                frozen[event.consumer] = ownership.stop(event, everything)
            case "woken":
                ownership.begin(event, frozen.pop(event.consumer, []))
            case "evicted" if members.get(event.consumer) != event.value:
                pass  # The member was an earlier process of this consumer.
            case "evicted" | "poll-timeout" | "closed":
                ownership.stop(event, everything)
                frozen.pop(event.consumer, None)
    return ownership


def count_records(
    events: list[Event], end: int, logs: dict[str, list[int]], acknowledged: set[int], committed: dict[str, int]
) -> Json:
    """The offsets were read shortly after `end`, so skips are judged by the events until then."""
    attempts: Counter[int] = Counter()
    delays: dict[int, int] = {}
    in_hand: dict[int, list[int]] = {}
    for event in events:
        if event.kind == "processed":
            record, delay = event.value
            delays.setdefault(record, delay)
            if event.at <= end:
                attempts[record] += 1
        elif event.kind == "polled":
            in_hand[event.consumer] = event.value
        elif event.kind == "closed":
            in_hand.pop(event.consumer, None)
    passed = {record for partition, offset in committed.items() for record in logs[partition][:offset]}
    stored = [record for log in logs.values() for record in log]
    return {
        "processed": len(attempts),
        "repeated": attempts.total() - len(attempts),
        "skipped": len(passed.difference(delays, *in_hand.values())),
        "lost": len(acknowledged.difference(stored)),
        "duplicates": len(stored) - len(set(stored)),
        "median_delay_ms": median_low([delays[record] for record in attempts] or [0]),
    }
