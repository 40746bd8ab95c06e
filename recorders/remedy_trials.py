"""Gets the lines that a topic's remedies offer from the product, and records how they fared with the real client."""

import json
import subprocess
import sys
from dataclasses import asdict, dataclass, field
from pathlib import Path

# The trial that every snippet needs. `testkit::remedies` has the same words.
ON_TOP = "on top of another value"
ALONE = "on the defaults"
CONTROL = "control: the other value without the lines"


@dataclass
class Trial:
    case: str
    expected: str
    found: str


@dataclass
class Snippet:
    client: str
    remedy: str
    lines: str
    # The programs and libraries that took part, with their versions.
    tried_with: str = ""
    trials: list[Trial] = field(default_factory=list)

    def note(self, case: str, expected: str, found: str) -> None:
        self.trials.append(Trial(case, expected, found))
        verdict = found if found == expected else f"{found}, BUT EXPECTED {expected}"
        print(f"{self.client}, {self.remedy}, {case}: {verdict}", flush=True)


def offered(topic: str) -> list[Snippet]:
    command = ["cargo", "run", "--quiet", "--package", topic, "--example", f"{topic}-offered-lines"]
    printed = subprocess.check_output(command, encoding="utf-8")
    return [Snippet(**json.loads(line)) for line in printed.splitlines()]


def store(topic: str, snippets: list[Snippet], out: Path) -> None:
    """Writes `remedies.json`, and exits with an error if a snippet has failed or was not tried."""
    for snippet in snippets:
        snippet.trials.sort(key=lambda trial: trial.case)
    rows = ",\n".join(json.dumps(asdict(snippet), ensure_ascii=False) for snippet in snippets)
    recorder = f"topics/{topic}/recorder/record_remedies.py"
    (out / "remedies.json").write_text(f'{{"recorder": "{recorder}", "vectors": [\n{rows}\n]}}\n', "utf-8")
    for snippet in snippets:
        if not snippet.trials or any(trial.found != trial.expected for trial in snippet.trials):
            sys.exit(f"The lines for “{snippet.remedy}” in {snippet.client} have failed, or have no trial.")
