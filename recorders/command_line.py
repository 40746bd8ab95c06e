"""The options that every recorder takes."""

import argparse
from collections.abc import Callable, Collection
from dataclasses import MISSING, dataclass, field, fields
from pathlib import Path
from typing import Any, Self


def option[T](read: Callable[[str], T], about: str, default: Any = MISSING, choices: Collection[T] | None = None) -> T:
    """Declares a field of `Options` as `--NAME`. An option without a default is required."""
    presence = {"required": True} if default is MISSING else {"default": default}
    declared: T = field(metadata={"type": read, "help": about, "choices": choices, **presence})
    return declared


def folder(text: str) -> Path:
    """The path is absolute, because recorders start programs in other folders."""
    return Path(text).resolve()


@dataclass(frozen=True)
class Options:
    """A recorder with options of its own declares them in a subclass."""

    seed: int = option(int, "chooses the inputs for the real system")
    out: Path = option(folder, "the folder for the answers")
    cache: Path = option(folder, "the folder for programs and packages that the recorder installs")

    @classmethod
    def parse(cls, description: str | None) -> Self:
        """Reads the command line, and makes the folder for the answers."""
        parser = argparse.ArgumentParser(description=description)
        for declared in fields(cls):
            parser.add_argument(f"--{declared.name}", **declared.metadata)
        options = cls(**vars(parser.parse_args()))
        options.out.mkdir(parents=True, exist_ok=True)
        return options
