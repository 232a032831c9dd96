// Number formats and axes. Concatenated with the other chart scripts; see charts.js.

const MAX_FINE_DECADES = 3.5;
const MAX_INTERVAL_RATIO = 100;
const MAX_DIGITS = 15;
// enough for the milliseconds of a day, and too few to show a rounding error
const TICK_DIGITS = 11;
// keeps a rounding error from hiding a tick at the end of a range
const END_MARGIN = 1e-6;
const CHAR_WIDTH = 7;
const Y_AXIS_WIDTH = 80;

/** Formats a number. By default it has six digits, or as many as its integer part. */
function number(value, digits = Math.min(MAX_DIGITS, Math.max(6, String(Math.round(Math.abs(value))).length))) {
  return String(Number(value.toPrecision(digits))).replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ","));
}

function withUnit(value, axis) {
  return number(value) + (axis.unit ? " " + axis.unit : "");
}

/** Maps a value to its axis coordinate. Percentile p maps to 100 / (100 - p): 90 % to 10, 99 % to 100. */
function toCoordinate(value, axis) {
  if (value === null) {
    return null;
  }
  if (axis.scale === "PERCENTILE") {
    return 100 / (100 - value);
  }
  return axis.scale === "LOGARITHMIC" && value <= 0 ? null : value;
}

function fromCoordinate(place, axis) {
  return axis.scale === "PERCENTILE" ? 100 - 100 / place : place;
}

/** Returns whether a point's interval reaches 0 on a logarithmic axis, or comes so close that it would flatten the chart. */
function isOpen(chart, point) {
  if (point.length <= 2 || valueAxis(chart).scale !== "LOGARITHMIC") {
    return false;
  }
  // the end of a whisker is a value
  return point[2] <= Math.max(0, chart.series[0].form === "BOXES" ? 0 : valueOf(chart, point) / MAX_INTERVAL_RATIO);
}

/** Returns the lowest value of an interval that the axis must include. An open interval only needs room for its arrow. */
function lowestShown(chart, point) {
  return isOpen(chart, point) ? (valueOf(chart, point) > 0 ? valueOf(chart, point) : point[3]) / 2 : point[2];
}

/** Returns the interval along x of a point as `[low, high, isOpen]`, by the rules of isOpen and lowestShown; null if it has none. */
function xInterval(chart, series, index) {
  const ends = series.xIntervals[index];
  if (!ends) {
    return null;
  }
  const x = series.points[index][0];
  const open = chart.x.scale === "LOGARITHMIC" && ends[0] <= Math.max(0, x / MAX_INTERVAL_RATIO);
  return [open ? x / 2 : ends[0], ends[1], open];
}

function xIntervals(chart) {
  return chart.series.flatMap((series) => Object.keys(series.xIntervals).map((index) => xInterval(chart, series, index)));
}

function isInRange(value, axis) {
  return !(value < axis.range.min || value > axis.range.max);
}

function fixedEnds(axis) {
  return Object.values(axis.range);
}

/** Returns whether a point has a value that a logarithmic axis cannot show. */
function isOmitted(chart, point) {
  return point[1] !== null && (toCoordinate(point[0], chart.x) === null || toCoordinate(point[1], chart.y) === null);
}

/** Explains the marks of a heat map, or the mark of a lower bound if another chart has one. */
function boundNotes(chart) {
  if (!chart.series) {
    return [chart.lowerBounds.length > 0 && "> marks a lower bound.", chart.unreliable.length > 0 && "* marks a mean with an unreliable interval."].filter(Boolean);
  }
  return chart.series.some((series) => series.lowerBounds.length + series.xLowerBounds.length > 0) ? ["An arrow from a value marks a lower bound."] : [];
}

/** Explains the other marks of a chart, and what a logarithmic axis cannot show. */
function axisNotes(chart) {
  const points = chart.series.flatMap((series) => series.points);
  const omitted = points.filter((point) => isOmitted(chart, point)).length;
  return [
    chart.series.some((series) => series.unreliable.length > 0) && "* marks an unreliable interval.",
    points.some((point) => isOpen(chart, point) && point[3] > 0) && "A downward arrow marks an interval that continues towards zero.",
    xIntervals(chart).some((ends) => ends[2] && ends[0] > 0) && "A leftward arrow marks an interval that continues towards zero.",
    omitted > 0 && "The logarithmic axis omits " + number(omitted) + (omitted === 1 ? " point" : " points") + " at or below zero.",
  ].filter(Boolean);
}

/** Returns the positive values plotted along an axis, including the ends of intervals. */
function numbersOn(chart, axis) {
  const own = axis === chart.x ? 0 : 1;
  const isAlong = hasCategories(chart) || own === 1;
  const numbers = chart.series.flatMap((series) =>
    series.points.flatMap((point) => [point[own]].concat(isAlong && point.length > 2 ? [lowestShown(chart, point), point[3]] : []))
  );
  return numbers.concat(own === 0 ? xIntervals(chart).flatMap((ends) => ends.slice(0, 2)) : []).filter((value) => value !== null && value > 0);
}

/** Returns the values 1, 2, 5, 10 and so on that enclose those of a logarithmic axis; for a wide range, only the powers of ten. */
function roundTicks(chart, axis) {
  const numbers = axis.scale === "LOGARITHMIC" ? (axis.ends || numbersOn(chart, axis)).filter((value) => isInRange(value, axis)).concat(fixedEnds(axis)) : [];
  const { low, high } = rangeOf(numbers);
  const steps = Math.log10(high / low) > MAX_FINE_DECADES ? [1] : [1, 2, 5];
  const ticks = [];
  for (let power = Math.floor(Math.log10(low)) - 1; power <= Math.log10(high) + 2; power++) {
    steps.forEach((step) => ticks.push(Number(step + "e" + power)));
  }
  const first = ticks.findIndex((tick) => tick > low) - 1;
  const last = ticks.findIndex((tick, index) => index > first && tick >= high);
  const shown = ticks.slice(first, last + 1).filter((tick) => isInRange(tick, axis));
  // a narrow range may have no round value
  return shown.length < 2 && numbers.length > 0 ? Array.from(new Set(shown.concat(fixedEnds(axis)))).sort((a, b) => a - b) : shown;
}

/** Returns the explicit ticks of a numeric x axis; empty if ECharts chooses them. */
function ticksOf(chart) {
  const values = chart.x.scale === "CATEGORIES" ? [] : chart.x.categories.map(Number);
  const places = values.filter((value) => isInRange(value, chart.x)).map((value) => toCoordinate(value, chart.x)).filter((place) => place !== null);
  return places.length > 0 ? places : roundTicks(chart, chart.x);
}

/** Returns the range of an x axis with explicit ticks: the outermost ticks and points plus a margin. */
function tickRange(chart) {
  const [to, from] = chart.x.scale === "LINEAR" ? [Number, Number] : [Math.log, Math.exp];
  const drawn = chart.series.flatMap((series) => series.points.map((point) => toCoordinate(point[0], chart.x)));
  const places = ticksOf(chart).concat(drawn.filter((place) => place !== null && isInRange(place, chart.x)), fixedEnds(chart.x)).map(to);
  const { low, high } = rangeOf(places);
  const margin = (end) => (end in chart.x.range ? END_MARGIN : 0.04) * (high - low) || 1;
  const [min, max] = [low - margin("min"), high + margin("max")];
  return { min: from(min), max: from(max), fraction: (place) => (to(place) - min) / (max - min) };
}

/** Draws ticks as labelled grid lines, because ECharts 5.5.0 has no custom tick positions. Hides overlapping labels. */
function ticksOption(chart, theme, width) {
  const fraction = tickRange(chart).fraction;
  const ticks = ticksOf(chart).map((place) => ({ place: place, text: number(fromCoordinate(place, chart.x)) }));
  const edge = (tick, side) => fraction(tick.place) * (width - Y_AXIS_WIDTH) + (side * (tick.text.length + 1) * CHAR_WIDTH) / 2;
  const last = ticks[ticks.length - 1];
  let free = -Infinity;
  const data = ticks.map((tick, index) => {
    const fits = tick === last || index === 0 || (edge(tick, -1) >= free && edge(tick, 1) <= edge(last, -1));
    free = fits ? edge(tick, 1) : free;
    return { xAxis: tick.place, label: { show: fits, formatter: tick.text, position: isHorizontal(chart) ? "end" : "start" } };
  });
  roundTicks(chart, chart.y).forEach((tick) => data.push({ yAxis: tick, label: { formatter: number(tick) } }));
  const label = { position: "start", distance: 8, color: theme.faint, textBorderWidth: 0 };
  const lineStyle = { color: theme.line, type: "solid", opacity: 1, width: 0.6 };
  return { type: "line", name: "", data: [], markLine: { silent: true, symbol: "none", precision: -1, label, lineStyle, data } };
}

function axisOption(chart, axis, theme, width) {
  const isVertical = axis === chart.y;
  const option = {
    name: axis.title,
    nameTextStyle: { color: theme.faint },
    axisLabel: { color: theme.faint, fontFamily: theme.font, hideOverlap: true },
    axisLine: { lineStyle: { color: theme.line } },
    axisTick: { lineStyle: { color: theme.line } },
    splitLine: { lineStyle: { color: theme.line, opacity: 0.6 } },
  };
  if (isVertical) {
    option.nameLocation = "end";
    option.nameTextStyle.align = "left";
  } else {
    option.nameLocation = "middle";
    option.nameGap = 30;
  }
  if (axis.scale === "CATEGORIES") {
    option.type = "category";
    option.data = axis.categories;
    option.inverse = isVertical;
    option.name = isVertical ? "" : axis.title;
    Object.assign(option.axisLabel, { interval: 0, hideOverlap: false });
    const longest = rangeOf([0, ...axis.categories.map((name) => name.length)]).high * CHAR_WIDTH;
    if (isVertical) {
      Object.assign(option.axisLabel, { width: Math.min(longest + 2 * CHAR_WIDTH, 0.4 * width), overflow: "break", lineHeight: 13 });
    } else if (longest > (0.8 * width) / axis.categories.length) {
      option.axisLabel.rotate = 35;
    }
    return option;
  }
  option.type = axis.scale === "LINEAR" ? "value" : "log";
  // a scatter plot shows relative positions, so its axes need not include 0
  option.scale = !hasCategories(chart) && chart.series.every((series) => series.form === "POINTS");
  if (axis.ends) {
    [option.min, option.max] = axis.ends;
  } else if (isVertical && axis.scale === "LINEAR" && axis.categories.length > 0) {
    option.min = Number(axis.categories[0]);
    option.max = Number(axis.categories[axis.categories.length - 1]);
  }
  Object.assign(option, axis.range);
  if (!isVertical) {
    option.axisLabel.alignMaxLabel = "right";
  }
  option.axisLabel.formatter = (place) => number(fromCoordinate(place, axis), TICK_DIGITS) + (axis.scale === "PERCENTILE" ? " %" : "");
  const ticks = isVertical ? roundTicks(chart, axis) : [];
  if (ticks.length > 0) {
    // the margin keeps rounding errors from hiding the outermost ticks
    const { low, high } = rangeOf(ticks.concat(fixedEnds(axis)));
    Object.assign(option, { min: low / 1.001, max: high * 1.001, axisTick: { show: false }, splitLine: { show: false } });
    // two spaces are as wide as a digit
    option.axisLabel.formatter = () => "  ".repeat(rangeOf(ticks.map((tick) => number(tick).length)).high);
  }
  if (!isVertical && ticksOf(chart).length > 0) {
    const { min, max } = tickRange(chart);
    Object.assign(option, { min: min, max: max, axisTick: { show: false }, splitLine: { show: false } });
    // a blank label reserves the space for those of ticksOption
    option.axisLabel.formatter = () => " ";
  }
  if (isVertical && ticksOf(chart).length > 0) {
    Object.assign(option, { axisLine: { show: false }, axisTick: { show: false } });
  }
  return option;
}
