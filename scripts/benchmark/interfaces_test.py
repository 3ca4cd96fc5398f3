"""Tests of the part interfaces that need no cluster. ScriptsTest runs them."""

import dataclasses
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace

import gaps
import interfaces
from gaps import Figures
from interface_jobs import JOBS, Job


class InterfacesTest(unittest.TestCase):
    def attempt(self, job: Job) -> Figures:
        with tempfile.TemporaryDirectory() as name:
            (Path(name) / "scratch").mkdir()
            stack = SimpleNamespace(folder=Path(name), home=Path(name), places={"records": 100_000}, servers=[])
            return interfaces.Attempt(stack, job).run(job.step)

    def test_every_script_has_a_job(self) -> None:
        self.assertEqual([], interfaces.scripts_without_job(), "add a job to interface_jobs.py")

    def test_jobs_have_different_names(self) -> None:
        self.assertEqual(len(JOBS), len({job.name for job in JOBS}))

    def test_an_exit_code_or_missing_output_fails_a_job(self) -> None:
        # With lines of 11 bytes, the parts in which the pipe is read end within words.
        job = Job("lines", "seq -f 'word%06g' $records", "word", "$records")
        self.assertGreater(self.attempt(job).mib, 0)
        with self.assertRaisesRegex(interfaces.JobFailed, "100000 times instead of 100001"):
            self.attempt(dataclasses.replace(job, times="100001"))
        with self.assertRaisesRegex(interfaces.JobFailed, "exit code 1"):
            self.attempt(dataclasses.replace(job, step=job.step + " | cat - missing"))

    def test_an_endless_command_is_stopped_when_its_output_is_complete(self) -> None:
        self.assertLess(self.attempt(Job("endless", "yes", times="$records", endless=True)).seconds, interfaces.LIMIT_SECONDS)

    def test_the_report_ranks_waits_gaps_and_growth(self) -> None:
        jobs = [Job("good", "a.sh", apache=0.5), Job("busy", "b.sh", apache=0.5), Job("waits", "c.sh", kcat="-C"), Job("grows", "GET /")]
        text = gaps.text(jobs, {
            "good": {"large": {"barnabas": [Figures(1, 1, 50, 0)], "apache": [Figures(2, 2, 99, 0)]}},
            "busy": {"large": {"barnabas": [Figures(1, 2, 50, 0)], "apache": [Figures(2, 2, 99, 0)]}},
            "waits": {"large": {"barnabas": [Figures(6, 1, 50, 1)], "kcat": [Figures(1.7, 1, 9, 0)]}},
            "grows": {"small": {"barnabas": [Figures(0.01, 0.01, 50, 0)]}, "large": {"barnabas": [Figures(0.5, 0.5, 60, 0)]}}})
        self.assertEqual("""seconds in which nothing worked | job | figures |
|---|---|---|
| 4 | waits, large | 6 / 1 / 50 |

| times the goal | job | figures |
|---|---|---|
| 5 | grows | 0.5 / 0.5 / 60; the goal is 0.1 s, assumed |
| 3 | waits | 6 / 1 / 50; the goal is 2 s, from kcat's |
| 2 | busy | 1 / 2 / 50; the goal is 1 CPU s, from Apache's |

| times as long for 10 times the input | job | figures |
|---|---|---|
| 50 | grows | 0.01 / 0.01 / 50, then 0.5 / 0.5 / 60 |""", text[text.index("seconds in which"):])
