"""Writes the lines that `muster conform` checks."""
import json
import time


class Trace:
    def __init__(self, path, node, **start):
        # Unbuffered and appended: a crash loses no line, and nodes may share the file.
        self.file = open(path, "ab", buffering=0)
        self.node = node
        self.log("start", **start)

    def log(self, event, name=None, fields=None, **more):
        """`more` is to=, from_=, state= and the other keys of a line."""
        line = {"node": self.node, "event": event, "name": name, "fields": fields, **more, "time": time.time() * 1000}
        line = {key.rstrip("_"): value for key, value in line.items() if value is not None}
        self.file.write(json.dumps(line, default=list).encode() + b"\n")
