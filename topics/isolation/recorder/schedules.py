"""Makes up schedules in which sessions often get in each other's way."""

import random

from database import CREATE_TABLE, Rows, Step, insert_all
from play import Play

# How often each kind of statement occurs. A schedule takes one of these mixes.
USUAL_KINDS = {
    "read": 6, "read_range": 3, "read_where": 4,
    "lock": 6, "lock_range": 4, "lock_where": 2, "lock_first": 1,
    "set": 6, "set_if": 3, "add": 6, "add_where": 4, "insert": 7, "delete": 3, "delete_where": 2,
}
READS_AND_WRITES = {"read": 8, "read_range": 3, "read_where": 3, "set": 5, "add": 3, "insert": 3, "delete": 1}
ROWS_COME_AND_GO = {**USUAL_KINDS, "insert": 22, "delete": 12}
SHARE_LOCKS_AND_WRITES = {"lock": 8, "lock_range": 4, "lock_where": 2, "add": 5, "insert": 4, "delete_where": 1}
RARE_KINDS = [
    "read_if",
    "read_first",
    "lock_if",
    "set_range",
    "set_where",
    "add_if",
    "add_range",
    "delete_if",
    "delete_range",
]
EVERY_KIND = {**USUAL_KINDS, **dict.fromkeys(RARE_KINDS, 4)}
MIXES = [USUAL_KINDS, USUAL_KINDS, EVERY_KIND, READS_AND_WRITES, ROWS_COME_AND_GO, SHARE_LOCKS_AND_WRITES]
# These errors end a transaction in MariaDB, and all errors do in PostgreSQL.
FATAL_IN_MARIADB = ("deadlock",)
CHANCE_TO_GO_ON_AFTER_THE_END = 0.15
# A timeout takes up to a second.
CHANCE_OF_TIMEOUT = 0.004


class Author:
    """Writes a schedule while it is played, since no step may go to a session that is blocked."""

    def __init__(self, chance: random.Random, level: str) -> None:
        self.chance = chance
        self.level = level
        size = chance.choice([2, 3, 3, 4, 4])
        self.rows: Rows = [[10 * number, 100 * number] for number in range(1, size + 1)]
        self.present = [row for row, _ in self.rows]
        self.missing = chance.sample(range(5, 10 * size + 10, 10), chance.randint(1, 3))
        self.mix = chance.choice(MIXES)
        self.setup = [CREATE_TABLE, insert_all(self.rows)]

    def start(self) -> Step:
        """The table before the first step, in the form in which it is stored."""
        return {"rows": self.rows}

    def statement(self) -> Step:
        chance = self.chance
        kind = chance.choices(list(self.mix), list(self.mix.values()))[0]
        is_missing = chance.random() < (0.7 if kind == "insert" else 0.22)
        row = chance.choice(self.missing if is_missing else self.present)
        value = chance.choice([10 * row, 110, 160, 210, 260, 310, 360])
        step: Step = {"do": kind}
        if kind.endswith("_range"):
            first = chance.randrange(5, self.present[-1] + 10, 5)
            step |= {"from": first, "to": first + chance.choice([0, 5, 10, 10, 10, 15, 20, 20])}
        elif kind.endswith("_where"):
            step["min"] = chance.choice([50, 150, 150, 250, 250, 350, 450])
        elif not kind.endswith("_first"):
            step["row"] = row
        if kind.endswith("_if"):
            step["was"] = chance.choice([10 * row, 10 * row, 10 * row, 10 * row + 100, 160])
        if kind.startswith(("set", "insert")):
            step["value"] = value
        if kind.startswith("add"):
            step["by"] = chance.choice([-100, -60, 60, 100, 100])
        if kind.startswith("lock"):
            step["mode"] = chance.choice(["update", "share"])
            if wait := chance.choice([None, None, None, None, "nowait", "skip"]):
                step["wait"] = wait
        return step

    def write(self, play: Play) -> bool:
        """Whether the schedule has come to its end, which it cannot if all sessions are blocked."""
        chance = self.chance
        sessions = range(1, chance.choice([2, 3, 3]) + 1)
        remaining = {session: chance.randint(1, 5) for session in sessions}
        for session in sessions:
            play.take({"session": session, "do": "begin", "level": self.level})
        while remaining:
            free = [session for session in remaining if session not in play.blocked]
            if not free:
                return False
            session = chance.choice(free)
            is_over = has_lost_transaction(play, session) and chance.random() > CHANCE_TO_GO_ON_AFTER_THE_END
            if remaining[session] == 0 or is_over:
                del remaining[session]
                rolls_back = chance.random() < (0.7 if is_over else 0.15)
                play.take({"session": session, "do": "rollback" if rolls_back else "commit"})
                continue
            remaining[session] -= 1
            times_out = chance.random() < CHANCE_OF_TIMEOUT
            play.take({"session": session, **self.statement()}, times_out)
            if times_out and session in play.blocked:
                play.take({"session": session, "do": "timeout"})
        return True


def error_of(step: Step) -> str | None:
    got = step.get("got")
    return got.get("error") if isinstance(got, dict) else None


def has_lost_transaction(play: Play, session: int) -> bool:
    errors = [error for step in play.steps if step["session"] == session and (error := error_of(step))]
    return any(error in FATAL_IN_MARIADB or play.database.product == "PostgreSQL" for error in errors)


def has_contention(steps: list[Step]) -> bool:
    return any("until" in step or error_of(step) for step in steps)
