"""The page's five workloads. Their requests are too many to store, so `tests/caffeine.rs` generates them again."""

from bisect import bisect_right
from dataclasses import dataclass
from itertools import accumulate

PATTERNS = ["zipf", "uniform", "scan", "loop", "hotspot"]
# The hot spot covers one of this many parts of the keys, visits each part, and gets all but one part of the requests.
HOT_SPOT_PARTS = 5
TOP_KEY_WEIGHT = 1e7
SMALLEST_BYTES = 32
SIZE_DOUBLINGS = 8


@dataclass
class Generator:
    """Knuth's linear congruential generator."""

    state: int

    def below(self, limit: int) -> int:
        self.state = (self.state * 6364136223846793005 + 1442695040888963407) % 2**64
        return (self.state >> 32) * limit >> 32


@dataclass(frozen=True)
class Workload:
    pattern: str
    keys: int
    skew: float
    unit: str
    capacity: int
    length: int
    seed: int

    def sizes(self) -> list[int]:
        if self.unit == "entries":
            return [1] * self.keys
        chance = Generator(self.seed + 1)
        lowest = [SMALLEST_BYTES << chance.below(SIZE_DOUBLINGS) for _ in range(self.keys)]
        return [size + chance.below(size) for size in lowest]

    def requests(self) -> list[int]:
        chance = Generator(self.seed)
        bounds = list(accumulate(int(TOP_KEY_WEIGHT / rank**self.skew + 0.25) for rank in range(1, self.keys + 1)))
        hot_keys = self.keys // HOT_SPOT_PARTS

        def key(index: int) -> int:
            match self.pattern:
                case "uniform":
                    return chance.below(self.keys)
                case "loop":
                    return index
                case "scan" if index % 2 == 1:
                    return index // 2
                case "hotspot":
                    first = index * HOT_SPOT_PARTS // self.length * hot_keys
                    if chance.below(HOT_SPOT_PARTS) == 0:
                        return first + hot_keys + chance.below(self.keys - hot_keys)
                    return first + chance.below(hot_keys)
                case _:
                    return bisect_right(bounds, chance.below(bounds[-1]))

        return [key(index) % self.keys for index in range(self.length)]
