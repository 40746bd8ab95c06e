"""The recorder's JVMs: how they start and end, and the protocol of `Clients.java`."""

import asyncio
import itertools
import json
import time
from asyncio.subprocess import PIPE, Process
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from jvm import QUICK_START

Json = dict[str, Any]
LONGEST_LINE = 1 << 24
LOGGING = {
    "showDateTime": "true",
    "dateTimeFormat": "yyyy-MM-dd'T'HH:mm:ss.SSSXXX",
    "showThreadName": "false",
    "showShortLogName": "true",
    "defaultLogLevel": "warn",
    "log.org.apache.kafka.coordinator.group.GroupMetadataManager": "debug",
    "log.org.apache.kafka.clients.consumer.internals": "info",
}


def now_ms() -> int:
    """The clock that all processes share."""
    return time.time_ns() // 1_000_000


async def sleep_until(epoch_ms: int) -> None:
    await asyncio.sleep((epoch_ms - now_ms()) / 1000)


async def kill(process: Process) -> None:
    with suppress(ProcessLookupError):
        process.kill()
    await process.wait()


class CommandFailed(Exception):
    """Kafka's client threw an exception."""


class Jvms:
    """Starts JVMs that all log to one file, and kills them in the end."""

    def __init__(self, class_path: str, log: Path) -> None:
        self.class_path = class_path
        self.log = log
        self.started: list[Process] = []

    async def start(self, *arguments: str) -> Process:
        logging = [f"-Dorg.slf4j.simpleLogger.{key}={value}" for key, value in LOGGING.items()]
        command = ["java", *QUICK_START, "-Xmx768m", "-Xmn48m", *logging, "-cp", self.class_path, *arguments]
        with self.log.open("a") as log:
            process = await asyncio.create_subprocess_exec(
                *command, stdin=PIPE, stdout=PIPE, stderr=log, limit=LONGEST_LINE
            )
        self.started.append(process)
        return process

    async def kill_all(self) -> None:
        await asyncio.gather(*map(kill, self.started))


class Host:
    """A JVM that runs `Clients.java`."""

    def __init__(self, process: Process) -> None:
        self.process = process
        self.listeners: dict[str, Callable[[Json], None]] = {}
        self.replies: dict[int, asyncio.Future[Json]] = {}
        self.ids = itertools.count()
        self.reader = asyncio.create_task(self.read())

    async def read(self) -> None:
        assert self.process.stdout
        async for line in self.process.stdout:
            if not line.endswith(b"\n"):
                break  # The process was killed while it printed.
            message = json.loads(line)
            if "reply" not in message:
                self.listeners[message["name"]](message)
            elif not (reply := self.replies.pop(message["reply"])).done():
                reply.set_result(message)
        for reply in self.replies.values():
            if not reply.done():
                reply.set_result({"failure": "the JVM has ended"})

    def send(self, command: str, **arguments: Any) -> asyncio.Future[Json]:
        """Does not wait for the reply, which a frozen process cannot give."""
        assert self.process.stdin
        if self.reader.done():
            raise CommandFailed(f"{command}: the JVM has ended")
        number = next(self.ids)
        self.replies[number] = asyncio.Future()
        self.process.stdin.write(json.dumps({"id": number, "command": command, **arguments}).encode() + b"\n")
        return self.replies[number]

    async def call(self, command: str, **arguments: Any) -> Any:
        reply = await self.send(command, **arguments)
        if "failure" in reply:
            raise CommandFailed(f"{command}: {reply['failure']}")
        return reply["value"]

    async def query(self, command: str, **arguments: Any) -> Any:
        """The answer is empty if the broker that should give it is down."""
        return (await self.send(command, **arguments)).get("value", {})
