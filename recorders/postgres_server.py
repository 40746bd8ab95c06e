"""Finds PostgreSQL 15, and runs its servers on loopback, each with a data folder and a port of its own."""

import getpass
import os
import pwd
import shutil
import socket
import subprocess
import sys
from pathlib import Path
from typing import Any

import psycopg

Connection = psycopg.Connection[tuple[Any, ...]]
ConnectionLost = psycopg.OperationalError

MAJOR_VERSION = 15
# PostgreSQL refuses to run as root.
ACCOUNT = pwd.getpwnam("nobody" if os.geteuid() == 0 else getpass.getuser())
CONFIGURATION = """
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
shared_buffers = 8MB
autovacuum = off
# No case has a power failure, and a crash of PostgreSQL alone loses nothing that it has written.
fsync = off
wal_keep_size = 64MB
wal_writer_delay = 1ms
wal_receiver_status_interval = 1s
wal_retrieve_retry_interval = 50ms
"""


def version(programs: Path) -> str:
    """The version of the server in a folder of programs, such as “15.18”."""
    return subprocess.check_output([programs / "postgres", "--version"], text=True).split()[2]


def find_programs(cache: Path) -> Path:
    """The folder with PostgreSQL's programs. Installs them into the cache if this machine has none that fit."""
    installed = cache / f"postgresql-{MAJOR_VERSION}"
    for folder in [None, f"/usr/lib/postgresql/{MAJOR_VERSION}/bin", installed / "bin"]:
        server = shutil.which("postgres", path=folder)
        if server and version(Path(server).resolve().parent).startswith(f"{MAJOR_VERSION}."):
            return Path(server).resolve().parent
    if not shutil.which("micromamba"):
        sys.exit(f"PostgreSQL {MAJOR_VERSION} was not found. Put its programs on the PATH, or install micromamba.")
    create = ["micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]
    subprocess.run([*create, "--prefix", str(installed), f"postgresql={MAJOR_VERSION}"], check=True)
    return installed / "bin"


def run(*command: str | Path) -> None:
    """Runs a program under the account that owns the servers."""
    group = ACCOUNT.pw_gid if os.geteuid() == 0 else None
    subprocess.run(command, user=ACCOUNT.pw_uid, group=group, cwd="/", stdout=subprocess.DEVNULL, check=True)


class Server:
    def __init__(self, programs: Path, folder: Path) -> None:
        self.programs = programs
        self.folder = folder
        self.is_up = False
        self.session: Connection | None = None
        # The bound socket keeps the port from being given away, even while the server is down.
        self.reservation = socket.socket()
        self.reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.reservation.bind(("127.0.0.1", 0))
        self.port: int = self.reservation.getsockname()[1]
        self.address = f"host=127.0.0.1 port={self.port} user=postgres"

    def initialise(self) -> None:
        """Makes a data folder with an empty table, from which all other servers are copied."""
        options = ["--username=postgres", "--auth=trust", "--no-locale", "--encoding=UTF8", "--wal-segsize=1"]
        run(self.programs / "initdb", *options, "--no-sync", self.folder)
        self.configure(CONFIGURATION)
        self.start()
        try:
            self.query("CREATE TABLE writes (value integer)")
        finally:
            self.stop("fast")

    def copy(self, original: Server) -> None:
        run("cp", "-Rp", original.folder, self.folder)

    def follow(self, primary: Server) -> None:
        self.configure(f"primary_conninfo = '{primary.address} application_name={self.folder.name}'")
        (self.folder / "standby.signal").touch()

    def configure(self, lines: str) -> None:
        with (self.folder / "postgresql.conf").open("a") as file:
            file.write(f"{lines}\n")

    def start(self) -> None:
        self.is_up = True
        log = self.folder / "server.log"
        run(self.programs / "pg_ctl", "start", "-D", self.folder, "-l", log, "-o", f"-p {self.port}")

    def stop(self, mode: str) -> None:
        """The mode “immediate” is a crash of the server's processes."""
        if self.session:
            self.session.close()
        self.session = None
        run(self.programs / "pg_ctl", "stop", "-D", self.folder, "-m", mode)
        self.is_up = False

    def connect(self) -> Connection:
        return psycopg.connect(self.address, autocommit=True, sslmode="disable", gssencmode="disable")

    def query(self, statement: str) -> list[Any]:
        """The first column of the answer."""
        self.session = self.session or self.connect()
        cursor = self.session.execute(statement.encode())
        return [row[0] for row in cursor] if cursor.description else []
