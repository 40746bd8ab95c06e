"""Measures the two things that the scripts take from the model: the time to detect a failure, and the relays."""

import itertools
from collections import Counter

from cluster import NS_PER_SECOND, Cluster, Json
from faults import Faults
from replay import Replay

WARM_UP_S = 60
WATCHED_S = 60
RELAY_LINK = "#/quorum?nodes=6&dcs=2&rf=3&timeout=500&wl=each-quorum&do=0:crash(4);1ms:write(1,x)"
RELAY_WRITES = 60


def gossip_for_a_second(faults: Faults) -> None:
    for node in faults.running():
        faults.cluster.now_ns += NS_PER_SECOND // len(faults.running())
        faults.cluster.ask(node, "gossip-round")
        faults.carry_gossip()


def detection_seconds(cluster: Cluster, down: set[int], cut: set[tuple[int, int]]) -> list[int]:
    """The time of each conviction by Cassandra's own failure detector, with its default threshold."""
    faults = Faults(cluster)
    cluster.ask_all("reset-detector")
    for _ in range(WARM_UP_S):
        gossip_for_a_second(faults)
    faults.change(down, cut)
    convicted: dict[tuple[int, int], int] = {}
    for second in range(1, WATCHED_S + 1):
        gossip_for_a_second(faults)
        alive = cluster.ask_all("alive")
        for node, peer in itertools.product(faults.running(), cluster.nodes):
            if peer not in alive[node]:
                convicted.setdefault((node, peer), second)
    return sorted(convicted.values())


class ReplayWithRandomRelays(Replay):
    def relays(self, cause: str) -> list[int]:
        return self.cluster.nodes


def measure(cluster: Cluster, relay_script: Json) -> Json:
    writes = (ReplayWithRandomRelays(cluster, relay_script).run()["operations"][0] for _ in range(RELAY_WRITES))
    return {
        "random_relays": Counter(outcome for _, _, outcome in writes),
        "crash_detected_s": detection_seconds(cluster, down={2}, cut=set()),
        "cut_link_detected_s": detection_seconds(cluster, down=set(), cut={(0, 2), (2, 0)}),
    }
