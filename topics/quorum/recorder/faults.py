"""Crashed nodes and cut links, and the gossip that gets around them."""

import itertools

from cluster import NS_PER_SECOND, Cluster


class Faults:
    def __init__(self, cluster: Cluster) -> None:
        """Begins with a healthy, idle cluster."""
        self.cluster = cluster
        self.down: set[int] = set()
        # A link is listed in both directions.
        self.cut: set[tuple[int, int]] = set()
        cluster.ask_all("forget-requests")
        cluster.now_ns += NS_PER_SECOND
        cluster.ask_all("revive", nodes=cluster.nodes)

    def running(self) -> list[int]:
        return [node for node in self.cluster.nodes if node not in self.down]

    def reaches(self, a: int, b: int) -> bool:
        return not {a, b} & self.down and (a, b) not in self.cut

    def change(self, down: set[int], cut: set[tuple[int, int]]) -> None:
        """A crashed node keeps its process, but receives nothing, and forgets its requests and its suspicions."""
        for node in down - self.down:
            self.cluster.ask(node, "forget-requests")
            self.cluster.ask(node, "revive", nodes=self.cluster.nodes)
        self.down, self.cut = down, cut

    def carry_gossip(self) -> None:
        """Delivers gossip and the replies to it without delay."""
        while packet := next((it for it in self.cluster.packets if it["cause"] == "gossip"), None):
            self.cluster.packets.remove(packet)
            if self.reaches(packet["sender"], packet["receiver"]):
                self.cluster.ask(packet["receiver"], "deliver", packet=packet)

    def silent_pairs(self) -> list[tuple[int, int]]:
        """Each running node with each peer whose new heartbeat does not reach it, however long the nodes gossip."""
        self.cluster.ask_all("beat")
        known: list[list[int]] = []
        while known != (latest := self.cluster.ask_all("heartbeats")):
            known = latest
            for a, b in itertools.combinations(self.running(), 2):
                if known[a] != known[b]:
                    self.cluster.ask(a, "gossip", peer=b)
                    self.carry_gossip()
        pairs = itertools.product(self.running(), self.cluster.nodes)
        return [(node, peer) for node, peer in pairs if known[node][peer] < known[peer][peer]]
