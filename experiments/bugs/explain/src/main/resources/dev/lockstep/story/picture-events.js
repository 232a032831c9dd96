// Draws events, individually or as a density per pixel column, and the marks for protocol events.

function isShown(view, event) {
  return !view.hidden.has(view.run.kind[event]);
}

/** Returns the position of the event that sent a message, or null if the event is not a message between nodes. */
function origin(view, event) {
  const { run } = view;
  const sender = view.laneOf[run.from[event]];
  if (run.kinds[run.kind[event]].type !== "MESSAGE" || sender === undefined || sender < 0 || run.from[event] === run.node[event]) {
    return null;
  }
  const cause = run.cause[event];
  return { x: cause < 0 ? view.left : view.x(run.time[cause]), y: view.y(sender) };
}

function drawArrows(view, pen, ink, first, last) {
  const { run } = view;
  // include messages that are sent within the view but arrive after it
  const end = Math.min(run.count, last + 400);
  const byKind = new Map();
  for (let i = first; i < end; i++) {
    if (isShown(view, i) && view.laneOf[run.node[i]] >= 0) {
      const isFaded = view.past !== null && !view.past[i];
      const key = run.kind[i] * 2 + (isFaded ? 1 : 0);
      if (!byKind.has(key)) {
        byKind.set(key, []);
      }
      byKind.get(key).push(i);
    }
  }
  const size = Math.min(3, view.step / 5);
  const { isSparse } = view;
  for (const [key, events] of byKind) {
    const colour = ink.kinds[(key >> 1) % ink.kinds.length];
    pen.globalAlpha = key % 2 === 1 ? 0.12 : isSparse ? 0.9 : 0.45;
    pen.strokeStyle = pen.fillStyle = colour;
    pen.lineWidth = isSparse ? 1.3 : 0.7;
    pen.beginPath();
    events.forEach((event) => arrow(view, pen, event, isSparse));
    pen.stroke();
    pen.beginPath();
    events.forEach((event) => {
      const x = view.x(run.time[event]);
      const y = view.y(view.laneOf[run.node[event]]);
      pen.moveTo(x + size, y);
      pen.arc(x, y, size, 0, 7);
    });
    pen.fill();
  }
  pen.globalAlpha = 1;
  drawDeviations(view, pen, ink, first, end);
  drawLosses(view, pen, ink, last - first < 60);
  if (last - first < 60) {
    nameMessages(view, pen, ink, first, last);
  }
  drawChain(view, pen, ink);
}

/** Puts a warning sign on the arrows of altered, conflicting and injected messages. */
function drawDeviations(view, pen, ink, first, end) {
  const { run } = view;
  for (let event = first; event < end; event++) {
    const start = run.label(event).marks !== "" && isShown(view, event) && view.laneOf[run.node[event]] >= 0 ? origin(view, event) : null;
    if (start !== null) {
      write(pen, "⚠", (start.x + 3 * view.x(run.time[event])) / 4 - 6, (start.y + 3 * view.y(view.laneOf[run.node[event]])) / 4, ink.bad, 40);
    }
  }
}

/** Draws lost messages as half an arrow that ends in a cross. */
function drawLosses(view, pen, ink, isNamed) {
  pen.strokeStyle = ink.bad;
  pen.globalAlpha = view.isSparse ? 0.8 : 0.35;
  pen.lineWidth = 1;
  pen.beginPath();
  for (const loss of view.run.losses) {
    const [from, to] = [view.laneOf[loss.from], view.laneOf[loss.to]];
    if (loss.time >= view.from && loss.time <= view.to && from >= 0 && to >= 0) {
      const x = view.x(loss.time);
      const y = view.y(from) + (view.y(to) - view.y(from)) * 0.3;
      pen.moveTo(x, view.y(from));
      pen.lineTo(x + 8, y);
      if (view.isSparse) {
        pen.moveTo(x + 5, y - 3);
        pen.lineTo(x + 11, y + 3);
        pen.moveTo(x + 11, y - 3);
        pen.lineTo(x + 5, y + 3);
      }
      if (isNamed) {
        write(pen, loss.text, x + 14, y, ink.bad, 260);
      }
    }
  }
  pen.stroke();
  pen.globalAlpha = 1;
}

function arrow(view, pen, event, hasHead) {
  const start = origin(view, event);
  if (start === null) {
    return;
  }
  const x = view.x(view.run.time[event]);
  const y = view.y(view.laneOf[view.run.node[event]]);
  pen.moveTo(start.x, start.y);
  pen.lineTo(x, y);
  const length = Math.hypot(x - start.x, y - start.y);
  if (hasHead && length > 14) {
    const [dx, dy] = [((x - start.x) / length) * 7, ((y - start.y) / length) * 7];
    pen.moveTo(x - dx - dy * 0.5, y - dy + dx * 0.5);
    pen.lineTo(x, y);
    pen.lineTo(x - dx + dy * 0.5, y - dy - dx * 0.5);
  }
}

/** Labels message arrows, skipping labels that would overlap. */
function nameMessages(view, pen, ink, first, last) {
  const taken = [];
  for (let event = first; event < last; event++) {
    const start = isShown(view, event) && view.laneOf[view.run.node[event]] >= 0 ? origin(view, event) : null;
    if (start !== null) {
      const marks = marksOf(view.run, event);
      const name = view.run.kinds[view.run.kind[event]].name + (marks === "" ? "" : " (" + marks + ")");
      const width = pen.measureText(name).width;
      const x = (start.x + view.x(view.run.time[event])) / 2 + 5;
      const y = (start.y + view.y(view.laneOf[view.run.node[event]])) / 2;
      if (!taken.some((box) => Math.abs(box.y - y) < 13 && x < box.x + box.width + 4 && box.x < x + width + 4)) {
        taken.push({ x, y, width });
        pen.fillStyle = ink.page;
        pen.globalAlpha = 0.85;
        pen.fillRect(x - 2, y - 7, width + 4, 14);
        pen.globalAlpha = 1;
        write(pen, name, x, y, ink.faint, 300);
      }
    }
  }
}

/** Highlights the causal chain of the selected event. */
function drawChain(view, pen, ink) {
  pen.strokeStyle = pen.fillStyle = ink.accent;
  pen.lineWidth = 3;
  let event = view.selected;
  for (let length = 0; event >= 0 && length < 200; length++) {
    const lane = view.laneOf[view.run.node[event]];
    if (lane >= 0) {
      pen.beginPath();
      arrow(view, pen, event, true);
      pen.stroke();
      pen.beginPath();
      pen.arc(view.x(view.run.time[event]), view.y(lane), length === 0 ? 6 : 4, 0, 7);
      pen.fill();
    }
    event = view.run.cause[event];
  }
}

function drawDensity(view, pen, ink, first, last) {
  const { run } = view;
  const pixel = 2;
  const columns = Math.ceil((view.width - view.left) / pixel);
  const counts = new Float32Array(columns * view.lanes.length);
  const scale = columns / (view.to - view.from);
  let most = 1;
  for (let i = first; i < last; i++) {
    const lane = view.laneOf[run.node[i]];
    if (lane >= 0 && !view.hidden.has(run.kind[i])) {
      const cell = lane * columns + Math.min(columns - 1, Math.floor((run.time[i] - view.from) * scale));
      most = Math.max(most, ++counts[cell]);
    }
  }
  const strength = counts.map((count) => Math.log1p(count) / Math.log1p(most));
  if (view.lanes.length > 60) {
    heat(view, pen, ink, strength, columns);
    return;
  }
  pen.fillStyle = ink.accent;
  pen.globalAlpha = 0.65;
  pen.beginPath();
  strength.forEach((part, cell) => {
    if (part > 0) {
      const height = Math.max(1, part * view.step * 0.72);
      pen.rect(view.left + (cell % columns) * pixel, view.y(Math.floor(cell / columns)) - height / 2, pixel, height);
    }
  });
  pen.fill();
  pen.globalAlpha = 1;
}

/** Draws the density of a large cluster as one pixel row per node, stretched to the lane height. */
function heat(view, pen, ink, strength, columns) {
  const sheet = document.createElement("canvas");
  sheet.width = columns;
  sheet.height = view.lanes.length;
  const paper = sheet.getContext("2d");
  const image = paper.createImageData(columns, view.lanes.length);
  const shade = [1, 3, 5].map((at) => parseInt(ink.accent.slice(at, at + 2), 16));
  strength.forEach((part, cell) => image.data.set([...shade, part * 255], cell * 4));
  paper.putImageData(image, 0, 0);
  pen.imageSmoothingEnabled = false;
  pen.drawImage(sheet, view.left, view.top, view.width - view.left, view.bottom - view.top);
}

/** Draws the marks for protocol events, most important first, while they fit. */
function drawMarks(view, pen, ink) {
  const taken = new Map();
  const room = view.step > 26;
  view.shownMarks = [];
  for (const mark of view.run.marks) {
    const lane = view.laneOf[mark.node];
    if (mark.time < view.from || mark.time > view.to || lane === undefined || lane < 0 || (!view.isSparse && mark.weight < 2)) {
      continue;
    }
    const x = view.x(mark.time);
    const y = view.y(lane);
    const spans = taken.get(lane) || [];
    taken.set(lane, spans);
    const size = mark.weight === 2 ? 5 : 3.5;
    if (spans.some((span) => Math.abs(span.x - x) < size * 2)) {
      continue;
    }
    pen.fillStyle = mark.weight === 2 ? ink.role : ink.ink;
    pen.beginPath();
    pen.moveTo(x, y - size);
    pen.lineTo(x + size, y);
    pen.lineTo(x, y + size);
    pen.lineTo(x - size, y);
    pen.fill();
    view.shownMarks.push({ x, y, mark });
    let width = 0;
    const free = Math.min(260, view.width - x - 4, ...spans.filter((span) => span.x > x).map((span) => span.x - x - 8));
    if (room && free > 40 && !spans.some((span) => span.x <= x && span.x + span.width > x)) {
      const top = y - Math.min(view.step / 2 - 6, 14);
      if (view.isDense) {
        pen.fillStyle = ink.page;
        pen.globalAlpha = 0.75;
        pen.fillRect(x - size - 2, top - 8, Math.min(free, pen.measureText(mark.text).width) + 4, 15);
        pen.globalAlpha = 1;
      }
      width = write(pen, mark.text, x - size, top, ink.ink, free);
    }
    spans.push({ x, width: width + 6 });
  }
}
