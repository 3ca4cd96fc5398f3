"""The conditions of a run, and how much of the machine's CPU time goes to processes that are not the bench's own."""

import os
import platform
import re
import subprocess
import time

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
            "system": platform.platform()}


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
