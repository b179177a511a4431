"""part_jobs - runs parts side by side, counts their lines of TAP, and measures their processor time."""
import ctypes
import os
import platform
import queue
import signal
import struct
import subprocess
import threading
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Callable, Optional

from part_table import Part

PROGRESS_S = 60


@dataclass(frozen=True)
class Result:
    passed: int = 0
    failed: int = 0
    skipped: int = 0
    wall_s: int = 0
    cpu_s: int = 0
    findings: str = ""  # the failed and skipped checks, with their first notes


def count_tap(log: str, code: int, is_strict: bool, must_check: bool) -> Result:
    """Reads a part's output. A part fails also by its exit code, or if it has checked nothing."""
    passed = failed = skipped = notes_left = 0
    findings = []
    for line in log.splitlines():
        if line.startswith("not ok ") or (is_strict and line.startswith("ok ") and "# SKIP" in line):
            failed, notes_left = failed + 1, 31
        elif line.startswith("ok ") and "# SKIP" in line:
            skipped, notes_left = skipped + 1, 1
        elif line.startswith("ok "):
            passed, notes_left = passed + 1, 0
        elif line.startswith("| "):  # the output of other tests
            notes_left = 0
        if notes_left:
            findings.append(line[:400])
            notes_left -= 1
    if not failed and (code or (must_check and not passed + skipped)):
        failed = 1
        findings += [f"not ok - exit code {code}" if code else "not ok - nothing was checked", *log.splitlines()[-30:]]
    return Result(passed, failed, skipped, findings="\n".join(findings))


def open_task_clock() -> Optional[int]:
    """Returns a counter of the processor time of this thread and all its descendants, or None if the kernel refuses.

    wait4(2) would miss the hosts of a lab, since no parent waits for the processes of a killed namespace.
    """
    perf_event_open = {"x86_64": 298, "aarch64": 241}.get(platform.machine())
    software, task_clock, inherit, size = 1, 1, 2, 64
    attributes = struct.pack("IIQQQQQ", software, size, task_clock, 0, 0, 0, inherit).ljust(size, b"\0")
    fd: int = ctypes.CDLL(None).syscall(perf_event_open, attributes, 0, -1, -1, 0) if perf_event_open else -1
    return fd if fd >= 0 else None


def lane_of(part: Part) -> str:
    return part.stage if part.stage in ("e2e", "vm", "fetch") else "compute"


def next_parts(waiting: list[Part], running: list[Part], done: set[str], labs_max: int) -> list[Part]:
    """Returns the parts to start now. Labs mostly wait. Every other part uses all processors, so one runs at a time."""
    has_labs = any(part.stage == "e2e" for part in waiting + running)
    room = {"e2e": labs_max, "vm": 1 if has_labs else 2, "fetch": 1, "compute": 1}
    for part in running:
        room[lane_of(part)] -= 1
    chosen = []
    for part in waiting:
        if room[lane_of(part)] > 0 and done.issuperset(part.needs):
            room[lane_of(part)] -= 1
            chosen.append(part)
    return chosen


class Jobs:
    """One run. `results` has each part that has ended by itself."""

    def __init__(self, logs: Path, command_of: Callable[[Part], list[str]], labs_max: int, is_strict: bool) -> None:
        self.logs, self.command_of, self.labs_max, self.is_strict = logs, command_of, labs_max, is_strict
        self.results: dict[str, Result] = {}
        self.running: list[Part] = []
        self.pids: dict[str, int] = {}
        self.ended: queue.SimpleQueue[Optional[tuple[Part, Result]]] = queue.SimpleQueue()
        self.is_stopping = False
        self.began = time.monotonic()

    def seconds(self) -> int:
        return round(time.monotonic() - self.began)

    def stop(self) -> None:
        """Ends the running parts; a lab cleans up by itself. A signal handler may call this."""
        self.is_stopping = True
        self.ended.put(None)

    def run(self, parts: list[Part], may_start: Callable[[Part, int], bool], on_end: Callable[[Part, Result], None],
            on_wait: Callable[[], None]) -> None:
        """Runs the parts in their order. One whose needs have failed does not run."""
        waiting = list(parts)
        while True:
            waiting = [part for part in waiting if not self.is_stopping and may_start(part, self.seconds())]
            done = {name for name, result in self.results.items() if not result.failed}
            for part in next_parts(waiting, self.running, done, self.labs_max):
                waiting.remove(part)
                self.start(part)
            if not self.running:
                return
            while self.is_stopping and self.pids:
                self.terminate(self.pids.popitem()[1])
            try:
                ended = self.ended.get(timeout=PROGRESS_S)
            except queue.Empty:
                on_wait()
                continue
            if ended:
                self.running.remove(ended[0])
                self.pids.pop(ended[0].name, None)
            if ended and not self.is_stopping:
                self.results[ended[0].name] = ended[1]
                on_end(*ended)

    @staticmethod
    def terminate(pid: int) -> None:
        try:
            os.killpg(pid, signal.SIGTERM)  # `timeout` alone misses a signal that comes just after its fork
        except ProcessLookupError:
            pass

    def start(self, part: Part) -> None:
        started = threading.Event()
        self.running.append(part)
        threading.Thread(target=self.work, args=(part, started)).start()
        started.wait()

    def work(self, part: Part, started: threading.Event) -> None:
        try:
            result = self.measure(part, started)
        except OSError as error:
            result = Result(failed=1, findings=f"not ok - {error}")
        started.set()
        self.ended.put((part, result))

    def measure(self, part: Part, started: threading.Event) -> Result:
        path, began, clock = self.logs / f"{part.name}.log", time.monotonic(), open_task_clock()
        with path.open("wb") as log:
            child = subprocess.Popen(self.command_of(part), stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                     process_group=0)
        self.pids[part.name] = child.pid
        started.set()
        _, status, usage = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
        cpu_s = usage.ru_utime + usage.ru_stime
        if clock is not None:
            cpu_s = max(cpu_s, struct.unpack("Q", os.read(clock, 8))[0] / 1e9)
            os.close(clock)
        counts = count_tap(path.read_text(errors="replace"), child.returncode, self.is_strict,
                           must_check=part.stage not in ("build", "fetch"))
        return Result(counts.passed, counts.failed, counts.skipped, round(time.monotonic() - began), round(cpu_s),
                      counts.findings)
