// The part of the charts that needs a browser. See charts.js.

const root = document.documentElement;
const charts = JSON.parse(document.getElementById("charts").textContent);
const dark = window.matchMedia("(prefers-color-scheme: dark)");
const drawn = [];

function colors() {
  const style = getComputedStyle(root);
  const color = (name) => style.getPropertyValue("--" + name).trim();
  return {
    palette: PALETTES[dark.matches ? "dark" : "light"],
    sequence: SEQUENCES[dark.matches ? "dark" : "light"],
    font: getComputedStyle(document.body).fontFamily,
    page: color("page"),
    raised: color("raised"),
    ink: color("ink"),
    faint: color("faint"),
    line: color("line"),
    tones: { GOOD: color("good"), WARNING: color("warning"), BAD: color("bad") },
    band: color("band"),
  };
}

/** Encodes a cell as CsvCells does: an apostrophe precedes a string that a spreadsheet would evaluate. An absent value is empty. */
function csvCell(value) {
  if (typeof value !== "string") {
    return String(value ?? "");
  }
  const line = value.replace(/\r\n|[\n-\r\x85\u2028\u2029]/g, " ");
  const isFormula = /^'* *[-=+@\t]/.test(line) && !/^-(\d+(\.\d*)?|\.\d+)([eE][-+]?\d+)?$/.test(line);
  return '"' + (isFormula ? "'" : "") + line.replaceAll('"', '""') + '"';
}

/** Returns a header, and a row for each point or cell. */
function csvRows(chart) {
  const axes = [chart.x.title || "x", chart.y.title || "y"];
  const on = (axis, value) => (axis.scale === "CATEGORIES" ? axis.categories[value] : value);
  if (!chart.series) {
    const marks = [["lowerBound", chart.lowerBounds], ["unreliable", chart.unreliable]].filter(([, marked]) => marked.length > 0);
    const tests = marks.map(([, marked]) => markTest(marked));
    const cells = chart.values.flatMap((row, y) => row.map((value, x) => [on(chart.x, x), on(chart.y, y), value, ...tests.map((test) => test(x, y))]));
    return [[...axes, chart.measure, ...marks.map(([name]) => name)], ...cells];
  }
  const ifMarkedX = (cells) => (chart.series.some(hasMarksOnX) ? cells : []);
  const ifBoxes = (cells) => (chart.series.some((series) => series.form === "BOXES") ? cells : []);
  const rows = chart.series.flatMap((series) =>
    series.points.map(([x, y, low, high], at) =>
      [series.name, on(chart.x, x), on(chart.y, y), low, high, series.lowerBounds.includes(at), series.unreliable.includes(at),
        ...ifMarkedX([...(series.xIntervals[at] ?? [null, null]), series.xLowerBounds.includes(at)]), ...ifBoxes(series.quartiles[at] ?? [null, null])])
  );
  return [["series", ...axes, "low", "high", "lowerBound", "unreliable", ...ifMarkedX(["xLow", "xHigh", "xLowerBound"]), ...ifBoxes(["q1", "q3"])], ...rows];
}

function csvText(chart) {
  return csvRows(chart).map((row) => row.map(csvCell).join(",") + "\n").join("");
}

function download(chart, extension, type, text) {
  const words = chart.title.toLowerCase().slice(0, 60).match(/[\p{L}\p{N}]+/gu) || ["chart"];
  const href = URL.createObjectURL(new Blob([text], { type }));
  Object.assign(document.createElement("a"), { href, download: words.join("-") + "." + extension }).click();
  // some browsers read the blob only after the user has confirmed the download
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}

function addSaveButtons(place, chart, instance) {
  const button = (format, type, text) =>
    Object.assign(document.createElement("button"), {
      textContent: "Save " + format,
      ariaLabel: `Save ${format}: ${chart.title}`,
      onclick: () => download(chart, format.toLowerCase(), type, text()),
    });
  const buttons = Object.assign(document.createElement("div"), { className: "save" });
  buttons.append(button("SVG", "image/svg+xml", () => svgText(chart, instance.getOption())), button("CSV", "text/csv", () => csvText(chart)));
  place.parentElement.querySelector("details").before(buttons);
}

/** Keeps the labels of a numeric x axis apart. ECharts hides only those that overlap, and counts padding only with a background. */
function withSpacedLabels(drawing, width) {
  if (width < NARROW_SCREEN && drawing.xAxis.type !== "category") {
    Object.assign(drawing.xAxis.axisLabel, { padding: [0, CHAR_WIDTH / 2], backgroundColor: "transparent" });
    if (drawing.xAxis.type === "value") {
      drawing.xAxis.splitNumber = 3;
    }
  }
  return drawing;
}

function draw(place) {
  const chart = charts[Number(place.dataset.chart)];
  place.style.height = height(chart, place.clientWidth);
  const instance = echarts.init(place, null, { renderer: "svg" });
  const show = () => instance.setOption(withSpacedLabels(option(chart, place.clientWidth, colors()), place.clientWidth), true);
  show();
  const note = boundNotes(chart).concat(chart.series ? axisNotes(chart) : []).join(" ");
  if (note) {
    place.after(Object.assign(document.createElement("p"), { className: "axis-note", textContent: note }));
  }
  addSaveButtons(place, chart, instance);
  drawn.push({ place: place, instance: instance, show: show });
}

function fail(place, error) {
  place.textContent = "This chart could not be drawn (" + error.message + "); the table below has its data.";
  place.style.height = "auto";
  place.parentElement.querySelector("details").open = true;
}

root.classList.add("drawn");
assignStyles(charts.filter((chart) => chart.series));
document.querySelectorAll(".panels").forEach((panels) => {
  const all = Array.from(panels.querySelectorAll(".plot"), (place) => charts[Number(place.dataset.chart)]);
  const metricOf = (chart) => (chart.kind === "HEAT_MAP" ? chart.measure : chart.y.title);
  const groups = Array.from(new Set(all.map(metricOf)), (metric) => all.filter((chart) => metricOf(chart) === metric));
  groups.filter((group) => group.length > 1).forEach(shareScale);
  const plots = all.filter((chart) => chart.series);
  plots.forEach((chart) => (chart.peers = plots.filter((other) => other.x.title === chart.x.title)));
});
document.querySelectorAll(".plot").forEach((place) => {
  try {
    draw(place);
  } catch (error) {
    fail(place, error);
    console.error(error);
  }
});
root.dataset.chartsDrawn = String(drawn.length);

dark.addEventListener("change", () => drawn.forEach((one) => one.show()));
new ResizeObserver(() =>
  drawn.forEach((one) => {
    if (one.place.clientWidth !== one.instance.getWidth()) {
      one.place.style.height = height(charts[Number(one.place.dataset.chart)], one.place.clientWidth);
      one.instance.resize();
      one.show();
    }
  })
).observe(document.body);
