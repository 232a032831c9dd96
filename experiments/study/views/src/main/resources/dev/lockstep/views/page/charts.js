// Draws the charts of a page. Each <div class="plot" data-chart="N"> shows chart N of the page's JSON. Without
// JavaScript, the tables below the charts provide the same data. HtmlWriter concatenates chart-axes.js,
// chart-series.js, chart-maps.js, chart-grey.js, chart-export.js, this file and page.js into one strict-mode function.
// ChartScripts runs all but page.js in Rhino, which lacks Intl, `for (const`, and `...` in calls, parameters and patterns.
// There, a `const` in the body of a loop silently keeps its first value: use forEach. ChartScriptsTest checks this.

// The colour-blind-safe palette of Okabe and Ito. The dark theme starts with the light colours.
const PALETTES = {
  light: ["#0072B2", "#D55E00", "#009E73", "#CC79A7", "#E69F00", "#56B4E9"],
  dark: ["#56B4E9", "#E69F00", "#2FBF95", "#DE9CC2", "#F0E442", "#E8702A"],
};
const ZOOM_FROM = 30;
const MAX_LEGEND_ROWS = 3;

// ---------------------------------------------------------------- tooltips

function intervalText(point, axis) {
  return point && point.length > 2 ? " (" + number(point[2]) + " to " + withUnit(point[3], axis) + ")" : "";
}

function xMarksText(chart, series, index) {
  const ends = series.xIntervals[index];
  if (series.xLowerBounds.includes(index)) {
    return ", " + chart.x.name + " above " + withUnit(series.points[index][0], chart.x);
  }
  return ends ? ", " + chart.x.name + " " + number(ends[0]) + " to " + withUnit(ends[1], chart.x) : "";
}

function tooltip(chart, hits) {
  const escape = echarts.format.encodeHTML;
  const shown = (Array.isArray(hits) ? hits : [hits]).filter((hit) => (hit.seriesType !== "custom" || hit.seriesId.startsWith("boxes")) && hit.seriesName);
  if (shown.length === 0) {
    return "";
  }
  const horizontal = isHorizontal(chart);
  const places = horizontal ? chart.y : chart.x;
  const values = horizontal ? chart.x : chart.y;
  const place = shown[0].value[horizontal ? 1 : 0];
  const heading =
    places.scale === "CATEGORIES"
      ? places.categories[place]
      : places.name + " " + withUnit(fromCoordinate(place, places), places);
  const lines = shown.map((hit) => {
    const value = hit.value[horizontal ? 0 : 1];
    const series = chart.series.find((one) => one.name === hit.seriesName);
    const text = value === null ? "none" : withUnit(fromCoordinate(value, values), values);
    return hit.marker + escape(hit.seriesName) + "  <b>" + (series.lowerBounds.includes(hit.dataIndex) ? "above " : "") + escape(text) + "</b>"
      + escape(intervalText(series.points[hit.dataIndex], values)) + (series.unreliable.includes(hit.dataIndex) ? " (unreliable)" : "")
      + escape(xMarksText(chart, series, hit.dataIndex));
  });
  const bands = chart.bands
    .filter((band) => places === chart.x && band.from <= place && place <= band.until)
    .slice(0, 4)
    .map((band) => "<i>" + escape(band.label || "faults") + "</i>");
  return [escape(heading)].concat(lines, bands).join("<br>");
}

// ---------------------------------------------------------------- layout and drawing

function legendRows(chart, width) {
  let rows = 1;
  let used = 0;
  chart.series.forEach((series) => {
    const item = 56 + echarts.format.getTextRect(series.name, "12px sans-serif").width;
    [rows, used] = used > 0 && used + item > width ? [rows + 1, item] : [rows, used + item];
  });
  return rows;
}

/** Returns the extra height of a wrapped legend. A legend that would need too many rows scrolls instead. */
function extraLegendHeight(chart, width) {
  const rows = legendRows(chart, width);
  return rows > MAX_LEGEND_ROWS ? 0 : 24 * (rows - 1);
}

function hasLines(chart) {
  return chart.series.some(isLine);
}

/** Returns whether a chart has a series that neither its title nor the axis of its values names. */
function namesOwnSeries(chart) {
  return chart.series.some((one) => !(chart.title + valueAxis(chart).title).toLowerCase().includes(one.name.toLowerCase()));
}

function isZoomable(chart) {
  return hasLines(chart) && chart.x.scale === "LINEAR" && chart.series.some((one) => one.points.length > ZOOM_FROM);
}

function option(chart, width, theme) {
  if (chart.kind === "HEAT_MAP") {
    return heatMapOption(chart, theme, width);
  }
  const series = chart.series.map((one, index) => seriesOption(chart, one, index, theme));
  chart.series.forEach((one, index) => {
    if (one.form !== "BOXES" && (one.unreliable.length > 0 || one.points.some((point) => point.length > 2))) {
      series.push(intervalOption(chart, one, index, theme, false));
      if (one.form === "BAND") {
        series.push(bandOption(chart, one, index, theme));
      }
    }
    if (one.lowerBounds.length > 0) {
      series.push(intervalOption(chart, one, index, theme, true));
    }
    if (hasMarksOnX(one)) {
      [false, true].forEach((areBounds) => series.push(xIntervalOption(chart, one, theme, areBounds)));
    }
  });
  if (chart.bands.length > 0) {
    series.push(bandsOption(chart, theme));
  }
  chart.series.filter((one) => lonePoints(chart, one).length > 0).forEach((one) => series.push(lonePointsOption(chart, one, theme)));
  if (ticksOf(chart).length > 0 || chart.y.scale === "LOGARITHMIC") {
    series.push(ticksOption(chart, theme, width));
  }
  // panels with the same x axis get the same controls, so that their plots line up
  const canZoom = (chart.peers || [chart]).some(isZoomable);
  const hasLegend = (chart.peers || [chart]).some((one) => one.series.length > 1 || namesOwnSeries(one));
  return {
    animation: false,
    color: theme.palette,
    textStyle: { color: theme.ink, fontFamily: theme.font },
    aria: { enabled: true, label: { description: chart.title + ". The table below has the data." } },
    legend: {
      show: hasLegend,
      type: legendRows(chart, width) > MAX_LEGEND_ROWS ? "scroll" : "plain",
      data: chart.series.map((one) => legendEntry(one, isLine(one) && !hasSymbols(one))),
      left: 0,
      top: 0,
      itemWidth: chart.series.some((one) => one.dash > 0) ? 34 : 18,
      itemHeight: 9,
      itemGap: 16,
      textStyle: { color: theme.ink },
      inactiveColor: theme.line,
      pageTextStyle: { color: theme.faint },
      pageIconColor: theme.ink,
      pageIconInactiveColor: theme.line,
    },
    grid: {
      left: 12,
      right: 18,
      top: (hasLegend ? 34 + extraLegendHeight(chart, width) : 10) + (isHorizontal(chart) ? 0 : 24),
      bottom: canZoom ? 68 : 30,
      containLabel: true,
    },
    tooltip: {
      trigger: hasLines(chart) || hasCategories(chart) ? "axis" : "item",
      axisPointer: { type: hasCategories(chart) && !hasLines(chart) ? "shadow" : "line" },
      confine: true,
      backgroundColor: theme.raised,
      borderColor: theme.line,
      textStyle: { color: theme.ink, fontSize: 13 },
      formatter: (hits) => tooltip(chart, hits),
    },
    xAxis: axisOption(chart, chart.x, theme, width),
    yAxis: axisOption(chart, chart.y, theme, width),
    dataZoom: canZoom
      ? [{ type: "slider", height: 18, bottom: 6, borderColor: theme.line, textStyle: { color: theme.faint }, brushSelect: false }]
      : [],
    // ECharts takes the layer of all mark lines from here. They include grid lines, which belong behind the data.
    markLine: { z: 1 },
    series: series,
  };
}

function height(chart, width) {
  if (chart.kind === "HEAT_MAP") {
    const rows = chart.y.categories.length;
    return 130 + (isDense(chart) ? Math.min(24 * rows, Math.max(240, 3 * rows)) : 36 * rows) + "px";
  }
  if (!isHorizontal(chart)) {
    return "";
  }
  const stacked = chart.series.some((one) => one.form === "STACKED_BARS");
  const perCategory = stacked ? 34 : Math.max(30, 14 + 13 * chart.series.length);
  return 86 + extraLegendHeight(chart, width) + perCategory * chart.y.categories.length + "px";
}
