// Draws the visible part of the run: arrows if there is room for them, otherwise event density over time.

const DENSE = 4000;
const AXIS = 22;
const STRIP = 18;
const OVERVIEW = 34;

/** Creates the view state: the visible time range, nodes and event kinds. */
function makeView(run, canvas) {
  const view = { run, canvas, from: run.start, to: run.end, lanes: [], laneOf: [], hidden: new Set(), selected: -1, past: null, found: [] };
  view.show = (nodes) => {
    view.lanes = nodes;
    view.laneOf = new Int32Array(run.nodes.length).fill(-1);
    nodes.forEach((node, lane) => (view.laneOf[node] = lane));
  };
  view.show(run.nodes.map((name, node) => node));
  const margin = Math.max(1, (run.end - run.start) * 0.02);
  view.whole = () => {
    view.from = run.start - margin;
    view.to = run.end + margin;
  };
  view.whole();
  view.strips = stripsOf(run.faults);
  view.activity = activity(run);
  return view;
}

/** Assigns overlapping faults to separate rows, up to the row limit. */
function stripsOf(faults) {
  const ends = [];
  return faults.map((fault) => {
    let row = ends.findIndex((end) => end <= fault.from);
    row = row < 0 ? Math.min(ends.length, 3) : row;
    ends[row] = Math.max(ends[row] || 0, fault.to);
    return row;
  });
}

/** Counts the events in each thousandth of the run. */
function activity(run) {
  const counts = new Float64Array(1000);
  const scale = 999 / Math.max(1, run.end - run.start);
  for (let i = 0; i < run.count; i++) {
    counts[Math.floor((run.time[i] - run.start) * scale)]++;
  }
  return counts;
}

function measure(view) {
  const box = view.canvas.parentElement.getBoundingClientRect();
  const rows = view.strips.length === 0 ? 0 : Math.max(...view.strips) + 1;
  view.width = Math.max(80, box.width);
  view.height = Math.max(160, box.height);
  const longest = hasKinds(view.run) ? view.run.nodes.reduce((most, name) => Math.max(most, name.length), 0) : 0;
  view.left = Math.max(view.width < 600 ? 58 : 92, Math.min(view.width / 3, 16 + 7.5 * longest));
  view.top = AXIS + rows * STRIP + 8;
  view.bottom = view.height - OVERVIEW - 10;
  view.step = (view.bottom - view.top) / Math.max(1, view.lanes.length);
  view.x = (time) => view.left + ((time - view.from) / (view.to - view.from)) * (view.width - view.left);
  view.y = (lane) => view.top + (lane + 0.5) * view.step;
  view.timeAt = (x) => view.from + ((x - view.left) / (view.width - view.left)) * (view.to - view.from);
}

function colours() {
  const style = getComputedStyle(document.documentElement);
  const read = (name) => style.getPropertyValue("--" + name).trim();
  const found = { kinds: read("kinds").split(/\s+/) };
  ["page", "raised", "ink", "faint", "line", "accent", "bad", "role", "band"].forEach((name) => (found[name] = read(name)));
  return found;
}

function draw(view) {
  const { canvas, run } = view;
  measure(view);
  const density = window.devicePixelRatio || 1;
  canvas.width = Math.round(view.width * density);
  canvas.height = Math.round(view.height * density);
  const pen = canvas.getContext("2d");
  pen.setTransform(density, 0, 0, density, 0, 0);
  pen.font = "12px system-ui, sans-serif";
  pen.textBaseline = "middle";
  const ink = colours();
  drawAxis(view, pen, ink);
  drawFaults(view, pen, ink);
  const first = firstAt(run, view.from);
  const last = firstAt(run, view.to);
  view.isDense = last - first > DENSE;
  view.isSparse = last - first < 700;
  pen.save();
  pen.beginPath();
  pen.rect(view.left, 0, view.width - view.left, view.height);
  pen.clip();
  if (view.isDense) {
    drawDensity(view, pen, ink, first, last);
  }
  drawLanes(view, pen, ink);
  if (!view.isDense) {
    drawArrows(view, pen, ink, first, last);
  }
  drawMarks(view, pen, ink);
  drawConflict(view, pen, ink);
  drawEnd(view, pen, ink);
  pen.restore();
  drawNames(view, pen, ink);
  drawOverview(view, pen, ink);
}

function drawFaults(view, pen, ink) {
  view.run.faults.forEach((fault, i) => {
    const left = Math.max(view.left, view.x(fault.from));
    const right = Math.min(view.width, Math.max(view.x(fault.to), view.x(fault.from) + 3));
    if (right <= left) {
      return;
    }
    const top = AXIS + view.strips[i] * STRIP;
    pen.fillStyle = ink.band;
    const lanes = fault.nodes.map((node) => view.laneOf[node]).filter((lane) => lane >= 0);
    if (fault.nodes.length === 0) {
      pen.fillRect(left, top, right - left, view.bottom - top);
    } else {
      lanes.forEach((lane) => pen.fillRect(left, view.y(lane) - view.step / 2, right - left, view.step));
    }
    pen.fillRect(left, top, right - left, STRIP - 3);
    pen.fillStyle = ink.role;
    pen.fillRect(left, top, 2, STRIP - 3);
    write(pen, fault.text, left + 6, top + STRIP / 2 - 1, ink.ink, Math.max(0, right - left - 8));
  });
}

/** Draws a label if enough of it fits to be legible. */
function write(pen, text, x, y, colour, room) {
  let shown = text;
  const width = pen.measureText(text).width;
  if (width > room) {
    shown = text.slice(0, Math.max(0, Math.floor((text.length * room) / width) - 2)).trimEnd() + "…";
    if (shown.length < 6) {
      return 0;
    }
  }
  pen.fillStyle = colour;
  pen.fillText(shown, x, y);
  return pen.measureText(shown).width;
}

function drawAxis(view, pen, ink) {
  const room = (view.width - view.left) / 110;
  const raw = (view.to - view.from) / Math.max(2, room);
  const power = Math.pow(10, Math.floor(Math.log10(raw)));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((size) => size >= raw);
  pen.strokeStyle = ink.line;
  pen.lineWidth = 1;
  pen.beginPath();
  for (let time = Math.ceil(Math.max(0, view.from) / step) * step; time <= view.to; time += step) {
    const x = Math.round(view.x(time)) + 0.5;
    pen.moveTo(x, AXIS - 4);
    pen.lineTo(x, view.bottom);
    const digits = Math.max(0, Math.min(9, 9 - Math.floor(Math.log10(step))));
    const label = (time / 1e9).toFixed(digits) + " s";
    if (x + 4 + pen.measureText(label).width < view.width) {
      write(pen, label, x + 4, AXIS / 2, ink.faint, 200);
    }
  }
  pen.stroke();
}

function drawLanes(view, pen, ink) {
  const line = (node, from, to, colour, width) => {
    const lane = view.laneOf[node];
    if (lane >= 0 && to >= view.from && from <= view.to) {
      pen.strokeStyle = colour;
      pen.lineWidth = width;
      pen.beginPath();
      pen.moveTo(Math.max(view.left, view.x(from)), view.y(lane));
      pen.lineTo(Math.min(view.width, view.x(to)), view.y(lane));
      pen.stroke();
    }
  };
  const thin = Math.min(1.5, view.step / 3);
  view.lanes.forEach((node) => line(node, view.run.start, view.run.end, ink.faint, thin));
  view.run.roles.forEach((held) => line(held.node, held.from, held.to, ink.role, Math.min(5, view.step / 2)));
  pen.setLineDash([1, 5]);
  view.run.byzantine.forEach((period) => line(period.node, period.from, period.to, ink.bad, Math.min(11, view.step * 0.8)));
  pen.setLineDash([]);
  view.run.down.forEach((time) => {
    line(time.node, time.from, time.to, ink.page, Math.min(7, view.step * 0.8));
    pen.setLineDash([2, 5]);
    line(time.node, time.from, time.to, ink.bad, thin);
    pen.setLineDash([]);
  });
}

function drawNames(view, pen, ink) {
  const every = Math.max(1, Math.ceil(15 / view.step));
  pen.textAlign = "right";
  for (let lane = 0; lane < view.lanes.length; lane += every) {
    const isByzantine = view.run.isEverByzantine(view.lanes[lane]);
    write(pen, (isByzantine ? "⚠ " : "") + view.run.nodes[view.lanes[lane]], view.left - 8, view.y(lane), ink.ink, view.left - 8);
    if (isByzantine && view.step > 40) {
      write(pen, "Byzantine", view.left - 8, view.y(lane) + 14, ink.bad, view.left - 8);
    }
  }
  pen.textAlign = "left";
}

/** Draws the non-linearizable operations as bars below their clients' lanes, stacking those that overlap. */
function drawConflict(view, pen, ink) {
  const drawn = [];
  for (const operation of view.run.conflict) {
    const lane = view.laneOf[operation.node];
    if (lane < 0 || operation.to < view.from || operation.from > view.to) {
      continue;
    }
    const text = (operation.isUnexplained ? "✗ " : "") + operation.text;
    const width = pen.measureText(text).width;
    const left = Math.max(view.left, view.x(operation.from));
    const right = Math.max(left + 4, Math.min(view.width, view.x(operation.to)));
    const x = Math.min(left, view.width - width - 4);
    const box = { lane, row: 0, left: x, right: Math.max(right, x + width + 6) };
    while (drawn.some((other) => other.lane === lane && other.row === box.row && other.left < box.right && box.left < other.right)) {
      box.row++;
    }
    drawn.push(box);
    const y = view.y(lane) + box.row * 22;
    const colour = operation.isUnexplained ? ink.bad : ink.accent;
    pen.fillStyle = colour;
    pen.globalAlpha = operation.isOpen ? 0.4 : 0.85;
    pen.fillRect(left, y - 4, right - left, 8);
    pen.globalAlpha = 0.85;
    pen.fillStyle = ink.page;
    pen.fillRect(x - 2, y + 5, width + 4, 14);
    pen.globalAlpha = 1;
    write(pen, text, x, y + 12, colour, width + 1);
  }
}

function drawEnd(view, pen, ink) {
  const broken = view.run.violation;
  if (broken) {
    const x = view.x(broken.time);
    pen.strokeStyle = ink.bad;
    pen.lineWidth = 2;
    pen.beginPath();
    pen.moveTo(x, AXIS);
    pen.lineTo(x, view.bottom);
    pen.stroke();
    const name = "✗ " + broken.name;
    const width = pen.measureText(name).width;
    const left = x + width + 8 > view.width ? x - width - 6 : x + 6;
    pen.fillStyle = ink.page;
    pen.fillRect(left - 2, view.bottom - 17, width + 4, 16);
    write(pen, name, left, view.bottom - 9, ink.bad, 400);
  }
}

function drawOverview(view, pen, ink) {
  const top = view.height - OVERVIEW;
  const width = view.width - view.left - 4;
  const most = Math.log1p(view.activity.reduce((a, b) => Math.max(a, b), 1));
  const at = (time) => view.left + ((time - view.run.start) / Math.max(1, view.run.end - view.run.start)) * width;
  pen.fillStyle = ink.raised;
  pen.fillRect(view.left, top, width, OVERVIEW - 4);
  pen.fillStyle = ink.faint;
  view.activity.forEach((count, i) => {
    const height = (Math.log1p(count) / most) * (OVERVIEW - 8);
    pen.fillRect(view.left + (i / 1000) * width, view.height - 4 - height, width / 1000 + 0.5, height);
  });
  const left = Math.max(view.left, at(view.from));
  const right = Math.max(left + 3, Math.min(view.left + width, at(view.to)));
  pen.fillStyle = ink.band;
  pen.fillRect(left, top, right - left, OVERVIEW - 4);
  pen.strokeStyle = ink.accent;
  pen.lineWidth = 1.5;
  pen.strokeRect(left, top, right - left, OVERVIEW - 4);
  if (view.run.violation) {
    pen.fillStyle = ink.bad;
    pen.fillRect(at(view.run.violation.time) - 1, top, 2, OVERVIEW - 4);
  }
}
