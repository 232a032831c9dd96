// Chart series, with their error bars and highlighted ranges. See charts.js.

const DASHES = ["solid", [7, 4], [2, 3], [10, 3, 2, 3], [14, 6], [10, 3, 2, 3, 2, 3]];
const MAX_SYMBOLS = 40;
const SYMBOL_SIZE = 9;
const ARROW_LENGTH = 16;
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
  if (!hasCategories(chart) || chart.series[index].form !== "POINTS") {
    return 0;
  }
  const count = chart.series.filter((series) => series.form === "POINTS").length;
  return (indexInForm(chart, index) - (count - 1) / 2) * SYMBOL_SIZE;
}

/** Splits a name such as "raft, nodes=5" into the part that selects a colour and the part that selects a dash pattern. */
function nameParts(name) {
  const parts = name.split(", ");
  return { key: parts[0].replace(/^protocol=/, ""), variant: parts.slice(1).join(", ") };
}

/** Gives each name one colour on the whole page, which the names next to it in any chart do not have. */
function assignStyles(charts) {
  const distinct = (values) => Array.from(new Set(values));
  charts.forEach((chart) => {
    const variants = distinct(chart.series.map((series) => nameParts(series.name).variant));
    // lines that all begin alike, as after a filter, would share one colour
    const sharesKey = variants.length > 1 && distinct(chart.series.map((series) => nameParts(series.name).key)).length === 1;
    const hasDashes = !sharesKey && variants.length <= DASHES.length && chart.series.every(isLine);
    chart.series.forEach((series) => {
      series.key = hasDashes ? nameParts(series.name).key : series.name;
      series.dash = hasDashes ? variants.indexOf(nameParts(series.name).variant) : 0;
    });
  });
  const ofSeries = charts.map((chart) => chart.series.map((series) => series.key));
  // labelled bars have the colours of their names if another chart has a series of one of them, unless their own legend shows one colour
  const ofBars = charts.map((chart) => {
    const isOneSet = isHorizontal(chart) && chart.series.length === 1 && chart.series[0].form === "BARS" && !namesOwnSeries(chart);
    const keys = isOneSet ? chart.y.categories.map((name) => nameParts(name).key) : [];
    return keys.some((key) => ofSeries.flat().includes(key)) ? keys : [];
  });
  const groups = charts.flatMap((chart, index) => [ofBars[index], ofSeries[index]]).map((keys) => ({ keys: new Set(keys), taken: new Set() }));
  groups.forEach((group) => (group.near = groups.filter((other) => Array.from(other.keys).some((key) => group.keys.has(key)))));
  const slots = new Map();
  const freeSlot = (among) => {
    let slot = 0;
    while (among.some((group) => group.taken.has(slot))) {
      slot++;
    }
    return slot;
  };
  distinct(groups.flatMap((group) => Array.from(group.keys))).forEach((key) => {
    const own = groups.filter((group) => group.keys.has(key));
    // while the palette lasts, the neighbours of neighbours differ too
    const slot = freeSlot(distinct(own.flatMap((group) => group.near)));
    slots.set(key, slot < PALETTES.light.length ? slot : freeSlot(own));
    own.forEach((group) => group.taken.add(slots.get(key)));
  });
  charts.forEach((chart, index) => {
    chart.series.forEach((series) => (series.slot = slots.get(series.key)));
    chart.barSlots = ofBars[index].map((key) => slots.get(key));
  });
}

function isLine(series) {
  return ["LINE", "BAND", "STEP"].includes(series.form);
}

/** Returns whether each point of a line has a symbol. */
function hasSymbols(series) {
  return series.form !== "STEP" && series.points.length <= MAX_SYMBOLS;
}

/** ECharts gives the legend of every line a symbol, so this hides one that the line lacks. */
function legendEntry(series, isPlain) {
  return isPlain ? { name: series.name, itemStyle: { opacity: 0 } } : { name: series.name };
}

function colorOf(series, theme) {
  return theme.tones[series.tone] || theme.palette[series.slot % theme.palette.length];
}

function seriesOption(chart, series, index, theme) {
  const color = colorOf(series, theme);
  const dash = DASHES[(series.dash + Math.floor(series.slot / theme.palette.length)) % DASHES.length];
  const option = { name: series.name, data: pointsOf(chart, series), color: color, z: 3 };
  if (series.form === "BOXES") {
    return boxesOption(chart, series, index, theme);
  } else if (series.form === "BARS" || series.form === "STACKED_BARS") {
    option.type = "bar";
    option.barMaxWidth = 34;
    option.barGap = BAR_GAP;
    if (chart.barSlots.length > 0) {
      option.itemStyle = { color: (bar) => colorOf({ slot: chart.barSlots[bar.value[1]] }, theme) };
    }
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
    option.showSymbol = hasSymbols(series);
    option.symbolSize = 5;
    option.lineStyle = { width: 1.8, type: dash };
    option.step = series.form === "STEP" ? "end" : false;
  }
  return option;
}

/** Returns the points between two gaps, which a line without symbols does not show. */
function lonePoints(chart, series) {
  const points = isLine(series) && series.form !== "STEP" && series.points.length > MAX_SYMBOLS ? pointsOf(chart, series) : [];
  const isShown = (at) => at >= 0 && at < points.length && !points[at].includes(null);
  return points.filter((point, at) => isShown(at) && !isShown(at - 1) && !isShown(at + 1));
}

function lonePointsOption(chart, series, theme) {
  const color = colorOf(series, theme);
  const renderItem = (params, api) => {
    const [cx, cy] = api.coord([api.value(0), api.value(1)]);
    return { type: "circle", shape: { cx, cy, r: 2 }, style: { fill: color } };
  };
  return { type: "custom", name: series.name, color, data: lonePoints(chart, series), clip: true, silent: true, z: 3, renderItem };
}

/** Returns the offset and width of the bars or boxes of a series within their category. */
function barPlace(chart, index, api) {
  const count = chart.series.filter((one) => one.form === chart.series[index].form).length;
  return api.barLayout({ barMaxWidth: 34, barGap: BAR_GAP, count })[indexInForm(chart, index)];
}

/** Draws box plots. ECharts has its own, but does not clip them to the range of an axis. */
function boxesOption(chart, series, index, theme) {
  const color = colorOf(series, theme);
  const option = {
    type: "custom",
    id: "boxes " + index,
    name: series.name,
    color,
    itemStyle: { color: echarts.color.lerp(TINTS[2], [color, theme.page]), borderColor: color, borderWidth: 1 },
    data: series.points.map((point) => (point[1] === null || isOmitted(chart, point) ? [point[0], null] : [point[0], point[1], lowestShown(chart, point), point[3]])),
    encode: { x: 0, y: [1, 2, 3] },
    clip: true,
    z: 3,
  };
  option.renderItem = (params, api) => {
    const [place, median, lowest, highest] = option.data[params.dataIndex];
    if (median === null) {
      return null;
    }
    const { offsetCenter, width } = barPlace(chart, index, api);
    const at = (value, across, up) => {
      const [x, y] = api.coord([place, Math.max(lowest, value)]);
      return [x + offsetCenter + across, y - up];
    };
    const [low, high] = series.quartiles[params.dataIndex];
    const corners = [at(low, -width / 2, 0), at(low, width / 2, 0), at(high, width / 2, 0), at(high, -width / 2, 0)];
    const children = [
      errorBar(at, lowest, highest, [isOpen(chart, series.points[params.dataIndex]), false, false], color),
      { type: "polygon", shape: { points: corners }, style: { fill: option.itemStyle.color, stroke: color, lineWidth: 1 } },
      { type: "polyline", shape: { points: [at(median, -width / 2, 0), at(median, width / 2, 0)] }, style: { stroke: theme.ink, lineWidth: 1.5, fill: "none" } },
    ];
    return { type: "group", children };
  };
  return option;
}

/**
 * Draws error bars, or else the arrows of lower bounds, which may leave the plot. They have the name of their series, so that the
 * legend toggles both.
 */
function intervalOption(chart, series, index, theme, areBounds) {
  const horizontal = isHorizontal(chart);
  const data = series.points
    .flatMap((point, at) => {
      const isBound = series.lowerBounds.includes(at);
      const isUnreliable = series.unreliable.includes(at);
      const value = series.form === "BOXES" ? point[3] : valueOf(chart, point);
      if (isBound !== areBounds || !isInRange(point[0], chart.x) || (isBound && !isInRange(point[1], chart.y))) {
        return [];
      }
      const hasBar = !isBound && point.length > 2 && point[1] !== null && (series.points.length <= MAX_SYMBOLS || series.form !== "BAND" || isUnreliable || isOpen(chart, point));
      const mark = isBound ? Math.min(value, valueAxis(chart).range.max ?? Infinity) : isUnreliable ? value : null;
      const ends = hasBar ? [lowestShown(chart, point), point[3]] : [mark, mark];
      const place = horizontal ? point[1] : toCoordinate(point[0], chart.x);
      return [[place, ...ends.map((end) => toCoordinate(end, valueAxis(chart))), ...[isOpen(chart, point), isBound, isUnreliable].map(Number)]];
    })
    .filter((item) => item.every((value) => value !== null));
  return {
    type: "custom",
    name: series.name,
    color: colorOf(series, theme),
    data: data,
    encode: horizontal ? { x: [1, 2], y: 0 } : { x: 0, y: [1, 2] },
    clip: !areBounds && (series.unreliable.length === 0 || fixedEnds(valueAxis(chart)).length > 0),
    silent: true,
    z: 4,
    renderItem: function (params, api) {
      const offset = ["BARS", "BOXES"].includes(series.form) ? barPlace(chart, index, api).offsetCenter : dodge(chart, index);
      // the pixel at a value, moved across the bar and towards its upper end
      const at = (value, across, up) => {
        const [x, y] = api.coord(horizontal ? [value, api.value(0)] : [api.value(0), value]);
        return horizontal ? [x + up, y + offset + across] : [x + offset + across, y - up];
      };
      const color = series.form === "BARS" ? theme.ink : api.visual("color");
      return errorBar(at, api.value(1), api.value(2), [3, 4, 5].map((flag) => api.value(flag) === 1), color);
    },
  };
}

/** Like intervalOption, for the intervals and lower bounds of x. */
function xIntervalOption(chart, series, theme, areBounds) {
  const data = series.points.flatMap((point, at) => {
    const isBound = series.xLowerBounds.includes(at);
    if (isBound !== areBounds || (isBound && !(isInRange(point[0], chart.x) && isInRange(point[1], chart.y)))) {
      return [];
    }
    const ends = isBound ? [point[0], point[0], false] : xInterval(chart, series, at);
    return ends === null || point[1] === null || isOmitted(chart, point) ? [] : [[point[1], ends[0], ends[1], Number(ends[2]), Number(isBound)]];
  });
  return {
    type: "custom",
    name: series.name,
    color: colorOf(series, theme),
    data: data,
    encode: { x: [1, 2], y: 0 },
    clip: !areBounds,
    silent: true,
    z: 4,
    renderItem: function (params, api) {
      const at = (value, across, up) => {
        const [x, y] = api.coord([value, api.value(0)]);
        return [x + up, y + across];
      };
      return errorBar(at, api.value(1), api.value(2), [api.value(3) === 1, api.value(4) === 1, false], api.visual("color"));
    },
  };
}

function hasMarksOnX(series) {
  return series.xLowerBounds.length + Object.keys(series.xIntervals).length > 0;
}

function errorBar(at, low, high, [hasArrow, isBound, isUnreliable], color) {
  const line = (a, b, c) => ({ type: "polyline", shape: { points: [a, b, c].filter(Boolean) }, style: { stroke: color, lineWidth: 1.5, fill: "none" } });
  const cap = (value) => line(at(value, -4, 0), at(value, 4, 0));
  if (isBound) {
    const head = line(at(low, -4, ARROW_LENGTH - 6), at(low, 0, ARROW_LENGTH), at(low, 4, ARROW_LENGTH - 6));
    return { type: "group", children: [line(at(low, 0, 0), at(low, 0, ARROW_LENGTH)), head] };
  }
  const arrow = line(at(low, -4, 6), at(low, 0, 0), at(low, 4, 6));
  const [x, y] = at(high, 0, 6);
  const star = { type: "text", style: { text: "*", x, y: y + 3, fill: color, fontSize: 18, align: "center", verticalAlign: "middle" } };
  return { type: "group", children: [line(at(low, 0, 0), at(high, 0, 0)), cap(high), hasArrow ? arrow : cap(low), ...(isUnreliable ? [star] : [])] };
}

/** Draws the confidence band of a line, as one polygon for each unbroken stretch. At an open interval it ends at the arrow. */
function bandOption(chart, series, index, theme) {
  const hasBand = (point) => point.length > 2 && toCoordinate(point[0], chart.x) !== null && toCoordinate(point[3], chart.y) !== null;
  const indexes = series.points.flatMap((point, at) => (hasBand(point) ? [at] : []));
  const points = indexes.map((at) => series.points[at]);
  // a band must not bridge a gap in its line, or a point without an interval
  const continues = (at) => at > 0 && indexes[at] === indexes[at - 1] + 1;
  const low = (point) => lowestShown(chart, point);
  return {
    type: "custom",
    name: series.name,
    color: colorOf(series, theme),
    data: points.map((point) => [toCoordinate(point[0], chart.x), point[3], low(point)]),
    encode: { x: 0, y: [1, 2] },
    clip: true,
    silent: true,
    z: 2,
    renderItem: function (params, api) {
      // a zoom may begin within a stretch
      if ((params.dataIndexInside > 0 && continues(params.dataIndex)) || !continues(params.dataIndex + 1)) {
        return null;
      }
      let end = params.dataIndex + 1;
      while (continues(end)) {
        end++;
      }
      const at = (point, value) => api.coord([toCoordinate(point[0], chart.x), value]);
      const stretch = points.slice(params.dataIndex, end);
      const corners = stretch.map((point) => at(point, low(point))).concat(stretch.map((point) => at(point, point[3])).reverse());
      return { type: "polygon", shape: { points: corners }, style: { fill: api.visual("color"), opacity: 0.18 } };
    },
  };
}

/** Draws highlighted ranges of the x axis, numbered as in the list below the chart. */
function bandsOption(chart, theme) {
  const label = { show: true, position: "insideTop", color: theme.faint, fontSize: 11, distance: 2 };
  const labelled = chart.bands.filter((band) => band.label);
  // a logarithmic axis has no zero, so a range from there starts at the edge
  const place = (value) => toCoordinate(value, chart.x) ?? -Infinity;
  return {
    type: "line",
    name: "",
    data: [],
    silent: true,
    markArea: {
      silent: true,
      itemStyle: { color: theme.band },
      label: label,
      data: chart.bands.map((band) => [{ name: band.label && String(labelled.indexOf(band) + 1), xAxis: place(band.from) }, { xAxis: place(band.until) }]),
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
