"""MariaDB 10.11 with InnoDB."""

import re
import subprocess
import time
from pathlib import Path
from typing import Any

import pymysql
from database import (
    ALL_ROWS,
    AS_ACCOUNT,
    SESSIONS,
    Database,
    Got,
    Rows,
    Session,
    Step,
    find_program,
    free_port,
    sql,
)

OPTIONS = [
    "--bind-address=127.0.0.1",
    "--skip-grant-tables",
    "--skip-name-resolve",
    "--innodb-buffer-pool-size=32M",
    "--innodb-log-file-size=8M",
    # No schedule has a crash, so nothing needs to reach the disk.
    "--innodb-flush-log-at-trx-commit=0",
    "--innodb-file-per-table=0",
    "--innodb-stats-persistent=0",
    "--debug-no-sync",
]
ERRORS = {1062: "duplicate key", 1205: "lock timeout", 1213: "deadlock", 1317: "cancelled", 4025: "out of range"}
LISTED_TRANSACTION = re.compile(
    r"^(?P<waits>LOCK WAIT )?(?P<structs>\d+) lock struct\(s\).*?(?:undo log entries (?P<changes>\d+))?\n"
    r"MariaDB thread id (?P<thread>\d+)",
    re.MULTILINE,
)
START_OF_LIST = "LIST OF TRANSACTIONS FOR EACH SESSION"


class Client:
    def __init__(self, port: int) -> None:
        self.connection = pymysql.connect(host="127.0.0.1", port=port, user="root", autocommit=True, ssl_disabled=True)
        self.query("CREATE DATABASE IF NOT EXISTS schedules")
        self.query("USE schedules")
        self.thread: int = self.query("SELECT CONNECTION_ID()")[0][0]

    def query(self, statement: str) -> list[list[Any]]:
        with self.connection.cursor() as cursor:
            cursor.execute(statement)
            return [list(row) for row in cursor.fetchall()]

    def innodb_status(self) -> str:
        return str(self.query("SHOW ENGINE INNODB STATUS")[0][2])


class MariaDbSession(Session):
    def __init__(self, server: MariaDb) -> None:
        self.server = server
        self.client = Client(server.port)

    def send(self, step: Step, times_out: bool) -> Got:
        if step["do"] == "begin":
            self.client.query(f"SET SESSION TRANSACTION ISOLATION LEVEL {step['level']}")
            self.client.query("START TRANSACTION")
            return "ok"
        limit = "SET STATEMENT innodb_lock_wait_timeout = 1 FOR " if times_out else ""
        try:
            with self.client.connection.cursor() as cursor:
                changed = cursor.execute(limit + sql(step, "LOCK IN SHARE MODE"))
                if cursor.description:
                    return {"rows": [list(row) for row in cursor.fetchall()]}
                # The driver has no public way to the server's remark.
                remark: bytes = vars(cursor)["_result"].message or b""
        except pymysql.MySQLError as error:
            return self.failure(step, error)
        if step["do"] in ("commit", "rollback"):
            return "committed" if step["do"] == "commit" else "rolled back"
        found = re.search(rb"Rows matched: (\d+)", remark)
        matched = int(found[1]) if found else changed
        return {"changed": changed} if matched == changed else {"changed": changed, "matched": matched}

    def failure(self, step: Step, error: pymysql.MySQLError) -> Got:
        code = error.args[0]
        if code not in ERRORS:
            raise error
        name = "nowait" if ERRORS[code] == "lock timeout" and step.get("wait") == "nowait" else ERRORS[code]
        got = {"error": name, "sqlstate": vars(error)["sqlstate"], "code": code}
        return {**got, "weights": self.weights()} if name == "deadlock" else got

    def weights(self) -> dict[str, list[int]]:
        """The lock structs and row changes of the sessions in the latest deadlock."""
        report = self.client.innodb_status().partition(START_OF_LIST)[0]
        listed = {int(found["thread"]): found for found in LISTED_TRANSACTION.finditer(report)}
        return {
            str(number): [int(found["structs"]), int(found["changes"] or 0)]
            for number, session in self.server.sessions.items()
            if (found := listed.get(session.client.thread))
        }

    def cancel(self) -> None:
        self.server.observer.query(f"KILL QUERY {self.client.thread}")


class MariaDb(Database):
    product = "MariaDB"
    levels = ("read uncommitted", "read committed", "repeatable read", "serializable")

    def __init__(self) -> None:
        self.program = find_program("mariadbd", "/usr/sbin", "10.11", "mariadb-server-core")

    def start(self, folder: Path) -> None:
        data = folder / "data"
        subprocess.run(["mkdir", data], check=True, **AS_ACCOUNT)
        self.port = free_port()
        places = [f"--datadir={data}", f"--tmpdir={folder}", f"--socket={folder / 'socket'}", f"--port={self.port}"]
        command: list[str | Path] = [self.program, "--no-defaults", *places, *OPTIONS]
        self.launch(command, folder / "server.log", self.connect, pymysql.OperationalError)

    def connect(self) -> None:
        self.observer = Client(self.port)
        self.purge_blocker = Client(self.port)
        self.version = self.observer.query("SELECT VERSION()")[0][0].partition("-")[0]
        self.sessions = {}

    def reconnect(self) -> None:
        """In rare ties, the victim of a deadlock depends on which connection was the first ever to use a table."""
        for session in self.sessions.values():
            session.client.connection.close()
        while self.counter("Threads_connected") > len([self.observer, self.purge_blocker]):
            time.sleep(0.001)
        self.sessions = {number: MariaDbSession(self) for number in SESSIONS}

    def reset(self, setup: list[str], repetition: int) -> None:
        """In every other repetition, a read view that is older than the rows holds the purge back."""
        self.purge_blocker.query("COMMIT")
        self.observer.query("DROP TABLE IF EXISTS t")
        create_table, insert = setup
        self.observer.query(create_table)
        if repetition % 2 == 0:
            self.purge_blocker.query("START TRANSACTION WITH CONSISTENT SNAPSHOT")
        self.observer.query(insert)
        self.reconnect()

    def are_blocked(self, numbers: list[int]) -> bool:
        # The list shows a wait even before the search for a deadlock, and the counter even after the wait's end.
        threads = {self.sessions[number].client.thread for number in numbers}
        are_asleep = self.waiting() == threads and self.counter("Innodb_row_lock_current_waits") == len(threads)
        return are_asleep and self.waiting() == threads

    def waiting(self) -> set[int]:
        listed = LISTED_TRANSACTION.finditer(self.observer.innodb_status().partition(START_OF_LIST)[2])
        return {int(found["thread"]) for found in listed if found["waits"]}

    def counter(self, name: str) -> int:
        return int(self.observer.query(f"SHOW GLOBAL STATUS LIKE '{name}'")[0][1])

    def rows(self) -> Rows:
        return self.observer.query(ALL_ROWS)

    def stop(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
