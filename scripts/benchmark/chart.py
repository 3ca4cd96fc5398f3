"""Bar charts as SVG."""

from html import escape

WIDTH = 720
MARGIN = 20
HEADER = 56
ROW = 66
BAR = 16
# The rest of the width is for the value.
LONGEST_BAR = 590
# The chart has its own background, because the theme of a page can differ from the browser's.
STYLE = """text { font: 14px -apple-system, "Segoe UI", Helvetica, Arial, sans-serif; fill: #1f2328 }
.title { font-size: 16px; font-weight: 600 } .note { font-size: 12px; fill: #59636e }
.page { fill: #fff; stroke: #d1d9e0 } .ours { fill: #0969da } .theirs { fill: #afb8c1 }
@media (prefers-color-scheme: dark) {
  text { fill: #f0f6fc } .note { fill: #9198a1 } .page { fill: #0d1117; stroke: #3d444d } .ours { fill: #4493f8 } .theirs { fill: #656c76 }
}"""


def text(x, y, content, style=""):
    return f'<text class="{style}" x="{x:.0f}" y="{y}">{escape(content.replace("`", ""))}</text>'


def bar(x, y, width, label, style):
    return f'<rect class="{style}" x="{x}" y="{y}" width="{width:.1f}" height="{BAR}"/>' + text(x + width + 6, y + BAR - 3, label)


def bars(title, other, rows):
    """A pair of bars for each row. A row is a label, our bar and the other product's bar. A bar is a value and its text."""
    shapes = [text(MARGIN, 32, title, "title"), bar(440, 19, BAR, "Barnabas", "ours"), bar(545, 19, BAR, other, "theirs")]
    y = HEADER
    for label, ours, theirs in rows:
        longest = max(ours[0], theirs[0]) or 1
        shapes += [text(MARGIN, y + 12, label),
                   bar(MARGIN, y + 19, LONGEST_BAR * ours[0] / longest, ours[1], "ours"),
                   bar(MARGIN, y + 21 + BAR, LONGEST_BAR * theirs[0] / longest, theirs[1], "theirs")]
        y += ROW
    note = "Each pair of bars starts at zero and has its own scale."
    if any("(*)" in label for label, *_ in rows):
        note += " (*) Other processes disturbed the measurement."
    height = y + 26
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{height}" viewBox="0 0 {WIDTH} {height}">',
                      f"<title>{escape(title)}</title>", f"<style>\n{STYLE}\n</style>",
                      f'<rect class="page" x="0.5" y="0.5" width="{WIDTH - 1}" height="{height - 1}" rx="6"/>',
                      *shapes, text(MARGIN, y + 10, note, "note"), "</svg>\n"])
