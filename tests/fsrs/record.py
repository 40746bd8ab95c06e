"""Prints what the package `fsrs` makes of random histories of answers. An empty line begins a history.

pip install fsrs==6.3.4
python3 tests/fsrs/record.py --seed 1 --histories 20 > tests/fsrs/recorded.txt
"""

import argparse
import random
from datetime import UTC, datetime
from importlib.metadata import version

from fsrs import Card, Rating, Scheduler

DAY = 24 * 60
FIRST_MINUTE = 30_000_000
ANSWERS = 10


def print_history(draw: random.Random) -> None:
    scheduler = Scheduler(learning_steps=(), relearning_steps=(), enable_fuzzing=False)
    card, minute, skill = Card(card_id=1), FIRST_MINUTE, draw.uniform(0.3, 1.0)
    print()
    for _ in range(ANSWERS):
        is_right = draw.random() < skill
        moment = datetime.fromtimestamp(minute * 60, UTC)
        card, _ = scheduler.review_card(card, Rating.Good if is_right else Rating.Again, moment)
        days = (card.due - moment).days
        print(minute, int(is_right), f"{card.stability:.7f}", f"{card.difficulty:.7f}", days)
        minute += draw.choice([draw.randrange(DAY), days * DAY, draw.randrange(7 * DAY), draw.randrange(200 * DAY)])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--histories", type=int, default=20)
    options = parser.parse_args()
    print(f"fsrs {version('fsrs')} from PyPI, seed {options.seed}: minute, right, stability, difficulty, days")
    draw = random.Random(options.seed)
    for _ in range(options.histories):
        print_history(draw)


if __name__ == "__main__":
    main()
