"""Records a rolling deploy on a real broker, at the highest rate that this machine sustains."""

import json
import subprocess
import tempfile
from pathlib import Path

import jvm
from cluster import CLUSTER_ID
from command_line import Options
from programs import HOST, free_ports
from record import JARS, MEMORY_FOLDER, VERSION

PATIENCE_S = 150


def broker_config(port: int, controller_port: int, folder: Path) -> str:
    config = {
        "node.id": 1,
        "process.roles": "broker,controller",
        "log.dirs": folder / "logs",
        "listeners": f"PLAINTEXT://{HOST}:{port},CONTROLLER://{HOST}:{controller_port}",
        "controller.quorum.voters": f"1@{HOST}:{controller_port}",
        "controller.listener.names": "CONTROLLER",
        "offsets.topic.num.partitions": 1,
        "offsets.topic.replication.factor": 1,
    }
    return "".join(f"{key}={value}\n" for key, value in config.items())


def main() -> None:
    options = Options.parse(__doc__)
    sources = Path(__file__).parent.glob("*.java")
    class_path = jvm.build(sources, jvm.fetch(JARS, options.cache), options.cache / "classes")
    java = ["java", "-Xmx1g", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error", "-cp", class_path]
    port, controller_port = free_ports(2)

    with tempfile.TemporaryDirectory(dir=MEMORY_FOLDER if MEMORY_FOLDER.is_dir() else options.cache) as data:
        config = Path(data) / "broker.properties"
        config.write_text(broker_config(port, controller_port, Path(data)))
        # The broker ends when its input is closed.
        with subprocess.Popen([*java, "Server", CLUSTER_ID, config], stdin=subprocess.PIPE):
            printed = subprocess.check_output([*java, "LoadedDeploy", f"{HOST}:{port}"], timeout=PATIENCE_S)

    recording = {"program": "Apache Kafka", "version": VERSION} | dict(sorted(json.loads(printed).items()))
    (options.out / "deploy.json").write_text(json.dumps(recording) + "\n")


if __name__ == "__main__":
    main()
