// Tells the series of a saved figure apart without their colours. See charts.js.

const SYMBOLS = ["circle", "rect", "triangle", "diamond", "emptyCircle", "emptyRect", "emptyTriangle", "emptyDiamond"];
const PAPER_SYMBOL_SIZE = 7;
const SPARSE_SYMBOLS = 6;
// the share of white in the fill of a bar
const TINTS = [0, 1, 0.6];

/**
 * Styles the series in the option of a figure. Lines differ in their symbols and dashes, so that one shows through another.
 * Lines without symbols, such as steps, get a few once the dashes are used up.
 * Returns a note on what looks alike nevertheless, or "".
 */
function styleForGrey(figure, chart, theme) {
  const looks = chart.series.map((series, index) => {
    const option = figure.series[index];
    if (option.type === "bar" || series.form === "BOXES") {
      return styleBars(option, chart.series.length > 1 ? index : null, theme);
    }
    const isPlain = isPlainOnPaper(chart, series);
    Object.assign(option, { symbol: isPlain ? "circle" : SYMBOLS[index % SYMBOLS.length], symbolSize: PAPER_SYMBOL_SIZE });
    if (!isLine(series)) {
      return option.symbol;
    }
    // each time that a symbol is used again, it gets the next dash
    option.lineStyle.type = DASHES[((index % SYMBOLS.length) + Math.floor(index / SYMBOLS.length)) % DASHES.length];
    if (!hasSymbols(series)) {
      figure.series.push(sparseSymbols(option, isPlain ? null : (index + 0.5) / chart.series.length));
    }
    return (isPlain ? "plain" : option.symbol) + " " + option.lineStyle.type;
  });
  if (new Set(looks).size === looks.length) {
    return "";
  }
  return figure.series[0].type === "bar" || chart.series[0].form === "BOXES"
    ? "The bars are in the order of the legend."
    : "There are too few styles for " + looks.length + " series, so some look alike.";
}

function isPlainOnPaper(chart, series) {
  return isLine(series) && !hasSymbols(series) && chart.series.length <= DASHES.length;
}

/** Returns the look of the bars. `index` is null if there are no others to tell them from. */
function styleBars(option, index, theme) {
  if (index === null) {
    return "bars";
  }
  const tint = TINTS[index % TINTS.length];
  option.itemStyle = { color: echarts.color.lerp(tint, [option.color, theme.page]), borderColor: option.color, borderWidth: 1 };
  return "bars " + tint;
}

/**
 * Puts symbols on the points of a line that lie between two gaps, and would otherwise be invisible.
 * Unless `phase` is null, a few other points get one too. Lines differ in their phase, from 0 to 1, so that these do not coincide.
 */
function sparseSymbols(line, phase) {
  const isDrawn = (index) => index in line.data && !line.data[index].includes(null);
  const period = Math.ceil(line.data.length / SPARSE_SYMBOLS);
  const isChosen = (index) => phase !== null && index % period === Math.floor(phase * period);
  const data = line.data.filter((point, index) => isDrawn(index) && (isChosen(index) || !(isDrawn(index - 1) || isDrawn(index + 1))));
  const symbolSize = phase === null ? PAPER_SYMBOL_SIZE / 2 : PAPER_SYMBOL_SIZE;
  return { type: "scatter", name: line.name, color: line.color, symbol: line.symbol, symbolSize, itemStyle: { opacity: 1 }, data, z: 3 };
}
