// Numbers and axes of charts: a part of the program that charts.js ends.

const FEWEST_DECADES = 2;
const LETTER_WIDTH = 7;
const Y_AXIS_WIDTH = 80;

function number(value) {
  return value.toLocaleString("en-US", { maximumSignificantDigits: 6 });
}

function withUnit(value, axis) {
  return number(value) + (axis.unit ? " " + axis.unit : "");
}

/** Percentiles lie where 1 of so many operations is slower: 90 % at 10, 99 % at 100. */
function toPlace(value, axis) {
  if (value === null) {
    return null;
  }
  if (axis.scale === "PERCENTILE") {
    return 100 / (100 - value);
  }
  return axis.scale === "LOGARITHMIC" && value <= 0 ? null : value;
}

function ofPlace(place, axis) {
  return axis.scale === "PERCENTILE" ? 100 - 100 / place : place;
}

/** The numbers of an axis that are drawn. */
function numbersOn(chart, axis) {
  const own = axis === chart.x ? 0 : 1;
  const isAlong = hasCategories(chart) || own === 1;
  const numbers = chart.series.flatMap((series) =>
    series.points.flatMap((point) => [point[own]].concat(isAlong ? point.slice(2) : []))
  );
  return numbers.filter((value) => value !== null && value > 0);
}

/** Powers of ten are too coarse for numbers that lie close together. */
function logBase(chart, axis) {
  const numbers = axis.ends || numbersOn(chart, axis);
  const decades = Math.log10(Math.max(...numbers) / Math.min(...numbers));
  return axis.scale === "LOGARITHMIC" && decades < FEWEST_DECADES ? 2 : 10;
}

/** The values at which a numeric x axis has its ticks; none if the chart library chooses them. */
function ticksOf(chart) {
  const values = chart.x.scale === "CATEGORIES" ? [] : chart.x.categories.map(Number);
  return values.map((value) => toPlace(value, chart.x)).filter((place) => place !== null);
}

/** The ends of an x axis with ticks: a little beyond the outermost ticks and points. */
function tickRange(chart) {
  const [to, from] = chart.x.scale === "LINEAR" ? [Number, Number] : [Math.log, Math.exp];
  const drawn = chart.series.flatMap((series) => series.points.map((point) => toPlace(point[0], chart.x)));
  const places = ticksOf(chart).concat(drawn.filter((place) => place !== null)).map(to);
  const [low, high] = [Math.min(...places), Math.max(...places)];
  const margin = 0.04 * (high - low) || 1;
  return { min: from(low - margin), max: from(high + margin), fraction: (place) => (to(place) - low + margin) / (high - low + 2 * margin) };
}

/** Ticks as labelled grid lines, because ECharts 5.5.0 cannot place those of an axis. Labels do not overlap. */
function ticksOption(chart, theme, width) {
  const fraction = tickRange(chart).fraction;
  const ticks = ticksOf(chart).map((place) => ({ place: place, text: number(ofPlace(place, chart.x)) }));
  const edge = (tick, side) => fraction(tick.place) * (width - Y_AXIS_WIDTH) + (side * (tick.text.length + 1) * LETTER_WIDTH) / 2;
  const last = ticks[ticks.length - 1];
  let free = -Infinity;
  const data = ticks.map((tick, index) => {
    const fits = tick === last || index === 0 || (edge(tick, -1) >= free && edge(tick, 1) <= edge(last, -1));
    free = fits ? edge(tick, 1) : free;
    return { xAxis: tick.place, label: { show: fits, formatter: tick.text } };
  });
  const label = { position: "start", distance: 8, color: theme.faint, textBorderWidth: 0 };
  const lineStyle = { color: theme.line, type: "solid", opacity: 1, width: 0.6 };
  return { type: "line", name: "", data: [], markLine: { silent: true, symbol: "none", precision: -1, z: 1, label, lineStyle, data } };
}

function axisOption(chart, axis, theme, width) {
  const isVertical = axis === chart.y;
  const option = {
    name: axis.title,
    nameTextStyle: { color: theme.faint },
    axisLabel: { color: theme.faint, hideOverlap: true },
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
    const longest = Math.max(0, ...axis.categories.map((name) => name.length)) * LETTER_WIDTH;
    if (isVertical) {
      Object.assign(option.axisLabel, { width: Math.min(longest + 2 * LETTER_WIDTH, 0.4 * width), overflow: "break" });
    } else if (longest > (0.8 * width) / axis.categories.length) {
      option.axisLabel.rotate = 35;
    }
    return option;
  }
  option.type = axis.scale === "LINEAR" ? "value" : "log";
  // what points show is how they lie to each other, not how far they are from 0
  option.scale = !hasCategories(chart) && chart.series.some((series) => series.form === "POINTS");
  if (axis.ends) {
    [option.min, option.max] = axis.ends;
  }
  if (option.type === "log") {
    option.logBase = logBase(chart, axis);
  }
  if (!isVertical) {
    option.axisLabel.alignMaxLabel = "right";
  }
  option.axisLabel.formatter = (place) => number(ofPlace(place, axis)) + (axis.scale === "PERCENTILE" ? " %" : "");
  if (option.logBase === 2) {
    option.axisLabel.formatter = (place) => number(place < 1 ? Number(place.toPrecision(3)) : place);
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
