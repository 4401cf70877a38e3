#!/usr/bin/env python3
"""Arrives at a sync point using only Python's standard library.

Usage: arrive.py STORE SYNC_POINT AGENT AGENT,AGENT,... [SECONDS]

Appends an arrival to the journal, waits for the generation's "ended" record, and prints it.

Exits with 0 if the generation succeeded, 1 if it failed or did not end in time (in which case the
arrival is withdrawn), and 2 on a usage error.

At least one process must use agent-sync itself (the library, sync-diag sync or sync-diag wait),
because this script does not enforce deadlines or write the "ended" record.
"""

import json
import os
import re
import signal
import subprocess
import sys
import time
import uuid
from datetime import datetime, timezone
from pathlib import Path

NAME = re.compile(r"[A-Za-z0-9_][A-Za-z0-9._:/@+-]{0,127}\Z")
LONGEST = 256 * 1024

# Windows reserves these names, and does not allow a trailing dot.
RESERVED = re.compile(r"(con|prn|aux|nul|com[0-9]|lpt[0-9])(\.|\Z)|.*\.\Z", re.IGNORECASE)


def file_name(name):
    """Returns a sync point's file name, which is readable and unique on every file system."""
    capitals = sum(1 << i for i, c in enumerate(name) if c.isupper())
    plain = name.replace("/", ",").replace(":", ";")
    return f"{plain}~{capitals:x}" if capitals or RESERVED.match(plain) else plain


def is_valid(record):
    """Checks that a record has the fields this script reads. Readers ignore invalid records."""
    if not isinstance(record, dict):
        return False
    if record.get("kind") == "journal":
        return type(record.get("after")) is int
    if record.get("kind") == "ended" and not isinstance(record.get("arrived"), list):
        return False
    return type(record.get("generation")) is int and isinstance(record.get("op"), str)


def boot():
    """Returns the boot ID, or an empty string if it is unknown or a container overrides it."""
    if sys.platform == "darwin":
        command = ["/usr/sbin/sysctl", "-n", "kern.bootsessionuuid"]
        return subprocess.run(command, capture_output=True, text=True).stdout.strip()
    file = Path("/proc/sys/kernel/random/boot_id")
    if not file.exists() or f" {file} ".encode() in Path("/proc/mounts").read_bytes():
        return ""
    return file.read_text().strip()


def monotonic_ns():
    """Reads the machine's monotonic clock, as Java does. Returns None if Python cannot."""
    # On macOS before Python 3.10, time.monotonic_ns() starts at zero in each process.
    if hasattr(time, "CLOCK_UPTIME_RAW"):
        return time.clock_gettime_ns(time.CLOCK_UPTIME_RAW)
    return time.clock_gettime_ns(time.CLOCK_MONOTONIC) if sys.platform == "linux" else None


def time_namespace():
    """Names the namespace of the clock. Without offsets, that is the initial one."""
    own, children = (os.readlink(f"/proc/self/ns/{it}") for it in ("time", "time_for_children"))
    try:
        offsets = [line.split()[1:] for line in Path("/proc/self/timens_offsets").read_text().splitlines()]
    except OSError:
        offsets = []
    return "4026531834" if own == children and offsets == [["0", "0"]] * 2 else re.sub(r"\D", "", own)


def clock():
    """Identifies the clock behind monotonic_ns(), which processes use for deadlines."""
    domain = {"boot": boot()}
    if Path("/proc/self/ns/time").is_symlink():
        domain["timens"] = time_namespace()
    return domain if domain["boot"] and monotonic_ns() is not None else {}


class Journal:
    """The journal of one sync point. Appends and reads complete lines only."""

    def __init__(self, store, point):
        name = file_name(point)
        self.path = Path(store) / "syncpoints" / f"{name}.jsonl"
        self.tombstone = Path(store) / "tombstones" / "syncpoints" / f"{name}.json"

    def append(self, record):
        """Appends with a single write, so that concurrent writers cannot split the line."""
        text = json.dumps(record, separators=(",", ":")).encode()
        if len(text) > LONGEST:
            sys.exit("arrive.py: The record is larger than 256 KiB. List fewer agents.")
        line = b"\n" + text + b"\n"
        self.path.parent.mkdir(parents=True, exist_ok=True)
        descriptor = os.open(self.path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600)
        try:
            if os.write(descriptor, line) < len(line):
                sys.exit(f"arrive.py: Cannot write to {self.path}: the disk is full.")
        finally:
            os.close(descriptor)

    def records(self):
        """Returns the valid records. Text after the last line feed may be incomplete."""
        if not self.path.exists():
            return []
        found = []
        for line in self.path.read_bytes().split(b"\n")[:-1]:
            if line and len(line) <= LONGEST:
                try:
                    record = json.loads(line.decode("utf-8"))
                except ValueError:
                    continue  # All readers ignore damaged lines.
                if is_valid(record):
                    found.append(record)
        return found

    def head(self):
        if self.tombstone.exists():
            return json.loads(self.tombstone.read_text("utf-8"))
        return {"kind": "journal", "version": 1, "epoch": 1, "after": 0}


class Participant:
    """One agent's participation in one generation."""

    def __init__(self, journal, agent, agents, seconds):
        self.journal, self.agent, self.seconds = journal, agent, seconds
        self.agents = sorted(set(agents) | {agent})
        self.arrival, self.nonce = None, None
        self.clock = clock()

    def arrive(self):
        """Joins the open generation, or opens the next one."""
        records = self.journal.records()
        if not records:
            self.journal.append(self.journal.head())
            records = self.journal.records()
        op = uuid.uuid4().hex
        openings = [r for r in records if r.get("kind") in ("arrive", "declare")]
        newest = max((r["generation"] for r in openings), default=None)
        record = {"kind": "arrive", "op": op, "generation": newest, "agent": self.agent}
        record["blocking"] = True
        if newest is not None and self.ended(records, newest) is None:
            self.nonce = next(r["op"] for r in openings if r["generation"] == newest)
            record["like"] = self.nonce
        else:
            after = newest or next(r["after"] for r in records if r.get("kind") == "journal")
            self.nonce = op
            record["generation"] = after + 1
            record["view"] = {
                "required": self.agents,
                "rule": "all",
                "timeoutMillis": int(self.seconds * 1000),
            }
        self.arrival = self.stamped(record)
        self.journal.append(self.arrival)

    def withdraw(self):
        self.journal.append(
            self.stamped(
                {
                    "kind": "withdraw",
                    "op": uuid.uuid4().hex,
                    "generation": self.arrival["generation"],
                    "nonce": self.nonce,
                    "claim": self.arrival["op"],
                    "agent": self.agent,
                }
            )
        )

    def meet(self):
        """Arrives and returns the generation's "ended" record, or None on a timeout."""
        deadline = time.monotonic() + self.seconds + 2
        self.arrive()
        while time.monotonic() < deadline:
            ended = self.ended(self.journal.records(), self.arrival["generation"])
            if ended is not None and self.agent in ended["arrived"]:
                return ended
            if ended is not None:
                self.arrive()  # The generation ended without this arrival, so join the next one.
            time.sleep(0.1)
        self.withdraw()
        return None

    @staticmethod
    def ended(records, generation):
        found = [r for r in records if r.get("kind") == "ended" and r["generation"] == generation]
        return found[-1] if found else None

    def stamped(self, record):
        now = datetime.now(timezone.utc).isoformat(timespec="milliseconds")
        mono = {"mono": monotonic_ns()} if self.clock else {}
        return record | {"at": now.replace("+00:00", "Z")} | self.clock | mono


def refuse(reason):
    print(f"arrive.py: {reason}", file=sys.stderr)
    return 2


def main(arguments):
    if len(arguments) not in (4, 5):
        print(__doc__, file=sys.stderr)
        return 2
    store, point, agent, agents = arguments[:4]
    seconds = arguments[4] if len(arguments) == 5 else "30"
    if not os.path.isabs(store) and not os.path.isdir(store):
        return refuse(f"The store {store!r} is not a directory. Give an absolute path.")
    for name in [point, agent, *agents.split(",")]:
        if not NAME.match(name):
            return refuse(
                f"Invalid name {name!r}. Use up to 128 letters, digits and . _ - : / @ +,"
                " starting with a letter, digit or _."
            )
    try:
        seconds = float(seconds)
    except ValueError:
        seconds = 0
    if not 0.001 <= seconds < 1e9:
        return refuse(f"Invalid timeout {arguments[4]!r}. Give a positive number of seconds.")
    os.umask(0o077)  # Only the store's owner may access its files.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    participant = Participant(Journal(store, point), agent, agents.split(","), seconds)
    try:
        ended = participant.meet()
    except KeyboardInterrupt:
        participant.withdraw()
        return 130
    if ended is None:
        print(f"arrive.py: {point} did not end within {seconds:g}s.", file=sys.stderr)
        return 1
    print(json.dumps(ended))
    return 0 if ended["outcome"] in ("COMPLETED", "FORCED") else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
