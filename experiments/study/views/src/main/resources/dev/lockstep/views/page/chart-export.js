// Lays out a chart as a standalone SVG. See charts.js.

// the FigureStyle of a chart that is saved from a page
const PAGE_STYLE = { title: "", width: 640, height: 0, legend: "TOP" };
const MIN_PLOT = 50;
const SIDE_LEGEND_SHARE = 0.4;
const HEADING_SIZE = 14;
const FIGURE_HEIGHT = 340;
const FIGURE_MARGIN = 10;
const AXIS_TITLE_SIZE = 24;
const COLOR_SCALE_HEIGHT = 20;
const COLOR_SCALE_SHARE = 0.6;
const LEGEND_ICON_WIDTH = 31;
const LEGEND_GAP = 14;
const TITLE_SIZE = 13;
const LABEL_SIZE = 12;
const NOTE_SIZE = 11;
const LINE_HEIGHT = 15;
const MAX_LABEL_LENGTH = 150;
const PAPER_FONT = "Helvetica, Arial, Liberation Sans, sans-serif";
// A viewer without these fonts usually takes DejaVu Sans, which is this much wider. No text may be cut there either.
const FONT_SLACK = 0.16;

function paperTheme() {
  return {
    palette: PALETTES.light,
    sequence: SEQUENCES.light,
    font: PAPER_FONT,
    page: "#ffffff",
    raised: "#ffffff",
    ink: "#000000",
    faint: "#222222",
    line: "#c8c8c8",
    tones: { GOOD: "#00694c", WARNING: "#8a5a00", BAD: "#b3261e" },
    band: "rgba(213, 94, 0, 0.13)",
  };
}

function textWidth(text, size) {
  return (1 + FONT_SLACK) * echarts.format.getTextRect(text, size + "px " + PAPER_FONT).width;
}

/** Breaks a text into lines of at most this width: after spaces, and within a word that is wider by itself. */
function wrap(text, size, width) {
  const fits = (line) => textWidth(line.trimEnd(), size) <= width;
  return text.split("\n").filter(Boolean).flatMap((paragraph) => {
    const lines = [""];
    const words = fits(paragraph) ? [paragraph] : paragraph.match(/[^ ]+ *| +/g);
    words.flatMap((word) => (fits(word) ? [word] : Array.from(word))).forEach((piece) => {
      const last = lines.pop();
      (last === "" || fits(last + piece) ? [last + piece] : [last, piece]).forEach((line) => lines.push(line));
    });
    return lines.map((line) => line.trimEnd());
  });
}

/** Returns what the page explains outside the plot. A standalone figure has it in its description. */
function figureNotes(chart) {
  if (!chart.series) {
    return [];
  }
  const labelled = chart.bands.filter((band) => band.label);
  const shaded = labelled.map((band) => "Shaded from " + number(band.from) + " to " + withUnit(band.until, chart.x) + ": " + band.label);
  return shaded.concat(labelled.length < chart.bands.length ? ["The periods with faults are shaded."] : []);
}

/**
 * Lays out a legend of all visible series. Returns its size, and a function that adds it to the figure at a position.
 * Each entry is a legend of its own, because ECharts neither wraps a long name nor tells how high its rows are.
 */
function frozenLegend(figure, chart, selected, width, place) {
  const show = place !== "NONE" && (chart.series.length > 1 || namesOwnSeries({ ...chart, title: chart.x.title }));
  const room = place === "RIGHT" ? SIDE_LEGEND_SHARE * width : width - 2 * FIGURE_MARGIN;
  const rows = [];
  const widthOf = (row) => row.reduce((sum, entry) => sum + entry.width, -LEGEND_GAP);
  chart.series.filter((one) => show && selected[one.name] !== false).forEach((series) => {
    const lines = wrap(series.name, LABEL_SIZE, room - LEGEND_ICON_WIDTH - LEGEND_GAP);
    // ECharts stretches the symbol of points to this width
    const itemWidth = ["POINTS", "BOXES"].includes(series.form) ? figure.legend.itemHeight : LEGEND_ICON_WIDTH;
    const entry = { series, lines, itemWidth, width: itemWidth + 5 + textWidth(lines.join("\n"), LABEL_SIZE) + LEGEND_GAP };
    if (rows.length === 0 || place === "RIGHT" || widthOf(rows[rows.length - 1]) + entry.width > room) {
      rows.push([]);
    }
    rows[rows.length - 1].push(entry);
  });
  const common = { ...figure.legend, show: true, type: "plain", selected, padding: 0 };
  const heightOf = (row) => LINE_HEIGHT * rangeOf(row.map((entry) => entry.lines.length)).high + 3;
  figure.legend = [{ show: false, selected }];
  const addAt = (start, top) =>
    rows.forEach((row) => {
      row.forEach((entry, index) => {
        const data = [legendEntry(entry.series, isPlainOnPaper(chart, entry.series))];
        const left = start + widthOf(row.slice(0, index)) + LEGEND_GAP;
        const textStyle = { ...common.textStyle, lineHeight: LINE_HEIGHT };
        figure.legend.push({ ...common, data, left, top, textStyle, itemWidth: entry.itemWidth, formatter: () => entry.lines.join("\n") });
      });
      top += heightOf(row);
    });
  return { width: rangeOf([0, ...rows.map(widthOf)]).high, height: rows.reduce((sum, row) => sum + heightOf(row), 0), addAt };
}

/**
 * Wraps the names of categories, and turns those on x upright if their words do not fit.
 * Returns the height that the plot needs, and the slack for the names to its left and below it.
 */
function fitCategories(figure, chart, width, plot) {
  const widest = (texts) => Math.ceil(rangeOf([0, ...texts.map((text) => textWidth(text, LABEL_SIZE))]).high);
  const setLabels = (axis, length, more) => {
    const labels = axis.data.map((name) => wrap(name, LABEL_SIZE, length));
    Object.assign(axis.axisLabel, { width: null, overflow: null, lineHeight: LINE_HEIGHT, formatter: (name, index) => labels[index].join("\n") }, more);
    return LINE_HEIGHT * rangeOf([1, ...labels.map((lines) => lines.length)]).high;
  };
  if (isHorizontal(chart)) {
    const needed = chart.y.categories.length * (setLabels(figure.yAxis, 0.4 * width, {}) + 4) + AXIS_TITLE_SIZE;
    return { plot: Math.max(plot, needed), left: FONT_SLACK * Math.min(0.4 * width, widest(chart.y.categories)), below: 0 };
  }
  if (chart.x.scale !== "CATEGORIES") {
    return { plot, left: 0, below: 0 };
  }
  const room = categoryRoom(chart, width) - 4;
  if (widest(chart.x.categories.flatMap((name) => name.split(" "))) <= room) {
    return { plot: plot + setLabels(figure.xAxis, room, { rotate: 0 }) - LINE_HEIGHT, left: 0, below: 0 };
  }
  // a name that needs more lines than there is room for stays in one
  const fits = setLabels(figure.xAxis, MAX_LABEL_LENGTH, { rotate: 90 }) <= room;
  const length = fits ? MAX_LABEL_LENGTH : Infinity;
  setLabels(figure.xAxis, length, {});
  // a figure of a given size does not grow, so it names only some categories
  figure.xAxis.axisLabel.interval = Math.max(0, Math.ceil(LINE_HEIGHT / categoryRoom(chart, width) - 0.01) - 1);
  const longest = Math.min(length, widest(chart.x.categories));
  return { plot: plot + longest, left: 0, below: Math.ceil(FONT_SLACK * longest) };
}

function categoryRoom(chart, width) {
  return (width - Y_AXIS_WIDTH - AXIS_TITLE_SIZE) / chart.x.categories.length;
}

/** Returns the width of a figure, which grows until each category on x has room for a line of text. */
function figureWidth(chart, least) {
  const lacking = chart.series && chart.x.scale === "CATEGORIES" ? LINE_HEIGHT - categoryRoom(chart, least) : 0;
  return lacking > 0 ? Math.ceil(least + lacking * chart.x.categories.length) : least;
}

/**
 * Lays out a figure, whatever the screen's size and colour scheme. `shown` is the option of the chart on the page, whose controls keep
 * their effect. The plot has the height that suits its data, unless `fixedPlot` gives one.
 */
function figureLayout(chart, shown, style, fixedPlot) {
  const theme = paperTheme();
  const width = style.height > 0 ? style.width : figureWidth(chart, style.width);
  const figure = option(chart.series ? { ...chart, bands: chart.bands.map((band) => ({ ...band, label: "" })) } : chart, width, theme);
  // a browser would take the height of a label from whichever font it has for Chinese
  figure.xAxis.axisLabel.lineHeight = figure.yAxis.axisLabel.lineHeight = LABEL_SIZE + 1;
  // ECharts puts an axis title at a fixed distance, where long labels would overlap it
  figure.xAxis.name = figure.yAxis.name = "";
  figure.dataZoom = (shown.dataZoom || []).map(({ start, end }) => ({ type: "inside", start, end }));
  figure.graphic = [];
  const addText = (text, fontSize, length, place, more) => {
    const lines = wrap(text, fontSize, length);
    const font = { text: lines.join("\n"), fill: theme.ink, fontFamily: theme.font, fontSize, lineHeight: LINE_HEIGHT, ...more };
    if (lines.length > 0) {
      figure.graphic.push({ type: "text", ...place, style: font });
    }
    return LINE_HEIGHT * lines.length;
  };
  const room = width - 2 * FIGURE_MARGIN;
  const addCentered = (text, fontSize, y) => addText(text, fontSize, room, { x: width / 2, y }, { align: "center" });
  const alike = chart.series ? styleForGrey(figure, chart, theme) : "";
  const legend = chart.series ? frozenLegend(figure, chart, shown.legend[0].selected, width, style.legend) : { width: 0, height: 0 };
  const hasLegend = (place) => style.legend === place && legend.height > 0;
  const addLegend = (place, x, y) => (hasLegend(place) ? (legend.addAt(x, y), legend.height) : 0);
  let top = style.title ? FIGURE_MARGIN + addCentered(style.title, HEADING_SIZE, FIGURE_MARGIN) : 0;
  top += hasLegend("TOP") ? FIGURE_MARGIN + addLegend("TOP", (width - legend.width) / 2, top + FIGURE_MARGIN) : 0;
  top += chart.series ? ARROW_LENGTH + 2 : FIGURE_MARGIN;
  const side = addLegend("RIGHT", width - FIGURE_MARGIN - legend.width, top);
  const right = 2 * FIGURE_MARGIN + (side > 0 ? legend.width : 0);
  const usual = (parseInt(height(chart, width)) || Math.min(FIGURE_HEIGHT, Math.round(0.64 * width))) - 2 * AXIS_TITLE_SIZE;
  const fit = chart.series ? fitCategories(figure, chart, width - right + 2 * FIGURE_MARGIN, usual) : { plot: usual, left: 0, below: 0 };
  const plot = fixedPlot ?? Math.max(fit.plot, side);
  const upright = { x: FIGURE_MARGIN, y: top + plot / 2, rotation: Math.PI / 2 };
  const left = 2 * FIGURE_MARGIN + fit.left + addText(chart.y.title, TITLE_SIZE, plot, upright, { align: "center" });
  let y = top + plot + fit.below + 8;
  y += addText(chart.x.title, TITLE_SIZE, width - left - right, { x: (width + left - right) / 2 + FIGURE_MARGIN, y }, { align: "center" }) + 5;
  y += addLegend("BOTTOM", (width - legend.width) / 2, y);
  if (figure.visualMap) {
    const range = colorRange(chart);
    const length = COLOR_SCALE_SHARE * width;
    const fine = [0, 0.25, 0.5, 0.75, 1];
    const places = fine.every((place) => textWidth(colorTick(place, range), LABEL_SIZE) < length / 4) ? fine : [0, 0.5, 1];
    Object.assign(figure.visualMap, { top: y + 4, bottom: null, padding: 0, text: null, itemHeight: length });
    y += COLOR_SCALE_HEIGHT;
    places.forEach((place) => {
      const x = width / 2 + (place - 0.5) * length;
      figure.graphic.push({ type: "line", shape: { x1: x, y1: y - 4, x2: x, y2: y }, style: { stroke: theme.ink } });
      addText(colorTick(place, range), LABEL_SIZE, room, { x, y }, { align: "center" });
    });
    y += LINE_HEIGHT + 3;
    y += addCentered(chart.measure + scaleRemark(range), LABEL_SIZE, y);
  }
  const addLines = (lines, fill) => addText(lines.join("\n"), NOTE_SIZE, room, { x: FIGURE_MARGIN, y }, { fill });
  const text = chart.text || { problems: [], bounds: [], notes: [] };
  y += addLines(text.problems, theme.tones.BAD);
  y += addLines(boundNotes(chart).concat(text.bounds), theme.ink) + 5;
  Object.assign(figure.grid, { top, bottom: y - top - plot, left, right });
  Object.assign(figure, { backgroundColor: theme.page, aria: { enabled: false } });
  // the file is written after the first frame
  figure.series.forEach((series) => (series.progressive = 0));
  const notes = (chart.series ? axisNotes(chart) : []).concat(text.notes, alike, figureNotes(chart)).filter(Boolean);
  const fits = Math.min(plot - Math.max(0, fit.plot - usual), width - left - right) >= MIN_PLOT && top + side <= y;
  return { figure, size: { width, height: y }, plot, notes, fits };
}

/** Returns the SVG of a chart that is saved from a page. */
function svgText(chart, shown) {
  return rendered(chart, figureLayout(chart, shown, PAGE_STYLE));
}

function rendered(chart, { figure, size, notes }) {
  const escape = echarts.format.encodeHTML;
  const instance = echarts.init(null, null, { renderer: "svg", ssr: true, ...size });
  try {
    instance.setOption(figure);
    return instance
      .renderToSVGString({ cssAnimation: false, cssEmphasis: false })
      .replace(/<style[^]*<\/style>| (class|ecmeta_\w+)="[^"]*"/g, "")
      .replace(">", () => "><title>" + escape(chart.title) + "</title>" + (notes.length > 0 ? "<desc>" + escape(notes.join("\n")) + "</desc>" : ""))
      // the invisible box behind a text only catches the mouse
      .replace(/<path d="[^"]*" transform="[^"]*" fill="transparent"><\/path>\n/g, "")
      // SVG 1.1 lacks this colour, and Inkscape draws it black
      .replace(/ (fill|stroke)="transparent"/g, ' $1="none"')
      // a PDF draws a line of width 0 as a hairline
      .replace(/ stroke="[^"]*" stroke-width="0"/g, "")
      // XML cannot represent these characters, even escaped
      .replace(/[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]/g, " ") + "\n";
  } finally {
    instance.dispose();
  }
}

/** The entry point of ChartScripts. Returns the SVG and its notes, or nothing if the given size is too small. */
function savedFigure(json) {
  const { chart, text, style } = JSON.parse(json);
  const shown = { legend: [{ selected: {} }] };
  assignStyles([chart].filter((one) => one.series));
  chart.text = text;
  let layout = figureLayout(chart, shown, style);
  // the title of a lower plot may need another line, which narrows the title below it
  for (let pass = 0; style.height > 0 && layout.size.height !== style.height && pass < 3; pass++) {
    layout = figureLayout(chart, shown, style, Math.max(1, layout.plot + style.height - layout.size.height));
  }
  const fits = style.height === 0 || (layout.fits && layout.size.height === style.height);
  return fits ? [rendered(chart, layout)].concat(layout.notes) : [];
}
