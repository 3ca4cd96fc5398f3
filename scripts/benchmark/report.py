"""Turns the raw figures of scripts/bench into tables, and writes them into the marked regions of the documents.

A region starts with the line <!-- bench:NAME --> and ends with <!-- /bench:NAME -->. NAME is a key of content(), or else a
list of parts. A list gets all figures of these parts, so a new figure needs no change here.
"""

import json
import re
import statistics

import chart
from selections import SUMMARY, THROUGHPUT

RAW = "docs/reference/performance.json"
DETAILS = "docs/reference/benchmarks.md"
DOCUMENTS = ("README.md", "docs/reference/performance.md", DETAILS)
REGION = re.compile(r"(<!-- bench:(\S+) -->\n).*?(<!-- /bench:\2 -->)", re.DOTALL)
# These figures describe the measurement and not a product.
NO_WINNER = ("the limit's CPU s per GB", "records of the warm-up", "standbys that were ready", "the codec alone", "TCP alone, MB per second")
DISTURBED = "(*) Other processes used more than a tenth of the machine during this measurement."
CHARTS = {"bench-summary.svg": ("Time and memory: shorter is better", SUMMARY),
          "bench-throughput.svg": ("Records per second: longer is better", THROUGHPUT)}


def number(value):
    """Three significant digits, without an exponent."""
    return f"{float(f'{value:.3g}'):,.9f}".rstrip("0").rstrip(".")


def spread(values):
    if len(values) < 2:
        return "".join(map(number, values))
    return f"{number(statistics.median(values))} ({number(min(values))}–{number(max(values))})"


def is_rate(name):
    """Higher is better only for figures per second."""
    return name.endswith("per second")


def ahead(name, ours, theirs, other):
    """The product with the better median, and its lead."""
    if name.endswith(NO_WINNER) or not ours:
        return ""
    mine, its = statistics.median(ours), statistics.median(theirs)
    if number(mine) == number(its):
        return "neither"
    winner = "Barnabas" if (mine > its) == is_rate(name) else f"**{other}**"
    factor = f"{number(max(mine, its) / min(mine, its))}× " if min(mine, its) > 0 else ""
    overlap = ", ranges overlap" if max(min(ours), min(theirs)) <= min(max(ours), max(theirs)) else ""
    return f"{winner}: {factor}{'higher' if is_rate(name) else 'lower'}{overlap}"


def table(header, rows):
    lines = ["| " + " | ".join(cells) + " |" for cells in (header, *rows)]
    return "\n".join([lines[0], "|---" * len(header) + "|", *lines[1:]])


def tables(results, parts):
    """All figures of these parts, after a warning for each incomplete part. The start of a name up to a colon becomes a heading."""
    by_header = {}
    for result in (results[part] for part in parts if part in results):
        for name, values in result["figures"].items():
            heading, _, label = name.rpartition(": ")
            ours = values.get("barnabas", [])
            header, row = ("figure", "Barnabas"), [label + mark(result, name), spread(ours)]
            if others := compared(result, name):
                header += (*others, "ahead")
                row += [*map(spread, others.values()), ahead(name, ours, best(name, others), "Apache" if "apache" in values else "other")]
            by_header.setdefault(header, {"": []}).setdefault(heading, []).append(row)
    blocks = problems(results, parts)
    for header, by_heading in by_header.items():
        rows = []
        for heading, group in by_heading.items():
            rows += [[f"**{heading}**"], *group] if heading else group
        blocks.append(table(header, rows))
    return "\n\n".join(blocks)


def compared(result, name):
    """The rounds of each other product, by the title of its column. A further release is named apache-RELEASE."""
    return {product.replace("apache-", "Apache Kafka ") if product.startswith("apache-") else result["other"]: rounds
            for product, rounds in result["figures"][name].items() if product != "barnabas"}


def best(name, others):
    return (max if is_rate(name) else min)(others.values(), key=statistics.median)


def behind(results):
    """Every figure in which Apache's median is better, so that no selection can hide one."""
    rows = []
    for result in results.values():
        for name, values in result["figures"].items():
            others = compared(result, name)
            if others and "**Apache**" in (lead := ahead(name, values.get("barnabas"), best(name, others), "Apache")):
                rows.append([name, spread(values["barnabas"]), spread(best(name, others)), lead.partition(": ")[2]])
    return table(("figure", "Barnabas", "Apache Kafka", "Apache's is"), rows) if rows else "Apache Kafka is ahead in no figure of this run."


def mark(result, name):
    """Other processes take CPU time, but do not change how much memory a broker uses."""
    return " (*)" if name in result["disturbed"] and "MiB" not in name else ""


def problems(results, parts):
    found = ((part, results[part]["problem"] if part in results else "was not measured.") for part in parts)
    return [f"**Figures are missing.** The part `{part}` {problem}" for part, problem in found if problem]


def selected(results, figures):
    """The title of Apache's column, and the label, our bar and Apache's bar of each figure. A bar is a median and its text."""
    title, rows = "Apache Kafka", []
    for label, unit, part, name in figures:
        values = results[part]["figures"].get(name, {}) if part in results else {}
        if "barnabas" in values and "apache" in values:
            title = results[part]["other"]
            medians = (statistics.median(values[product]) for product in ("barnabas", "apache"))
            rows.append((label + mark(results[part], name), *((each, f"{number(each)} {unit}".strip()) for each in medians)))
        else:
            rows.append((label, (0, "not measured"), (0, "not measured")))
    return title, rows


def with_footnote(text):
    return f"{text}\n\n{DISTURBED}" if "(*)" in text else text


def summary(results):
    """The README's chart. Its alternative text has the figures, for screen readers and terminals."""
    title, rows = selected(results, SUMMARY)
    figures = ";\n".join(f"{label}: {ours[1]} against {theirs[1]}" for label, ours, theirs in rows)
    return f"![Barnabas against {title}, lower is better:\n{figures}](docs/images/bench-summary.svg)"


def run(results):
    """When and where the figures were measured."""
    by_conditions = {}
    for part, result in results.items():
        text = "on {date} at commit {commit}, with Java {java} on {cores} cores".format(**result["conditions"])
        if "processor" in result["conditions"]:
            text += " ({processor}). Its disk: {disk}".format(**result["conditions"])
        by_conditions.setdefault(text, []).append(f"`{part}`")
    main, *repeated = sorted(by_conditions, key=lambda text: -len(by_conditions[text]))
    lines = [f"Measured {main}. [The raw figures](performance.json) include every round.",
             *(f"{', '.join(by_conditions[text])}: measured {text}." for text in repeated)]
    return "\n\n".join([*lines, *problems(results, results)])


def content(results):
    """The text of each region that is not a list of parts."""
    return {"summary": summary(results), "run": run(results), "behind": behind(results)}


def replace_regions(text, content_of):
    """Returns the text with content_of(NAME) in each region."""
    replaced, count = REGION.subn(lambda found: f"{found[1]}\n{content_of(found[2])}\n\n{found[3]}", text)
    if not count == text.count("<!-- bench:") == text.count("<!-- /bench:"):
        raise ValueError("a region lacks its start or its end")
    return replaced


def save(results, file):
    file.parent.mkdir(parents=True, exist_ok=True)
    # The rounds of a figure share a line.
    file.write_text(re.sub(r"\[[-+\d.e,\s]+]", lambda found: json.dumps(json.loads(found[0])), json.dumps(results, indent=1)) + "\n")


def write(results, top):
    """Writes the raw figures, the charts and the documents below this folder. Returns the names that no region shows."""
    save(results, top / RAW)
    for file, (title, figures) in CHARTS.items():
        (top / "docs/images" / file).write_text(chart.bars(title, *selected(results, figures)), encoding="utf-8")
    named = content(results)
    missing = dict.fromkeys([*named, *results])

    def content_of(name):
        for each in name.split(","):
            missing.pop(each, None)
        return named.get(name) or tables(results, name.split(","))

    for document in (top / name for name in DOCUMENTS):
        document.write_text(replace_regions(document.read_text(encoding="utf-8"), content_of), encoding="utf-8")
    return list(missing)
