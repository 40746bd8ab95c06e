"""Asks NetworkX for shortest paths, mutual friends and cuts in random graphs of several families."""

from collections.abc import Iterable, Iterator
from itertools import combinations
from random import Random
from typing import Any

import networkx as nx

VERSION: str = nx.__version__
SEARCHES = 8


class WatchedLists:
    """The adjacency lists of a graph, with a log of those that are read."""

    def __init__(self, lists: Any, log: list[int]) -> None:
        self.lists, self.log = lists, log

    def __getitem__(self, user: int) -> Iterator[int]:
        self.log.append(user)
        friends: Iterable[int] = self.lists[user]
        return iter(friends)


def read_from_both_ends(graph: Any, start: int, target: int) -> tuple[list[int], list[int]]:
    """The path that NetworkX finds, and the users whose lists it reads."""
    log: list[int] = []
    watched = graph.copy()
    watched.succ, watched.pred = WatchedLists(graph.succ, log), WatchedLists(graph.pred, log)
    try:
        return nx.bidirectional_shortest_path(watched, start, target), log
    except nx.NetworkXNoPath:
        return [], log


def random_graph(random: Random) -> Any:
    users = random.choice([8, 20, 40, 80])
    match random.randrange(5):
        case 0:
            return nx.gnm_random_graph(users, users, random)
        case 1:
            return nx.gnm_random_graph(users, 2 * users, random, directed=True)
        case 2:
            return nx.barabasi_albert_graph(users, random.randint(1, 3), random)
        case 3:
            return nx.watts_strogatz_graph(users, 4, 0.1, random)
        case _:
            return nx.planted_partition_graph(4, users // 4, 0.3, 0.01, random)


def record_search(graph: Any, shards: list[int], start: int, target: int) -> dict[str, object]:
    layers = [sorted(layer) for layer in nx.bfs_layers(graph, start)]
    path, read = read_from_both_ends(graph, start, target)
    second = sorted(nx.descendants_at_distance(graph, start, 2))
    return {
        "start": start,
        "target": target,
        "path": path,
        "read": read,
        "layers": layers,
        "shards_of_layers": [len({shards[user] for user in layer}) for layer in layers],
        "mutual": [len(list(nx.all_shortest_paths(graph, start, user))) for user in second],
    }


def record(random: Random) -> dict[str, object]:
    drawn = random_graph(random)
    users, follows = len(drawn), list(drawn.to_directed().edges)
    random.shuffle(follows)
    graph = nx.empty_graph(users, nx.DiGraph)
    graph.add_edges_from(follows)
    count = random.randint(1, 6)
    shards = [random.randrange(count) for _ in range(users)]
    groups = nx.utils.groups(dict(enumerate(shards))).values()
    pairs = [(random.randrange(users), random.randrange(users)) for _ in range(SEARCHES)]
    return {
        "users": users,
        "follows": follows,
        "shards": shards,
        "crossing": sum(nx.cut_size(graph, one, other) for one, other in combinations(groups, 2)),
        "searches": [record_search(graph, shards, start, target) for start, target in pairs],
    }
