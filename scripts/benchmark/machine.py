"""The conditions of a run, and how much of the machine's CPU time goes to processes that are not the bench's own."""

import os
import platform
import re
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

from servers import REPO, TICKS_PER_SECOND, Process

# From this share on, figures are marked.
BUSY = 0.1


def conditions():
    def run(*command):
        return subprocess.run(command, cwd=REPO, capture_output=True, text=True)

    changes = run("git", "status", "--porcelain", "--untracked-files=no", "--", ":!docs", ":!*.md").stdout
    return {"date": time.strftime("%F %H:%M UTC", time.gmtime()),
            "commit": (run("git", "rev-parse", "--short", "HEAD").stdout.strip() or "unknown") + (" with changes" if changes else ""),
            "cores": os.cpu_count(), "java": re.search(r'version "(.*?)"', run("java", "-version").stderr)[1],
            "system": platform.platform(), "processor": processor(), "disk": disk(run)}


def processor():
    named = re.search(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
    return named[1] if named else platform.machine()


def disk(run):
    """The disk of the brokers' folders. A virtual one has no useful name, so its speed is measured too."""
    folder = tempfile.gettempdir()
    device, file_system = run("findmnt", "-nvo", "SOURCE,FSTYPE", "-T", folder).stdout.split()[-2:]
    # A partition has no model, so this lists the devices below it too.
    model = " ".join(run("lsblk", "-nso", "MODEL", device).stdout.split()) or ("virtio" if "/vd" in device else "unnamed")
    with tempfile.TemporaryFile(buffering=0) as file:
        def seconds_to_flush(data):
            started = time.monotonic()
            file.write(data)
            os.fsync(file.fileno())
            return time.monotonic() - started

        large = statistics.median(seconds_to_flush(os.urandom(1 << 20) * 100) for _ in range(3))
        small = statistics.median(seconds_to_flush(bytes(4096)) for _ in range(50))
    return f"{model} disk with {file_system}, which writes {100 / large:.0f} MiB/s and flushes 4 KiB in {small * 1000:.1f} ms"


def used():
    """CPU seconds of the whole machine since it started, time that the hypervisor gave to others included."""
    with open("/proc/stat", encoding="ascii") as stat:
        user, nice, system, _idle, _iowait, irq, softirq, steal = map(int, stat.readline().split()[1:9])
    return (user + nice + system + irq + softirq + steal) / TICKS_PER_SECOND


def own():
    """CPU seconds of the bench: of itself, of the processes that have ended, and of the servers that run."""
    times = os.times()
    ended = times.children_user + times.children_system
    return times.user + times.system + ended + sum(process.cpu_seconds() for process in Process.running())


class Others:
    """Watches the other processes."""

    def __init__(self):
        self.since = time.monotonic()
        self.used = used() - own()

    def were_busy(self):
        """Whether they have used a notable share of the machine since the last call."""
        since, before = self.since, self.used
        self.since, self.used = time.monotonic(), used() - own()
        return self.used - before > BUSY * os.cpu_count() * (self.since - since)
