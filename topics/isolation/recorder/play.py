"""Sends steps to a server one by one, and notes what each session gets and how long it is blocked."""

import time
from concurrent.futures import Future, ThreadPoolExecutor, wait
from types import TracebackType
from typing import Self

from database import Database, Got, Step

POLL_SECONDS = 0.002
GIVE_UP_SECONDS = 30
ANSWER_KEYS = ("got", "until")


class Play:
    def __init__(self, database: Database, threads: ThreadPoolExecutor, setup: list[str], repetition: int) -> None:
        database.reset(setup, repetition)
        self.database = database
        self.threads = threads
        self.steps: list[Step] = []
        # By session: the step that has no answer yet.
        self.blocked: dict[int, tuple[Step, Future[Got]]] = {}
        self.most_blocked = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        """Leaves no transaction open, even if the schedule was given up."""
        for number, (_, answer) in self.blocked.items():
            while not answer.done():
                self.database.sessions[number].cancel()
                wait([answer], timeout=0.1)
        for session in self.database.sessions.values():
            session.send({"do": "rollback"}, times_out=False)

    def take(self, step: Step, times_out: bool = False) -> None:
        """A step that blocks and `times_out` must be followed by the step “timeout”."""
        step = {key: value for key, value in step.items() if key not in ANSWER_KEYS}
        self.steps.append(step)
        number = step["session"]
        if step["do"] == "timeout":
            step["got"] = "ok"
            wait([self.blocked[number][1]], timeout=GIVE_UP_SECONDS)
        else:
            self.blocked[number] = (step, self.threads.submit(self.database.sessions[number].send, step, times_out))
        self.settle()
        self.most_blocked = max(self.most_blocked, len(self.blocked))

    def settle(self) -> None:
        """Waits until each statement has its answer, or the server says that it is blocked."""
        deadline = time.monotonic() + GIVE_UP_SECONDS
        while time.monotonic() < deadline:
            wait([answer for _, answer in self.blocked.values()], timeout=POLL_SECONDS)
            for number, (step, answer) in list(self.blocked.items()):
                if answer.done():
                    del self.blocked[number]
                    self.note(step, answer.result())
            if not self.blocked or self.database.are_blocked(list(self.blocked)):
                return
        raise TimeoutError(f"neither answered nor blocked: {self.steps}")

    def note(self, step: Step, got: Got) -> None:
        if step["do"] != "begin":
            step["got"] = got
        if step is not self.steps[-1]:
            step["until"] = len(self.steps) - 1

    def repeats(self, steps: list[Step]) -> bool:
        """Takes the steps of an earlier play. Whether they get the same answers at the same times."""
        for step, following in zip(steps, [*steps[1:], None], strict=True):
            if (step["session"] in self.blocked) != (step["do"] == "timeout"):
                return False
            self.take(step, times_out=following is not None and following["do"] == "timeout")
        return self.steps == steps
