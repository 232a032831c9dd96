// Saves a chart as a standalone SVG, and its data as CSV. See charts.js.

const FIGURE_WIDTH = 640;
const FIGURE_HEIGHT = 340;
const FIGURE_MARGIN = 10;
const AXIS_TITLE_SIZE = 24;
const LEGEND_ROW_HEIGHT = 28;

function paperTheme() {
  return {
    palette: PALETTES.light,
    sequence: SEQUENCES.light,
    font: "Helvetica, Arial, sans-serif",
    page: "#ffffff",
    raised: "#ffffff",
    ink: "#000000",
    faint: "#222222",
    line: "#c8c8c8",
    tones: { GOOD: "#00694c", WARNING: "#8a5a00", BAD: "#b3261e" },
    band: "rgba(213, 94, 0, 0.13)",
  };
}

/** Returns what the page explains outside the plot, and a standalone figure must explain itself. */
function figureNotes(chart) {
  const notes = chart.series ? [...chart.bands.map((band, index) => index + 1 + ": " + band.label), axisNote(chart)] : ["Colour: " + chart.measure];
  return notes.filter(Boolean).join("\n");
}

/** Replaces the controls by their effect: the legend lists all visible series, and the x axis keeps its zoom. Returns the legend's height. */
function freezeControls(figure, chart, shown) {
  const selected = shown.legend[0].selected;
  const series = chart.series.filter((one) => selected[one.name] !== false);
  const show = chart.series.length > 1 || namesOwnSeries({ ...chart, title: "" });
  Object.assign(figure.legend, { show, selected, type: "plain", data: series.map((one) => one.name), left: "center", top: 4 });
  figure.dataZoom = (shown.dataZoom || []).map(({ start, end }) => ({ type: "inside", start, end }));
  return show ? LEGEND_ROW_HEIGHT * legendRows({ series }, FIGURE_WIDTH) : 0;
}

/** Lays out a figure, whatever the screen's size and colour scheme. `shown` is the option of the chart on the page. */
function figureLayout(chart, shown) {
  const theme = paperTheme();
  const figure = option(chart, FIGURE_WIDTH, theme);
  const style = (text, more) => ({ text, fill: theme.ink, fontFamily: theme.font, fontSize: 13, ...more });
  const notes = style(figureNotes(chart), { fontSize: 11, lineHeight: 15, width: FIGURE_WIDTH - 2 * FIGURE_MARGIN, overflow: "break" });
  const notesHeight = (notes.text ? new echarts.graphic.Text({ style: notes }).getBoundingRect().height : 0) + FIGURE_MARGIN;
  const top = chart.series ? ARROW_LENGTH + freezeControls(figure, chart, shown) : FIGURE_MARGIN;
  const bottom = notesHeight + AXIS_TITLE_SIZE + (figure.visualMap ? LEGEND_ROW_HEIGHT : 0);
  const plot = (parseInt(height(chart, FIGURE_WIDTH)) || FIGURE_HEIGHT) - 2 * AXIS_TITLE_SIZE;
  Object.assign(figure.grid, { top, bottom, left: FIGURE_MARGIN + AXIS_TITLE_SIZE, right: 2 * FIGURE_MARGIN });
  if (figure.visualMap) {
    figure.visualMap.bottom = notesHeight;
  }
  // ECharts puts an axis title at a fixed distance, where long labels would overlap it
  figure.xAxis.name = figure.yAxis.name = "";
  figure.graphic = [
    { type: "text", x: FIGURE_MARGIN, y: top + plot / 2, rotation: Math.PI / 2, style: style(chart.y.title, { align: "center" }) },
    { type: "text", x: FIGURE_WIDTH / 2 + AXIS_TITLE_SIZE, y: top + plot + 8, style: style(chart.x.title, { align: "center" }) },
    { type: "text", x: FIGURE_MARGIN, y: top + plot + bottom - notesHeight + 4, style: notes },
  ];
  figure.backgroundColor = theme.page;
  // the file is written after the first frame
  figure.series.forEach((series) => (series.progressive = 0));
  return { figure, size: { width: FIGURE_WIDTH, height: top + plot + bottom } };
}

function svgText(chart, shown) {
  const { figure, size } = figureLayout(chart, shown);
  const place = document.createElement("div");
  const instance = echarts.init(place, null, { renderer: "svg", ...size });
  try {
    instance.setOption(figure);
    const svg = place.querySelector("svg").cloneNode(true);
    svg.removeAttribute("style");
    svg.setAttribute("viewBox", `0 0 ${size.width} ${size.height}`);
    // SVG 1.1 lacks this colour, and Inkscape draws it black
    for (const paint of ["fill", "stroke"]) {
      svg.querySelectorAll(`[${paint}="transparent"]`).forEach((shape) => shape.setAttribute(paint, "none"));
    }
    svg.prepend(Object.assign(document.createElementNS(svg.namespaceURI, "title"), { textContent: chart.title }));
    // XML cannot represent these characters, even escaped
    return new XMLSerializer().serializeToString(svg).replace(/[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]/g, " ") + "\n";
  } finally {
    instance.dispose();
  }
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
    return [[...axes, chart.measure], ...chart.values.flatMap((row, y) => row.map((value, x) => [on(chart.x, x), on(chart.y, y), value]))];
  }
  const rows = chart.series.flatMap((series) =>
    series.points.map(([x, y, low, high], at) =>
      [series.name, on(chart.x, x), on(chart.y, y), low, high, series.lowerBounds.includes(at), series.unreliable.includes(at)])
  );
  return [["series", ...axes, "low", "high", "lowerBound", "unreliable"], ...rows];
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
