// Chart series, with their error bars and highlighted ranges. See charts.js.

const DASHES = ["solid", "dashed", "dotted"];
const MAX_SYMBOLS = 40;
const SYMBOL_SIZE = 9;
const BAR_GAP = "15%";

function isHorizontal(chart) {
  return chart.y.scale === "CATEGORIES";
}

function hasCategories(chart) {
  return isHorizontal(chart) || chart.x.scale === "CATEGORIES";
}

/** Returns the axis along which values and their intervals are plotted. */
function valueAxis(chart) {
  return isHorizontal(chart) ? chart.x : chart.y;
}

function valueOf(chart, point) {
  return point[isHorizontal(chart) ? 0 : 1];
}

function pointsOf(chart, series) {
  return series.points.map((point) => [toCoordinate(point[0], chart.x), toCoordinate(point[1], chart.y)]);
}

/** Returns the position of a series among those of the same form. */
function indexInForm(chart, index) {
  return chart.series.slice(0, index).filter((series) => series.form === chart.series[index].form).length;
}

/** Returns the pixel offset of a series' points from their category, so that series do not overlap. */
function dodge(chart, index) {
  const count = chart.series.filter((series) => series.form === "POINTS").length;
  const offset = (indexInForm(chart, index) - (count - 1) / 2) * SYMBOL_SIZE;
  return hasCategories(chart) && chart.series[index].form === "POINTS" ? offset : 0;
}

function colorOf(series, index, theme) {
  return theme.tones[series.tone] || theme.palette[index % theme.palette.length];
}

function seriesOption(chart, series, index, theme) {
  const color = colorOf(series, index, theme);
  const dash = DASHES[Math.floor(index / theme.palette.length) % DASHES.length];
  const option = { name: series.name, data: pointsOf(chart, series), color: color, z: 3 };
  if (series.form === "BARS" || series.form === "STACKED_BARS") {
    option.type = "bar";
    option.barMaxWidth = 34;
    option.barGap = BAR_GAP;
    if (series.form === "STACKED_BARS") {
      option.stack = "all";
      option.itemStyle = { borderColor: theme.page, borderWidth: 1 };
    }
  } else if (series.form === "POINTS") {
    option.type = "scatter";
    option.symbolSize = SYMBOL_SIZE;
    option.symbolOffset = isHorizontal(chart) ? [0, dodge(chart, index)] : [dodge(chart, index), 0];
  } else {
    option.type = "line";
    option.showSymbol = series.form !== "STEP" && series.points.length <= MAX_SYMBOLS;
    option.symbolSize = 5;
    option.lineStyle = { width: 1.8, type: dash };
    option.sampling = "lttb";
    option.step = series.form === "STEP" ? "end" : false;
  }
  return option;
}

/** Draws error bars. They have the name of their series, so that the legend toggles both. */
function intervalOption(chart, series, index, theme) {
  const bars = chart.series.filter((one) => one.form === "BARS").length;
  const horizontal = isHorizontal(chart);
  const data = series.points
    .filter((point) => point.length > 2 && point[1] !== null && (series.form !== "BAND" || isOpen(chart, point)))
    .map((point) => [
      horizontal ? point[1] : toCoordinate(point[0], chart.x),
      toCoordinate(lowestShown(chart, point), valueAxis(chart)),
      toCoordinate(point[3], valueAxis(chart)),
      Number(isOpen(chart, point)),
    ])
    .filter((item) => item.every((value) => value !== null));
  return {
    type: "custom",
    name: series.name,
    color: colorOf(series, index, theme),
    data: data,
    encode: horizontal ? { x: [1, 2], y: 0 } : { x: 0, y: [1, 2] },
    clip: true,
    silent: true,
    z: 4,
    renderItem: function (params, api) {
      const offset = series.form === "BARS"
        ? api.barLayout({ barMaxWidth: 34, barGap: BAR_GAP, count: bars })[indexInForm(chart, index)].offsetCenter
        : dodge(chart, index);
      // the pixel at a value, moved across the bar and towards its upper end
      const at = (value, across, up) => {
        const [x, y] = api.coord(horizontal ? [value, api.value(0)] : [api.value(0), value]);
        return horizontal ? [x + up, y + offset + across] : [x + offset + across, y - up];
      };
      const color = series.form === "BARS" ? theme.ink : api.visual("color");
      return errorBar(at, api.value(1), api.value(2), api.value(3) === 1, color);
    },
  };
}

function errorBar(at, low, high, hasArrow, color) {
  const line = (...points) => ({ type: "polyline", shape: { points }, style: { stroke: color, lineWidth: 1.5, fill: "none" } });
  const cap = (value) => line(at(value, -4, 0), at(value, 4, 0));
  const arrow = line(at(low, -4, 6), at(low, 0, 0), at(low, 4, 6));
  return { type: "group", children: [line(at(low, 0, 0), at(high, 0, 0)), cap(high), hasArrow ? arrow : cap(low)] };
}

/** Draws the confidence band of a line, as one polygon per segment. At an open interval it ends at the arrow. */
function bandOption(chart, series, index, theme) {
  const points = series.points.filter((point) => point.length > 2 && toCoordinate(point[3], chart.y) !== null);
  const low = (point) => lowestShown(chart, point);
  return {
    type: "custom",
    name: series.name,
    color: colorOf(series, index, theme),
    data: points.map((point) => [toCoordinate(point[0], chart.x), point[3], low(point)]),
    encode: { x: 0, y: [1, 2] },
    clip: true,
    silent: true,
    z: 2,
    renderItem: function (params, api) {
      const next = points[params.dataIndex + 1];
      if (next === undefined) {
        return { type: "group", children: [] };
      }
      const at = (point, value) => api.coord([toCoordinate(point[0], chart.x), value]);
      const here = points[params.dataIndex];
      const corners = [at(here, low(here)), at(next, low(next)), at(next, next[3]), at(here, here[3])];
      return { type: "polygon", shape: { points: corners }, style: { fill: api.visual("color"), opacity: 0.18 } };
    },
  };
}

/** Draws highlighted ranges of the x axis, numbered as in the list below the chart. */
function bandsOption(chart, theme) {
  const label = { show: true, position: "insideTop", color: theme.faint, fontSize: 11, distance: 2 };
  return {
    type: "line",
    name: "",
    data: [],
    silent: true,
    markArea: {
      silent: true,
      itemStyle: { color: theme.band },
      label: label,
      data: chart.bands.map((band, index) => [{ name: String(index + 1), xAxis: band.from }, { xAxis: band.until }]),
    },
    markLine: {
      silent: true,
      symbol: "none",
      label: { show: false },
      lineStyle: { color: theme.faint, type: "dotted" },
      data: chart.bands.filter((band) => band.from === band.until).map((band) => ({ xAxis: band.from })),
    },
  };
}
