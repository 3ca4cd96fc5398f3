"use strict";
/*
 * Graphs, live parts, the search box, the theme, the time zone and copying of commands. All pages work without it.
 *
 * <table class="graph"> becomes a graph with one line per column. With class="graph each", every column gets a small graph of
 * its own. The first column has <time datetime="...">. Other cells have a plain number, or nothing if the value is unknown. The
 * title is the <caption>. data-unit="B/s" or "ms" is optional. "at least" before a number is shown in the legend, and makes the line dashed.
 */
const COLORS = 6;
/** Of the time axis, in seconds. A broker that has just started has few values. */
const SHORTEST_TIME = 60;
/** Distances of ticks on it. Labels have no seconds. */
const TIME_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440].map((minutes) => minutes * 60);
const AT_LEAST = "at least ";
const PREFIXES = ["", "k", "M", "G", "T", "P"];
/** The graphs on the page by their element. */
const charts = new Map();
const systemIsDark = matchMedia("(prefers-color-scheme: dark)");

/** A colour of the style sheet in the current theme, as rgb(...). A canvas knows neither variables nor light-dark(). */
function color(variable) {
  const probe = document.getElementById("top");
  probe.style.color = `var(${variable})`;
  return getComputedStyle(probe).color;
}

/** A number with about three digits: 1.25 k, 35 MB, 120 ms. */
function shortNumber(value, unit) {
  if (value == null) return "unknown";
  if (unit === "ms" && value >= 1000) return shortNumber(value / 1000, "s");
  let number = value;
  let prefix = 0;
  while (unit !== "ms" && Math.abs(number) >= 999.5 && prefix < PREFIXES.length - 1) {
    number /= 1000;
    prefix++;
  }
  return `${Number(number.toPrecision(3))} ${PREFIXES[prefix]}${unit}`.trim();
}

/** UTC or the browser's zone. The broker and all addresses know only UTC, so a shared address means the same instant everywhere. */
let zone = "UTC";
const zoneChoice = document.getElementById("zone");
const timeFields = () => document.querySelectorAll("[type=datetime-local]");

/** An instant in the chosen zone, as 2026-01-31T08:15:00.123. Empty if it is invalid. */
function inZone(ms) {
  const offsetMs = zone === "UTC" ? 0 : new Date(ms).getTimezoneOffset() * 60_000;
  return new Date(ms - offsetMs).toJSON()?.slice(0, -1) ?? "";
}

/** Converts "2026-01-31 08:15", also with seconds and "UTC", the brokers' "08:15 UTC on 2026-01-31", and the label "(UTC)". */
function textInZone(text) {
  return text
    .replace(/(\d\d:\d\d) UTC on (\d{4}-\d\d-\d\d)/g, "$2 $1 UTC")
    .replace(/\b(\d{4}-\d\d-\d\d) (\d\d:\d\d)/g, (all, day, time) => inZone(Date.parse(`${day}T${time}Z`)).slice(0, 16).replace("T", " "))
    .replace(/(?<=\d |\()UTC\b/g, zone);
}

function fieldInZone(field) {
  return inZone(Date.parse(`${field.dataset.utc}Z`));
}

/** An unchanged field keeps its instant, because an hour occurs twice when summer time ends. */
function fieldInUtc(field) {
  if (zone === "UTC" || field.value === "") return field.value;
  if (field.valueAsNumber === Date.parse(`${fieldInZone(field)}Z`)) return field.dataset.utc;
  return new Date(field.value).toJSON()?.slice(0, 19) ?? field.value;
}

function convertTexts(selector) {
  document.querySelectorAll(selector).forEach((text) => (text.textContent = textInZone((text.dataset.utc ??= text.textContent))));
}

function setUpZone() {
  const local = Intl.DateTimeFormat().resolvedOptions().timeZone ?? "local time";
  if (local !== "UTC") zoneChoice.add(new Option(local));
  try {
    if (localStorage.getItem("barnabas-zone") === "local") zone = zoneChoice.value = local;
  } catch {
    // The browser blocks storage.
  }
  zoneChoice.addEventListener("change", switchZone);
}

/** A refresh can bring a field too: the form "Reset offsets" appears when the last member has left its group. */
function setUpNewTimeFields() {
  for (const field of timeFields()) {
    if ("utc" in field.dataset) continue;
    field.dataset.utc = field.defaultValue;
    // Not the value: after "Back", the browser restores what was entered.
    field.defaultValue = fieldInZone(field);
    field.form.addEventListener("formdata", ({ formData }) => formData.set(field.name, fieldInUtc(field)));
  }
}

function switchZone() {
  timeFields().forEach((field) => (field.dataset.utc = fieldInUtc(field)));
  zone = zoneChoice.value;
  timeFields().forEach((field) => (field.value = fieldInZone(field)));
  convertTexts(".utc");
  redrawGraphs();
  try {
    localStorage.setItem("barnabas-zone", zone === "UTC" ? "" : "local");
  } catch {
    // The browser blocks storage, so the choice ends with this page.
  }
}

function timeOfDay(seconds) {
  return inZone(seconds * 1000).slice(11, 16);
}

function timeRange(min, max) {
  return [Math.min(min, max - SHORTEST_TIME), max];
}

/** The columns of a table, beginning with the times in seconds. The oldest row is the first. The other columns are texts. */
function readColumns(table) {
  const rows = [...table.tBodies[0].rows].map((row) => {
    const [time, ...values] = row.cells;
    return [Date.parse(time.querySelector("time").dateTime) / 1000, ...values.map((cell) => cell.textContent.trim())];
  });
  rows.sort((one, other) => one[0] - other[0]);
  return [...table.tHead.rows[0].cells].map((_, column) => rows.map((row) => row[column]));
}

function numberOf(text) {
  return text ? Number(text.replace(AT_LEAST, "")) : null;
}

function lineOf(name, values, index, unit, isFilled) {
  const stroke = color(`--series-${(index % COLORS) + 1}`);
  const legend = (text) => (text?.startsWith(AT_LEAST) ? AT_LEAST : "") + shortNumber(numberOf(text), unit);
  return {
    label: name,
    stroke,
    fill: isFilled ? stroke.replace(")", ", 0.1)") : undefined,
    width: 1.5,
    dash: values.some((text) => text.startsWith(AT_LEAST)) ? [6, 4] : undefined,
    points: { show: values.length < 3 },
    // There is no index while the mouse is elsewhere.
    value: (chart, value, line, index) => legend(values.at(index ?? -1)),
  };
}

/** @param title an element whose content becomes the title */
function addChart(parent, title, names, columns, height, unit) {
  const figure = document.createElement("figure");
  figure.className = "chart";
  const caption = document.createElement("figcaption");
  caption.append(...title.cloneNode(true).childNodes);
  figure.append(caption);
  parent.append(figure);
  const axis = { stroke: color("--muted"), ticks: { show: false }, font: "11px system-ui, sans-serif" };
  const grid = { stroke: color("--border"), width: 1 };
  const [times, ...lines] = columns;
  const chart = new uPlot({
    width: caption.clientWidth,
    height,
    tzDate: (seconds) => (zone === "UTC" ? uPlot.tzDate(new Date(seconds * 1000), "Etc/UTC") : new Date(seconds * 1000)),
    cursor: { y: false, sync: { key: "time" } },
    legend: { markers: { width: 0, fill: (plot, line) => plot.series[line].stroke?.() } },
    scales: {
      x: { range: (plot, min, max) => timeRange(min, Math.min(max, times.at(-1))) },
      y: { range: (plot, min, max) => [0, max > 0 ? max * 1.1 : 4] },
    },
    axes: [
      {
        ...axis,
        grid: { show: false },
        size: 24,
        space: 60,
        incrs: TIME_STEPS,
        values: (plot, ticks) => ticks.map(timeOfDay),
      },
      { ...axis, grid, size: 46 + 7 * unit.length, space: 32, values: (plot, ticks) => ticks.map((tick) => shortNumber(tick, unit)) },
    ],
    series: [
      { label: "", value: (plot, time) => `${timeOfDay(time ?? times.at(-1))} ${zone}` },
      ...lines.map((values, index) => lineOf(names[index], values, index, unit, lines.length <= 2)),
    ],
  }, [times, ...lines.map((values) => values.map(numberOf))], figure);
  charts.set(figure, chart);
  widths.observe(figure);
}

const widths = new ResizeObserver((changes) => {
  for (const { target, contentRect } of changes) {
    const chart = charts.get(target);
    if (chart && contentRect.width > 0) chart.setSize({ width: contentRect.width, height: chart.height });
  }
});

function drawTable(table) {
  const [, ...headers] = table.tHead.rows[0].cells;
  const [times, ...lines] = readColumns(table);
  const unit = table.dataset.unit ?? "";
  const parent = document.createElement("div");
  table.before(parent);
  table.hidden = true;
  if (table.classList.contains("each")) {
    parent.className = "graphs small";
    const name = table.caption.textContent;
    headers.forEach((header, index) => addChart(parent, header, [name], [times, lines[index]], 110, unit));
  } else {
    // In a .fill, the graph is as high as its neighbour, less the title and the legend.
    const height = Math.max(160, table.closest(".fill") ? parent.clientHeight - 80 : 200);
    addChart(parent, table.caption, headers.map((header) => header.textContent), [times, ...lines], height, unit);
  }
}

/** Draws the tables that are new on the page, and frees the graphs that are no longer there. */
function drawGraphs() {
  for (const [figure, chart] of charts) {
    if (!figure.isConnected) {
      widths.unobserve(figure);
      chart.destroy();
      charts.delete(figure);
    }
  }
  document.querySelectorAll("table.graph:not([hidden])").forEach(drawTable);
}

/** The colours of a graph do not change with the page. */
function redrawGraphs() {
  document.querySelectorAll("table.graph[hidden]").forEach((table) => {
    table.previousElementSibling.remove();
    table.hidden = false;
  });
  drawGraphs();
}

/** Browsers have navigator.clipboard on encrypted pages and on localhost only. */
async function copy(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  document.addEventListener("copy", (event) => {
    event.clipboardData.setData("text/plain", text);
    event.preventDefault();
  }, { once: true });
  document.execCommand("copy");
}

function addCopyButtons() {
  document.querySelectorAll("pre:not(:has(button))").forEach((command) => {
    const button = document.createElement("button");
    button.type = "button";
    button.className = "plain";
    button.textContent = "Copy";
    button.addEventListener("click", async () => {
      await copy(command.querySelector("code").textContent.trim());
      button.textContent = "Copied";
      setTimeout(() => (button.textContent = "Copy"), 2000);
    });
    command.append(button);
  });
}

/** Twice the messages of a tail's step. */
const MAX_TAIL_ROWS = 1000;
const MAX_GAPS = 100;
const tailRows = document.querySelector("table.tail > #rows");

/** A live tail adds rows at the top. A message that was opened has a second row, which must not stay without the first one. */
function dropOldMessages() {
  if (!tailRows) return;
  [...tailRows.children].slice(MAX_TAIL_ROWS).forEach((row) => {
    row.querySelectorAll("code.json").forEach((code) => uncolored.unobserve(code));
    row.remove();
  });
  [...document.getElementById("gaps").children].slice(MAX_GAPS).forEach((gap) => gap.remove());
}

/** A tail pauses while a message is open, because new rows would push it away. Its rows have no details until they are opened. */
async function onTailToggle({ target }) {
  if (!target.matches("td.value > details")) return;
  document.getElementById("run").classList.toggle("reading", isReadingTail());
  const row = target.closest("tr");
  const isLoaded = () => row.nextElementSibling?.matches(".opened");
  if (!target.open || isLoaded()) return;
  const address = row.querySelector("a").href;
  await htmx.ajax("GET", address, { source: row, target: row, swap: "afterend", select: "#rows > .opened" }).catch(() => {});
  // The message's own page says why it is missing.
  if (!isLoaded() && target.open && !row.matches(".htmx-request")) location.assign(address);
}

function isReadingTail() {
  return Boolean(tailRows?.querySelector("td.value > [open]"));
}

/** The next step repeats a dropped one, because the positions are in the part of the page that a step replaces. */
function holdTail(event) {
  if (event.detail.target === tailRows && isReadingTail()) event.preventDefault();
}

/** Takes the rows out of a step's response. htmx would search each of them for its attributes, and restyle it twice. */
function addTailRows({ detail, defaultPrevented }) {
  if (detail.target !== tailRows || !detail.shouldSwap || defaultPrevented) return;
  const page = new DOMParser().parseFromString(detail.serverResponse, "text/html");
  tailRows.prepend(...(page.getElementById("rows")?.children ?? []));
  detail.serverResponse = page.body.innerHTML;
}

/** A name with its colon, a string, a number, or a constant. A line of a list can end within a string. */
const JSON_TOKENS = /("(?:[^"\\]|\\.)*"?)(\s*:)?|(-?\d[\d.eE+-]*)|\b(?:true|false|null)\b/g;
/** Of a text that gets colours. Each token becomes an element. */
const MAX_COLORED = 300_000;

function appendColored(parent, line) {
  let end = 0;
  for (const { 0: token, 1: string, 2: colon, 3: number, index } of line.matchAll(JSON_TOKENS)) {
    const span = document.createElement("span");
    span.className = colon ? "json-name" : string ? "json-string" : number ? "json-number" : "json-constant";
    span.textContent = string ?? token;
    if (/^"\d{4}-\d\d-\d\d[\d:.TZ+-]*"$/.test(string)) span.classList.add("json-time");
    parent.append(line.slice(end, index), span);
    end = index + span.textContent.length;
  }
  parent.append(line.slice(end));
}

/** Colours a <code class="json">, and makes its indented objects and arrays foldable. Its text stays the same. */
function colorJson(code) {
  const lines = code.textContent.split(/(?<=\n)/);
  const parents = [code];
  code.replaceChildren();
  for (const line of lines) {
    if (/^ .*[[{]\n$/.test(line) && parents.length < 50) {
      const fold = parents.at(-1).appendChild(document.createElement("details"));
      fold.open = true;
      const summary = fold.appendChild(document.createElement("summary"));
      appendColored(summary, line.slice(0, -1));
      // The line break is only for copying. It would put the dots of a closed fold on the next line.
      summary.append(Object.assign(document.createElement("span"), { hidden: true, textContent: "\n" }));
      parents.push(fold);
    } else {
      appendColored(parents.at(-1), line);
      if (/^ +[\]}]/.test(line) && parents.length > 1) parents.pop();
    }
  }
}

/** A page has many values, so each waits until it is near the window. Asking each for its visibility would force a layout each time. */
const uncolored = new IntersectionObserver((changes) => {
  for (const { target: code, isIntersecting } of changes) {
    if (!isIntersecting) continue;
    uncolored.unobserve(code);
    if (code.textContent.length <= MAX_COLORED) colorJson(code);
  }
}, { rootMargin: "300px" });

function colorVisibleJson() {
  for (const code of document.querySelectorAll("code.json:not(.watched)")) {
    code.classList.add("watched");
    uncolored.observe(code);
  }
}

const MESSAGE_TOGGLES = "#rows td.value summary";

/** A click anywhere in a message's row opens or closes it, unless it follows a link or selects text. */
function toggleMessage({ target }) {
  const summary = target.closest("#rows > tr")?.querySelector(MESSAGE_TOGGLES);
  if (!summary || target.closest("a, summary") || !getSelection().isCollapsed) return;
  summary.focus({ preventScroll: true });
  summary.click();
}

/** "j" and "k" move between messages, and so do the arrows on a message's row. If it was open, the next one opens instead. */
function moveBetweenMessages(event) {
  const { key, target } = event;
  if (target.matches("input, textarea, select") || target.closest("#jump") || event.ctrlKey || event.metaKey || event.altKey) return;
  const row = target.closest("#rows > tr");
  const current = (row?.matches(".opened") ? row.previousElementSibling : row)?.querySelector(MESSAGE_TOGGLES);
  const step = { j: 1, k: -1, ...(target === current && { ArrowDown: 1, ArrowUp: -1 }) }[key];
  const all = step ? [...document.querySelectorAll(MESSAGE_TOGGLES)] : [];
  const next = key === "Escape" ? current : all[current ? all.indexOf(current) + step : 0];
  if (!next) return;
  event.preventDefault();
  if (current?.parentElement.open) {
    current.parentElement.open = false;
    next.parentElement.open = next !== current;
  }
  next.focus({ preventScroll: true });
  if (next.parentElement.open) next.closest("tr").nextElementSibling.scrollIntoView({ block: "nearest" });
  next.closest("tr").scrollIntoView({ block: "nearest" });
}

/** Stops a search or a live tail after its current step, or resumes it. The broker keeps nothing between steps. */
function stopOrResume({ target: button }) {
  const isStopped = button.parentElement.classList.toggle("stopped");
  button.textContent = isStopped ? "Resume" : "Stop";
  if (!isStopped) htmx.trigger("#step", "resume");
}

document.getElementById("stop")?.addEventListener("click", stopOrResume);
tailRows?.addEventListener("toggle", onTailToggle, true);
document.addEventListener("click", toggleMessage);
document.addEventListener("keydown", moveBetweenMessages);

/** A wide table scrolls by itself. The keyboard can scroll only what it can focus. */
function wrapTables() {
  document.querySelectorAll("main :not(.scroll) > table:not(.graph, .u-legend), main > table:not(.graph)").forEach((table) => {
    const scroll = document.createElement("div");
    scroll.className = "scroll";
    table.before(scroll);
    scroll.append(table);
  });
  for (const scroll of document.querySelectorAll(".scroll")) {
    if (scroll.scrollWidth > scroll.clientWidth) scroll.tabIndex = 0;
  }
}

function onNewContent() {
  dropOldMessages();
  setUpNewTimeFields();
  convertTexts(".utc:not([data-utc])");
  wrapTables();
  drawGraphs();
  addCopyButtons();
  colorVisibleJson();
}

/** Live parts stay as they are while nobody sees them, and while somebody selects text or has opened a form in them. */
function pauseLivePart(event) {
  const isTimer = event.detail.requestConfig.triggeringEvent === undefined;
  const selection = getSelection();
  const isSelecting = !selection.isCollapsed && event.target.contains(selection.anchorNode);
  const isEditing = event.target.querySelector("details.form[open], :is(input, select, textarea):focus");
  if (isTimer && (document.hidden || isSelecting || isEditing) && !event.target.matches(".search, #rows > tr")) event.preventDefault();
  if (event.target.closest(".stopped")) event.preventDefault();
}

/** A refresh replaces the link that has the focus. Without this, the keyboard would begin again at the top of the page. */
function keepFocus(event) {
  const { target } = event.detail;
  if (!event.detail.shouldSwap || !target.id || !target.contains(document.activeElement)) return;
  const stops = () => [...document.getElementById(target.id).querySelectorAll("a, button, summary, [tabindex]")];
  const index = stops().indexOf(document.activeElement);
  const restore = () => {
    if (document.activeElement === document.body) (stops()[index] ?? stops().at(-1))?.focus({ preventScroll: true });
  };
  document.addEventListener("htmx:afterSwap", restore, { once: true });
}

/** Sorting loads the page again. The header that was chosen links to the same address in the reverse order. */
function focusSortedColumn() {
  const unsigned = (address) => address.search.replaceAll("=-", "=");
  [...document.querySelectorAll("th[aria-sort] a")].findLast((link) => unsigned(link) === unsigned(location))?.focus();
}

/** A refresh keeps the scroll positions, and the problems and stack traces open that were open, also if a number in a title changes. */
function keepView(event) {
  if (!event.detail.shouldSwap || !event.detail.target.querySelector(".scroll, .problems, .chart")) return;
  const problems = () => [...document.querySelectorAll(":is(.problems, .failures) details")];
  const tables = () => [...document.querySelectorAll(".scroll")];
  const title = (problem) => problem.dataset.name ?? problem.firstElementChild.textContent;
  const before = problems();
  const lefts = tables().map((table) => table.scrollLeft);
  const top = scrollY;
  const restore = () => {
    problems().forEach((problem, index) => {
      problem.open = (before.find((old) => title(old) === title(problem)) ?? before[index] ?? problem).open;
    });
    tables().forEach((table, index) => (table.scrollLeft = lefts[index] ?? 0));
    // uPlot sets the size of a graph after this event.
    if (charts.size > 0) requestAnimationFrame(() => scrollTo({ top }));
  };
  document.addEventListener("htmx:afterSwap", restore, { once: true });
}

/** A refresh also fails if the topic or group was deleted, the permission was revoked, or the login has ended. */
function showIfStale({ detail: { successful, xhr } }) {
  const notice = document.getElementById("stale");
  notice.textContent = [401, 403, 404].includes(xhr.status)
    ? "This page is no longer available, or your login has ended. Reload it to see why."
    : "This broker does not answer. The page shows what was known before.";
  notice.hidden = successful;
}

/** "/" goes to the search box, the arrows go through its suggestions, and Escape leaves it. */
function onKey(event) {
  const stops = [...document.querySelectorAll("#jump :is(input, a)")];
  const index = stops.indexOf(event.target);
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (event.key === "/" && !event.target.matches("input, textarea, select") && !event.ctrlKey && !event.metaKey) {
    stops[0].focus();
    stops[0].select();
  } else if (index >= 0 && step) {
    stops.at((index + step) % stops.length).focus();
  } else if (index >= 0 && event.key === "Escape") {
    stops[0].value = "";
    document.getElementById("suggestions").replaceChildren();
    document.getElementById("top").focus({ preventScroll: true });
  } else {
    // Typing on a suggestion continues the text.
    if (index > 0 && (event.key.length === 1 || event.key === "Backspace")) stops[0].focus();
    return;
  }
  event.preventDefault();
}

/** Returns to the form with what was entered. A page that was not opened from the console follows the link instead. */
function goBack(event) {
  if (history.length > 1 && document.referrer.startsWith(`${location.origin}/`)) {
    event.preventDefault();
    history.back();
  }
}

/**
 * "Back" to a page that answered a POST would show the browser's error page. So its entry in the history gets another address: that of
 * the change's result, or for a preview that of its form. The actions that take GET have a query, or nothing to enter.
 */
function forgetPost() {
  const address = document.getElementById("result")?.href ?? document.referrer;
  if (document.getElementById("action-step") && !location.search && address.startsWith(`${location.origin}/`)) {
    history.replaceState(null, "", address);
  }
}

/** "Back" can restore a preview from the browser's cache. It would still say that nothing has changed, also after its confirmation. */
function renewPreview({ persisted }) {
  if (persisted && document.querySelector("[name=token]")) location.replace(location.href);
}

/** A choice that equals the system's theme is not stored, so that the page follows the system again. */
function switchTheme() {
  const { style } = document.documentElement;
  const [system, other] = systemIsDark.matches ? ["dark", "light"] : ["light", "dark"];
  style.colorScheme = (style.colorScheme || system) === system ? other : "";
  redrawGraphs();
  try {
    localStorage.setItem("barnabas-theme", style.colorScheme);
  } catch {
    // The browser blocks storage, so the choice ends with this page.
  }
}

setUpZone();
onNewContent();
focusSortedColumn();
forgetPost();
addEventListener("pageshow", renewPreview);
systemIsDark.addEventListener("change", redrawGraphs);
document.getElementById("theme").addEventListener("click", switchTheme);
document.getElementById("back")?.addEventListener("click", goBack);
document.addEventListener("keydown", onKey);
document.addEventListener("htmx:beforeRequest", holdTail);
document.addEventListener("htmx:beforeSwap", holdTail);
document.addEventListener("htmx:beforeSwap", addTailRows);
document.addEventListener("htmx:beforeSwap", keepView);
document.addEventListener("htmx:beforeSwap", keepFocus);
document.addEventListener("htmx:afterSwap", onNewContent);
document.addEventListener("htmx:beforeRequest", pauseLivePart);
document.addEventListener("htmx:afterRequest", showIfStale);
