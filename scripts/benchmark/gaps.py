"""The report of the part interfaces: all figures, then the jobs that miss their goal, wait, or grow faster than their input."""

import statistics
from typing import NamedTuple

from interface_jobs import Job
from report import number, table

# The small input is this part of the large one.
GROWTH = 10
# Seconds that a command may need on top of kcat's time, and the goals of jobs without one of their own.
START, COMMAND_GOAL, REQUEST_GOAL = 0.3, 1.0, 0.1
# Shorter times are mostly noise.
NOTABLE = 0.1


class Figures(NamedTuple):
    """For a request, cpu and mib are those of the server that answers. servers_cpu is what the other servers have used meanwhile."""

    seconds: float
    cpu: float
    mib: float
    servers_cpu: float


# The rounds by job, then by the size, small or large, and then by the program: barnabas, other, apache or kcat.
Rounds = dict[str, dict[str, dict[str, list[Figures]]]]


def is_request(step: str) -> bool:
    return step.split()[0] in ("GET", "POST", "PUT", "DELETE")


def gap(job: Job, by_program: dict[str, Figures]) -> tuple[float, str]:
    """The largest quotient of a figure and its goal, and which goal that is."""
    ours = by_program["barnabas"]
    goals = [(ours.seconds, job.seconds, "s"), (ours.cpu, job.cpu_seconds, "CPU s")]
    if apache := by_program.get("apache"):
        goals += [(ours.seconds, job.apache * apache.seconds, "s, from Apache's"),
                  (ours.cpu, job.apache * apache.cpu, "CPU s, from Apache's")]
    if kcat := by_program.get("kcat"):
        goals.append((ours.seconds, kcat.seconds + START, "s, from kcat's"))
    goals = [each for each in goals if each[1]] or [(ours.seconds, REQUEST_GOAL if is_request(job.step) else COMMAND_GOAL, "s, assumed")]
    return max((figure / goal, f"{number(goal)} {unit}") for figure, goal, unit in goals)


def cell(figures: Figures | None) -> str:
    return " / ".join(number(round(each, 3)) for each in figures[:3]) if figures else ""


def text(jobs: list[Job], rounds: Rounds) -> str:
    rows, gaps, waits, growths = [], [], [], []
    for job in jobs:
        sizes = {size: {program: Figures(*map(statistics.median, zip(*values, strict=True))) for program, values in by_program.items()}
                 for size, by_program in rounds.get(job.name, {}).items() if "barnabas" in by_program}
        for size, found in sizes.items():
            ours = found["barnabas"]
            rows.append([job.name, size, cell(ours), number(round(ours.servers_cpu, 3)), cell(found.get("other") or found.get("apache")),
                         cell(found.get("kcat"))])
            if (idle := ours.seconds - ours.cpu - ours.servers_cpu) > NOTABLE:
                waits.append((idle, f"{job.name}, {size}", cell(ours)))
        if "large" in sizes:
            large = sizes["large"]["barnabas"]
            quotient, goal = gap(job, sizes["large"])
            if quotient > 1:
                gaps.append((quotient, job.name, f"{cell(large)}; the goal is {goal}"))
            if "small" in sizes and large.seconds > max(NOTABLE, GROWTH * (small := sizes["small"]["barnabas"]).seconds):
                growths.append((large.seconds / small.seconds, job.name, f"{cell(small)}, then {cell(large)}"))
    rankings = (("seconds in which nothing worked", waits), ("times the goal", gaps),
                (f"times as long for {GROWTH} times the input", growths))
    return "\n\n".join(["A cell has the wall time in s / the CPU time in s / the peak memory in MiB.",
                        table(("job", "input", "Barnabas", "servers' CPU s", "Apache, or the other build", "kcat"), rows),
                        *(table((title, "job", "figures"), [[number(value), *rest] for value, *rest in sorted(found, reverse=True)])
                          for title, found in rankings)])
