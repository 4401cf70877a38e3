"""Parses every record of a directory store, as a baseline for a report: parse_records.py STORE"""

import json
import pathlib
import sys

for path in pathlib.Path(sys.argv[1]).rglob("*.jsonl"):
    for line in path.read_bytes().splitlines():
        if line:
            json.loads(line)
