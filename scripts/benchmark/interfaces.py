"""Times every command, console page, registry call, converter and kind of SQL statement: the jobs of interface_jobs.py.

Apache's commands and kcat use our brokers too, so only the programs differ. So do the commands of another build, which take turns with
ours because the machine's speed varies. For requests, that build runs its own servers on the same data.
"""

import contextlib
import fnmatch
import os
import re
import shlex
import shutil
import signal
import statistics
import subprocess
import threading
import time
import urllib.error
from collections.abc import Iterator
from pathlib import Path
from string import Template
from typing import Any

import commands
import gaps
import loads
from gaps import Figures
from interface_data import Stack, request
from interface_jobs import APACHE_3, APACHE_4, JOBS, NOT_TIMED, Job
from servers import KRAFT_RELEASE, REPO, Apache, Process, fetch_apache, wait_for

LIMIT_SECONDS = 90
# A quick request is repeated, because its first call loads classes, and because CPU time is counted in hundredths of a second.
QUICK_SECONDS, REPETITIONS = 1, 3


class JobFailed(Exception):
    pass


def scripts_without_job() -> list[str]:
    timed = {job.step.split()[0] for job in JOBS}
    return sorted(script for script in os.listdir(REPO / "bin")
                  if script not in timed and not any(fnmatch.fnmatch(script, pattern) for pattern in NOT_TIMED))


def reset_peak_memory(process: Path) -> None:
    (process / "clear_refs").write_text("5")


class Attempt:
    """One run of a job, with a name of its own for $new."""

    def __init__(self, stack: Stack, job: Job) -> None:
        self.stack, self.job = stack, job
        self.new = f"new{time.time_ns()}"
        self.shows, self.times = self.filled(job.shows).encode(), int(self.filled(job.times))

    def filled(self, text: str) -> str:
        places = {name: str(value).replace("$new", self.new) for name, value in self.stack.places.items()}
        return Template(text).substitute(places, new=self.new, home=self.stack.home)

    def run(self, step: str) -> Figures:
        """Times this step, which is the job's own or that of another program."""
        shutil.rmtree(self.stack.folder / "scratch")
        (self.stack.folder / "scratch").mkdir()
        (self.stack.folder / "connect.offsets").unlink(missing_ok=True)
        try:
            for each in self.job.before:
                self.perform(each)
            with self.server():
                figures, count = self.perform(step, is_job=True)
            if self.job.after:
                count = self.perform(self.job.after)[1]
            if count < self.times:
                raise JobFailed(f"the output has {self.shows!r} {count} times instead of {self.times}")
            return figures
        finally:
            self.clean_up(" ".join([self.job.step, *self.job.before]))

    def clean_up(self, steps: str) -> None:
        if re.search(r"(--topic|--as|TABLE) \$new", steps):
            self.perform("kafka-topics.sh $brokers --delete --if-exists --topic $new")
        for subject in (self.new, f"{self.new}-value") if "$new" in steps else ():
            for query in ("", "?permanent=true"):
                with contextlib.suppress(urllib.error.HTTPError):
                    request("DELETE", self.filled(f"$registry/subjects/{subject}{query}"))

    @contextlib.contextmanager
    def server(self) -> Iterator[None]:
        if not self.job.beside:
            yield
            return
        server = Process(self.bash(self.job.beside), self.stack.folder / "scratch/server.log")
        try:
            wait_for(lambda: self.send(self.job.step)[1] >= self.times, server, self.job.beside, pause=0.5)
            yield
        finally:
            server.kill()

    def perform(self, step: str, is_job: bool = False) -> tuple[Figures, int]:
        """Returns the figures, and how often the output has the expected text."""
        before = sum(server.cpu_seconds() for server in self.stack.servers)
        figures, count = self.send(step) if gaps.is_request(step) else self.execute(step, is_job)
        used = sum(server.cpu_seconds() for server in self.stack.servers) - before
        return figures._replace(servers_cpu=max(0, used - figures.cpu) if gaps.is_request(step) else used), count

    def send(self, step: str) -> tuple[Figures, int]:
        server = self.stack.servers[0 if step.split()[1].startswith("$registry") else -1]
        process = Path(f"/proc/{server.popen.pid}")
        reset_peak_memory(process)
        words, cpu, started = self.filled(step).split(" ", 2), server.cpu_seconds(), time.monotonic()
        try:
            body = request(*words)
        except urllib.error.HTTPError as e:
            raise JobFailed(f"{words[1]} answered {e.code}: {e.read()[-300:]!r}") from e
        seconds = time.monotonic() - started
        peak = int((process / "status").read_text().partition("VmHWM:")[2].split()[0])
        return Figures(seconds, server.cpu_seconds() - cpu, peak / 1024, 0), body.count(self.shows)

    def bash(self, step: str) -> list[str]:
        folder, scripts = (shlex.quote(str(each)) for each in (self.stack.folder, self.stack.home / "bin"))
        return ["bash", "-o", "pipefail", "-c",
                f"cd {folder}; export PATH={scripts}:$PATH LOG_DIR=logs NEW={self.new} {self.job.variables}; exec {self.filled(step)}"]

    def execute(self, step: str, is_job: bool) -> tuple[Figures, int]:
        # A new process begins with the peak of its parent.
        reset_peak_memory(Path("/proc/self"))
        errors, started = self.stack.folder / "errors.log", time.monotonic()
        with errors.open("wb") as file:
            process = subprocess.Popen(self.bash(step), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=file,
                                       start_new_session=True)
        assert process.stdout

        def kill() -> None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)

        limit = threading.Timer(LIMIT_SECONDS, kill)
        limit.start()
        count, rest, last, is_complete = 0, b"", b"", False
        try:
            while not is_complete and (part := os.read(process.stdout.fileno(), 1 << 20)):
                # The text can begin in one part and end in the next.
                last = rest + part
                count += last.count(self.shows)
                rest = last[max(0, len(last) - len(self.shows) + 1):]
                is_complete = is_job and self.job.endless and count >= self.times
            if is_complete:
                kill()
            _, status, usage = os.wait4(process.pid, 0)
        except BaseException:
            kill()
            raise
        finally:
            limit.cancel()
            process.stdout.close()
        seconds, process.returncode = time.monotonic() - started, os.waitstatus_to_exitcode(status)
        if not is_complete and process.returncode != (self.job.exit_code if is_job else 0):
            raise JobFailed(f"exit code {process.returncode} after {seconds:.1f} s: {last[-300:]!r} {errors.read_bytes()[-300:]!r}")
        return Figures(seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, 0), count


def measure(stack: Stack, job: Job, step: str) -> Figures:
    first = Attempt(stack, job).run(step)
    if not gaps.is_request(step) or job.beside or first.seconds > QUICK_SECONDS:
        return first
    return Figures(*map(statistics.mean, zip(*(Attempt(stack, job).run(step) for _ in range(REPETITIONS)), strict=True)))


def reported(bench: Any, stack: Stack, job: Job, program: str, step: str) -> Figures | None:
    """Shows the job's figures, or why it has none. A failure does not stop the other jobs."""
    try:
        figures = measure(stack, job, step)
    except (JobFailed, OSError, RuntimeError) as e:
        bench.note(f"{job.name}, {program}: FAILED: {e}")
        return None
    bench.note(f"{job.name}, {program}: {gaps.cell(figures)}")
    return figures


def apache_commands(bench: Any) -> dict[str, str]:
    """The command line for each script."""
    release_4 = Apache("apache-4", bench.work, fetch_apache(KRAFT_RELEASE))
    classes = {script: main_class for script, main_class, _ in commands.COMMANDS} | APACHE_3 | APACHE_4
    lines = {f"{script}.sh": shlex.join((release_4 if script in APACHE_4 else bench.loader).tool(main_class, "-Xmx512M"))
             for script, main_class in classes.items()}
    # Apache's script puts this option before the address.
    lines["zookeeper-shell.sh"] += " -server"
    return lines


def steps_of(job: Job, name: str, apache: dict[str, str], other: Path | None) -> dict[str, str]:
    """What each program runs for this job. Without Apache's commands, kcat is left out too."""
    script, _, arguments = job.step.partition(" ")
    if other and not gaps.is_request(job.step):
        return {name: job.step, "other": f"{shlex.quote(str(other / 'bin'))}/{job.step}"}
    return ({name: job.step} | ({"apache": f"{apache[script]} {arguments}"} if apache and job.apache else {})
            | ({"kcat": f"kcat {job.kcat}"} if apache and job.kcat else {}))


def run(bench: Any) -> None:
    options = bench.options
    if missing := scripts_without_job():
        raise RuntimeError(f"interface_jobs.py has no job for {', '.join(missing)}")
    if not shutil.which("kcat"):
        raise loads.Skipped("its jobs, because kcat is not on the PATH")
    jobs = [job for job in JOBS if options.jobs.search(job.name)]
    if not jobs:
        raise RuntimeError(f"no job matches {options.jobs.pattern}")
    builds = {"barnabas": REPO} | ({"other": options.against} if options.against else {})
    apache = {} if options.against or options.alone else apache_commands(bench)
    rounds: gaps.Rounds = bench.result.setdefault("jobs", {})
    failures = []
    try:
        for size, records in (("small", options.records // gaps.GROWTH), ("large", options.records)):
            for name, home in builds.items():
                chosen = [job for job in jobs if options.input in (None, size) and (size == "large" or not job.fixed)
                          and (name == "barnabas" or gaps.is_request(job.step))]
                if not chosen:
                    continue
                bench.note(f"starting {name} on {records:,} records")
                with contextlib.closing(Stack((options.keep or bench.work).resolve() / str(records), home, records)) as stack:
                    for job in chosen:
                        for program, step in [*steps_of(job, name, apache, options.against).items()] * options.rounds:
                            if figures := reported(bench, stack, job, program, step):
                                rounds.setdefault(job.name, {}).setdefault(size, {}).setdefault(program, []).append(figures)
                            else:
                                failures.append(f"{job.name} ({size}, {program})")
    finally:
        print(gaps.text(jobs, rounds))
    if failures:
        raise RuntimeError(f"{len(failures)} jobs failed: {'; '.join(failures)}")
