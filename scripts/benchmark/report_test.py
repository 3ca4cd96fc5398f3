"""Tests of report.py. ScriptsTest runs them."""

import json
import tempfile
import unittest
from pathlib import Path

import report


def result(figures, problem=None, disturbed=(), date="day 1"):
    return {"conditions": {"date": date, "commit": "abc", "cores": 2, "java": "17"}, "other": "Apache Kafka 3.9.2",
            "figures": figures, "disturbed": list(disturbed), "problem": problem}


class ReportTest(unittest.TestCase):
    def test_numbers_have_three_digits_and_no_exponent(self):
        self.assertEqual(["531,000", "1,000", "100", "3.27", "0.5", "0.0000123", "0", "-0.43"],
                         [report.number(each) for each in (530_712.4, 999.7, 100, 3.2666, 0.5, 1.234e-5, 0, -0.43)])

    def test_the_better_median_is_ahead(self):
        for name, ours, theirs, expected in (
                ("p99 ms", [1], [4], "Barnabas: 4× lower"),
                ("p99 ms", [3, 3, 9], [2, 2, 4], "**Apache**: 1.5× lower, ranges overlap"),
                ("MB per second", [1], [4], "**Apache**: 4× higher"),
                ("MB per second", [4], [1], "Barnabas: 4× higher"),
                ("CPU s", [0], [1], "Barnabas: lower"),
                ("CPU s", [1.001], [1], "neither"),
                ("records of the warm-up", [1], [4], "")):
            self.assertEqual(expected, report.ahead(name, ours, theirs, "Apache"))

    def test_tables_show_every_figure_and_every_missing_part(self):
        figures = {"TLS: new, s": {"barnabas": [1, 2, 6], "apache": [8]}, "alone, s": {"barnabas": [5]}, "heap, MiB": {"barnabas": [7]}}
        self.assertEqual("""**Figures are missing.** The part `a` failed: `why`

**Figures are missing.** The part `b` was not measured.

| figure | Barnabas | Apache Kafka 3.9.2 | ahead |
|---|---|---|---|
| **TLS** |
| new, s | 2 (1–6) | 8 | Barnabas: 4× lower |

| figure | Barnabas |
|---|---|
| alone, s (*) | 5 |
| heap, MiB | 7 |""", report.tables({"a": result(figures, "failed: `why`", ["alone, s", "heap, MiB"])}, ["a", "b"]))

    def test_the_better_of_two_releases_is_compared(self):
        values = {"barnabas": [4], "apache": [1], "apache-4.4.0": [2]}
        self.assertEqual("""| figure | Barnabas | Apache Kafka 3.9.2 | Apache Kafka 4.4.0 | ahead |
|---|---|---|---|---|
| per second | 4 | 1 | 2 | Barnabas: 2× higher |
| ms | 4 | 1 | 2 | **Apache**: 4× lower |""", report.tables({"a": result({"per second": values, "ms": values})}, ["a"]))

    def test_every_figure_in_which_apache_is_ahead_is_listed(self):
        figures = {"TLS: slow, s": {"barnabas": [4], "apache": [8], "apache-4.4.0": [2]}, "fast, s": {"barnabas": [1], "apache": [2]},
                   "alone, s": {"barnabas": [1]}}
        self.assertEqual("""| figure | Barnabas | Apache Kafka | Apache's is |
|---|---|---|---|
| TLS: slow, s | 4 | 2 | 2× lower |""", report.behind({"a": result(figures)}))

    def test_only_regions_are_replaced(self):
        text = "1\n<!-- bench:a -->\n{}<!-- /bench:a -->\n2\n<!-- bench:b,c -->\n{}<!-- /bench:b,c -->\n3\n"
        self.assertEqual(text.format("\n\\1 a\n\n", "\n\\1 b,c\n\n"),
                         report.replace_regions(text.format("", "old\n"), lambda name: rf"\1 {name}"))

    def test_a_region_without_its_end_is_refused(self):
        with self.assertRaises(ValueError):
            report.replace_regions("<!-- bench:a -->\nprose\n<!-- bench:a -->\n<!-- /bench:a -->\n", str)

    def test_write_names_parts_without_a_region(self):
        results = {"start": result({"start to first answer, s": {"barnabas": [0.5, 0.7], "apache": [3]}}),
                   "memory": result({}), "new": result({}, date="day 2")}
        with tempfile.TemporaryDirectory() as folder:
            top = Path(folder)
            (top / "docs/images").mkdir(parents=True)
            (top / "docs/reference").mkdir()
            for file, names in zip(report.DOCUMENTS, (["summary"], ["behind"], ["run", "start,memory"])):
                (top / file).write_text("".join(f"<!-- bench:{name} -->\n<!-- /bench:{name} -->\n" for name in names))

            self.assertEqual(["new"], report.write(results, top))

            self.assertEqual(results, json.loads((top / report.RAW).read_text()))
            self.assertIn("each later start: 0.6 s against 3 s;\nmemory of an idle broker: not measured",
                          (top / "README.md").read_text())
            self.assertIn("`new`: measured on day 2", (top / report.DETAILS).read_text(encoding="utf-8"))
            self.assertIn('width="118.0"', (top / "docs/images/bench-summary.svg").read_text())


if __name__ == "__main__":
    unittest.main()
