"""Runs librdkafka, through confluent-kafka, and kafka-python for record_remedies.py, and writes and counts records."""

import ctypes
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import confluent_kafka
import kafka

Settings = dict[str, Any]
SESSION_MS = 10_000
HEARTBEAT_MS = 1000
# No transaction may end by its timeout, which would hide a lack of fencing.
TRANSACTION_MS = 600_000
VALUE_BYTES = 256


def work() -> None:
    print("working", flush=True)
    sys.stdin.read()


def report(settings: Settings) -> None:
    print(" ".join(f"{key}={value}".lower().replace("acks=-1", "acks=all") for key, value in settings.items()))


def properties(file: str) -> Settings:
    lines = [line for line in Path(file).read_text("utf-8").splitlines() if not line.startswith("#")]
    return dict(line.split("=", 1) for line in lines)


def librdkafka_values(settings: Settings) -> Callable[[str], str]:
    """Python cannot ask a client for its settings, so they go through the C library once more."""
    packages = Path(str(confluent_kafka.__file__)).parent.parent
    library = ctypes.CDLL(str(next(packages.glob("confluent_kafka*/**/librdkafka*"))))
    library.rd_kafka_conf_new.restype = ctypes.c_void_p
    configuration = ctypes.c_void_p(library.rd_kafka_conf_new())
    text = ctypes.create_string_buffer(VALUE_BYTES)
    for name, value in settings.items():
        library.rd_kafka_conf_set(configuration, name.encode(), value.encode(), text, ctypes.c_size_t(VALUE_BYTES))

    def value_of(name: str) -> str:
        text.value = b""
        library.rd_kafka_conf_get(configuration, name.encode(), text, ctypes.byref(ctypes.c_size_t(VALUE_BYTES)))
        return text.value.decode()

    return value_of


def librdkafka_clients(servers: str, group: str, settings: Settings) -> tuple[Any, Any]:
    shared = {"bootstrap.servers": servers} | settings
    timers = {"session.timeout.ms": SESSION_MS, "heartbeat.interval.ms": HEARTBEAT_MS}
    producer = confluent_kafka.Producer(shared | {"transaction.timeout.ms": TRANSACTION_MS})
    if "transactional.id" in settings:
        producer.init_transactions()
        producer.begin_transaction()
    return producer, confluent_kafka.Consumer(shared | timers | {"group.id": group})


def load_librdkafka(servers: str, file: str) -> None:
    settings = properties(file)
    producer, consumer = librdkafka_clients(servers, "loading", settings)
    producer.produce("scratch", b"")
    producer.flush()
    if "transactional.id" in settings:
        producer.commit_transaction()
    consumer.close()
    value_of = librdkafka_values(settings)
    report(
        {
            "acks": value_of("acks"),
            "idempotent": value_of("enable.idempotence"),
            "reset": {"smallest": "earliest", "largest": "latest"}.get(value_of("auto.offset.reset")),
            "auto_store": value_of("enable.auto.offset.store"),
            "transactional": bool(value_of("transactional.id")),
            "read_committed": value_of("isolation.level") == "read_committed",
        }
    )


def process_librdkafka(servers: str, file: str, topic: str) -> None:
    settings = properties(file)
    producer, consumer = librdkafka_clients(servers, topic, settings)
    consumer.subscribe([topic])
    while (message := consumer.poll(1)) is None or message.error():
        pass
    member = consumer.consumer_group_metadata()
    producer.produce(f"{topic}-results", b"")
    producer.flush()
    work()
    if "transactional.id" not in settings:
        consumer.store_offsets(message)
        consumer.close()
        return
    try:
        producer.send_offsets_to_transaction([confluent_kafka.TopicPartition(topic, 0, message.offset() + 1)], member)
        producer.commit_transaction()
    except confluent_kafka.KafkaException as error:
        print(topic, error, file=sys.stderr)
        producer.abort_transaction()


def kafka_python_clients(servers: str, group: str, file: str) -> tuple[Any, Any]:
    producer_config: Settings = {"transaction_timeout_ms": TRANSACTION_MS}
    consumer_config: Settings = {"session_timeout_ms": SESSION_MS, "heartbeat_interval_ms": HEARTBEAT_MS}
    configs = {"producer_config": producer_config, "consumer_config": consumer_config}
    exec(Path(file).read_text("utf-8"), configs)  # noqa: S102 (the file is our own advice, which this tests)
    producer = kafka.KafkaProducer(bootstrap_servers=servers, **producer_config)
    if producer.config["transactional_id"]:
        producer.init_transactions()
        producer.begin_transaction()
    return producer, kafka.KafkaConsumer(bootstrap_servers=servers, group_id=group, **consumer_config)


def load_kafka_python(servers: str, file: str) -> None:
    producer, consumer = kafka_python_clients(servers, "loading", file)
    producer.send("scratch", b"").get()
    if producer.config["transactional_id"]:
        producer.commit_transaction()
    producer.close()
    consumer.close()
    report(
        {
            "acks": producer.config["acks"],
            "idempotent": producer.config["enable_idempotence"],
            "reset": consumer.config["auto_offset_reset"],
            "auto_commit": consumer.config["enable_auto_commit"],
            "transactional": bool(producer.config["transactional_id"]),
            "read_committed": consumer.config["isolation_level"] == "read_committed",
        }
    )


def process_kafka_python(servers: str, file: str, topic: str, run: str) -> None:
    producer, consumer = kafka_python_clients(servers, topic, file)
    consumer.subscribe([topic])
    while not (batches := consumer.poll(1000)):
        pass
    member = consumer.group_metadata()
    producer.send(f"{topic}-results", b"").get()
    work()
    if run == "FREEZE_WITH_LATE_METADATA":
        member = consumer.group_metadata()
    if not producer.config["transactional_id"]:
        consumer.commit()
        return
    offsets = {partition: kafka.OffsetAndMetadata(batch[-1].offset + 1, "", -1) for partition, batch in batches.items()}
    try:
        producer.send_offsets_to_transaction(offsets, member)
        producer.commit_transaction()
    except kafka.errors.KafkaError as error:
        print(topic, error, file=sys.stderr)
        producer.abort_transaction()


def write_record(servers: str, topic: str) -> None:
    producer = confluent_kafka.Producer({"bootstrap.servers": servers, "enable.idempotence": True})
    producer.produce(topic, b"")
    producer.flush()


def read_to_end(servers: str, topic: str, isolation: str) -> tuple[int, int]:
    """Returns the number of records, and the offset at which the partition ends for such a reader."""
    settings = {"group.id": "counting", "isolation.level": isolation, "enable.partition.eof": True}
    consumer = confluent_kafka.Consumer({"bootstrap.servers": servers, "enable.auto.commit": False} | settings)
    consumer.assign([confluent_kafka.TopicPartition(topic, 0, 0)])
    count = 0
    while (message := consumer.poll(1)) is None or not message.error():
        if message is not None:
            count += 1
    consumer.close()
    assert message.error().code() == confluent_kafka.KafkaError._PARTITION_EOF, message.error()
    return count, message.offset() or 0


def count_results(servers: str, topic: str) -> None:
    """Waits until both consumers have written their result and no transaction is open. Prints how many count."""
    while True:
        written, end = read_to_end(servers, topic, "read_uncommitted")
        committed, stable_end = read_to_end(servers, topic, "read_committed")
        if written >= 2 and stable_end == end:
            print(committed)
            return
        time.sleep(1)


def load_all(load: Callable[[str, str], None], servers: str, files: list[str]) -> None:
    for file in files:
        try:
            load(servers, file)
        except (confluent_kafka.KafkaException, kafka.errors.KafkaConfigurationError) as error:
            print(file, error, file=sys.stderr)
            print("refused")


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["librdkafka", servers, "load", *files]:
            load_all(load_librdkafka, servers, files)
        case ["kafka-python", servers, "load", *files]:
            load_all(load_kafka_python, servers, files)
        case ["librdkafka", servers, "process", file, topic, _]:
            process_librdkafka(servers, file, topic)
        case ["kafka-python", servers, "process", file, topic, run]:
            process_kafka_python(servers, file, topic, run)
        case ["helper", servers, "write", topic]:
            write_record(servers, topic)
        case ["helper", servers, "count", topic]:
            count_results(servers, topic)
        case _:
            sys.exit("record_remedies.py describes the arguments.")
