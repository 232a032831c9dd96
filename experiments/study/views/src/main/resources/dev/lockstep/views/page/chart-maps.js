// Heat maps, and the shared scale of small multiples. See charts.js.

// Sequential, colour-blind-safe palettes of increasing lightness. The dark one keeps low values visible.
const SEQUENCES = {
  light: ["#12305f", "#45557a", "#7c7b78", "#b8a86b", "#f0d54f"],
  dark: ["#2f62a8", "#5d7ba6", "#8c909c", "#c4b375", "#f8e26a"],
};
const WIDE = 20;
const MIN_RELATIVE_SPAN = 0.05;
const NARROW_SCREEN = 560;
const DENSE_COLUMNS = 32;

/** Formats a value with enough digits to distinguish the values in a range: three, or more if the range is narrow. */
function short(value, range) {
  const size = Math.max(Math.abs(range.low), Math.abs(range.high));
  const digits = range.high > range.low ? Math.ceil(Math.log10(size / (range.high - range.low))) + 2 : 3;
  return number(value, Math.min(8, Math.max(3, digits)));
}

function hasLogColors(range) {
  return range.low > 0 && range.high > WIDE * range.low;
}

function toColor(value, range) {
  return hasLogColors(range) ? Math.log10(value) : value;
}

/** Returns the label of a place on the colour scale, from 0 to 1. */
function colorTick(place, range) {
  return short(hasLogColors(range) ? range.low * Math.pow(range.high / range.low, place) : range.low + place * (range.high - range.low), range);
}

function scaleRemark(range) {
  return hasLogColors(range) ? ", log scale" : "";
}

function colorsOption(range, dimension, theme) {
  return {
    min: toColor(range.low, range),
    max: toColor(range.high, range),
    dimension: dimension,
    inRange: { color: theme.sequence },
    orient: "horizontal",
    left: "center",
    bottom: 0,
    itemWidth: 12,
    itemHeight: 120,
    text: [short(range.high, range) + scaleRemark(range), short(range.low, range)],
    textStyle: { color: theme.faint },
  };
}

function rangeOf(values) {
  const numbers = values.filter((value) => value !== null);
  return { low: numbers.reduce((a, b) => Math.min(a, b), Infinity), high: numbers.reduce((a, b) => Math.max(a, b), -Infinity) };
}

/** Returns the range of the colour scale. It is widened so that noise and negligible differences get similar colours. */
function colorRange(chart) {
  const range = chart.range || rangeOf(chart.values.flat());
  if (range.low > range.high) {
    return { low: 0, high: 1 };
  }
  const span = Math.max(chart.minColorSpan, MIN_RELATIVE_SPAN * Math.max(-range.low, range.high));
  if (range.high - range.low >= span) {
    return range;
  }
  // values that may be fractions stay between 0 and 1
  const floor = range.low >= 0 ? 0 : -Infinity;
  const ceiling = range.high <= 1 ? 1 : Infinity;
  const low = Math.max(floor, Math.min((range.low + range.high - span) / 2, ceiling - span));
  return { low: low, high: Math.min(ceiling, low + span) };
}

/** Returns whether a heat map has too many columns to label and outline each cell, as one over time has. */
function isDense(chart) {
  return chart.x.categories.length > DENSE_COLUMNS;
}

/** Returns a function of a column and a row that tells whether their cell is one of the marked ones. */
function markTest(marked) {
  const cells = new Set(marked.map(String));
  return (x, y) => cells.has(String([x, y]));
}

function heatMapOption(chart, theme, width) {
  const isBound = markTest(chart.lowerBounds);
  const isUnreliable = markTest(chart.unreliable);
  const marked = ([x, y], text) => (isBound(x, y) ? ">" : "") + text + (isUnreliable(x, y) ? "*" : "");
  const range = colorRange(chart);
  // above the centre, so that the labels of nearly equal cells have one colour
  const light = 0.4 * toColor(range.low, range) + 0.6 * toColor(range.high, range);
  const data = chart.values.flatMap((row, y) =>
    row.flatMap((value, x) => {
      const color = value === null ? null : toColor(value, range);
      const label = { color: color > light ? "#12181f" : "#ffffff", show: isBound(x, y) || isUnreliable(x, y) || undefined };
      return value === null ? [] : [{ value: [x, y, value, color], label: label }];
    })
  );
  const text = (cell) => marked(cell, short(cell[2], range));
  const room = (0.8 * width) / chart.x.categories.length;
  const longest = rangeOf(data.map((item) => text(item.value).length)).high;
  const hasValues = !isDense(chart) && room > 7 * longest;
  const cellAxis = (axis) => {
    const option = axisOption(chart, axis, theme, width);
    if (isDense(chart)) {
      const labels = axis === chart.y ? 16 : width < NARROW_SCREEN ? 5 : 10;
      const step = axis.categories.length / labels;
      Object.assign(option.axisLabel, { interval: (step <= 2 ? Math.ceil(step) : 5 * Math.ceil(step / 5)) - 1, rotate: 0 });
    }
    return Object.assign(option, { splitLine: { show: false }, axisTick: { show: false } });
  };
  return {
    animation: false,
    textStyle: { color: theme.ink, fontFamily: theme.font },
    aria: { enabled: true, label: { description: chart.title + ". The table below has the data." } },
    grid: { left: 4, right: 8, top: 26, bottom: 66, containLabel: true },
    xAxis: cellAxis(chart.x),
    yAxis: Object.assign(cellAxis(chart.y), { name: chart.y.name, nameLocation: "start" }),
    visualMap: colorsOption(range, 3, theme),
    tooltip: {
      confine: true,
      backgroundColor: theme.raised,
      borderColor: theme.line,
      textStyle: { color: theme.ink, fontSize: 13 },
      formatter: (hit) => {
        const [x, y, value] = hit.value;
        const place = (axis, at) => axis.name + " " + axis.categories[at];
        return echarts.format.encodeHTML(place(chart.x, x) + ", " + place(chart.y, y) + ": " + (isBound(x, y) ? "above " : "") + number(value) + (isUnreliable(x, y) ? "*" : ""));
      },
    },
    series: [
      {
        type: "heatmap",
        // draw all cells at once, so that a printed page has them too
        progressive: 0,
        data: data,
        label: { show: hasValues, fontSize: 12, formatter: (hit) => (hasValues ? text(hit.value) : marked(hit.value, "")) },
        itemStyle: { borderColor: theme.page, borderWidth: isDense(chart) ? 0 : 1 },
      },
    ],
  };
}

/** Returns the range of a chart's values, including their intervals. */
function extent(chart) {
  if (chart.kind === "HEAT_MAP") {
    return rangeOf(chart.values.flat());
  }
  return chart.y.scale === "LOGARITHMIC"
    ? rangeOf(numbersOn(chart, chart.y))
    : rangeOf(chart.series.flatMap((series) => series.points.flatMap((point) => point.slice(1))));
}

/** Gives all charts of a group the same scale, extended to round numbers. */
function shareScale(group) {
  const extents = group.map(extent);
  const low = rangeOf(extents.map((one) => one.low)).low;
  const high = rangeOf(extents.map((one) => one.high)).high;
  group.forEach((chart) => {
    if (chart.kind === "HEAT_MAP") {
      chart.range = { low: low, high: high };
    } else if (chart.y.scale === "LINEAR" && high > low) {
      const step = Math.pow(10, Math.floor(Math.log10(high - low)));
      chart.y.ends = [low >= 0 && low < high / 2 ? 0 : Math.floor(low / step) * step, Math.ceil(high / step) * step];
    } else if (chart.y.scale === "LOGARITHMIC" && low > 0) {
      chart.y.ends = [low, high];
    }
  });
}
