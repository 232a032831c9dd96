// The causal slice: one row per event in causal order, nodes as vertical lanes, and the events between rows folded.

const ROW_HEIGHT = 42;
const FOLD_HEIGHT = 17;
const TIME_WIDTH = 78;
const UNFOLDED = 100;
const MAX_ROWS = 1500;
// The lowest level of detail, which also hides the events of other keys than the violation's.
const KEY_STEPS = 30;

/** Returns the events that the step buttons visit: the most relevant of the slice, and the senders of their messages. */
function stepsOf(view) {
  const { run } = view;
  const isWanted = (event) => view.detail !== KEY_STEPS || !run.ofOtherKeys.has(event);
  const steps = run.slice.filter(isWanted).slice(0, run.state.decisive > 0 ? undefined : view.detail);
  const senders = steps.filter((event) => isRemote(run, event) && !isFolded(run, event)).map((event) => run.cause[event]);
  return new Set([...steps, ...senders.filter(isWanted), ...view.unfolded].filter((event) => event >= 0));
}

/** Returns whether an event is a TCP segment that the page does not list. */
function isFolded(run, event) {
  return !byId("segments").checked && run.isSegment(event);
}

/** Returns the rows to draw, each an event or a fold of the events from one index up to another. */
function rowsOf(view) {
  const { run, selected } = view;
  const shown = stepsOf(view).add(selected);
  if (isRemote(run, selected) && !isFolded(run, selected)) {
    shown.add(run.cause[selected]);
  }
  if (view.detail === 0) {
    const first = (Math.floor(selected / UNFOLDED) - 1) * UNFOLDED;
    range(first, Math.min(run.count, first + 3 * UNFOLDED)).filter((event) => !isFolded(run, event)).forEach((event) => shown.add(event));
  }
  const rows = [];
  let next = 0;
  let top = 0;
  for (const event of [...shown, run.count].filter((one) => one >= 0).sort((a, b) => a - b)) {
    if (event > next) {
      rows.push({ from: next, to: event, top });
      top += FOLD_HEIGHT;
    }
    if (event < run.count) {
      rows.push({ event, top });
      top += ROW_HEIGHT;
    }
    next = event + 1;
  }
  return { rows, height: top };
}

async function drawSlice(view) {
  const { run, selected } = view;
  const { rows, height } = rowsOf(view);
  const events = rows.filter((row) => row.event !== undefined);
  for (const row of events) {
    row.text = await run.text(row.event);
  }
  if (view.selected !== selected) {
    return;
  }
  const lanes = lanesOf(view, events);
  const hadFocus = byId("steps").contains(document.activeElement);
  byId("slice").style.setProperty("--graph", lanes.width + "px");
  byId("lanes").replaceChildren(...lanes.nodes.map((node) => laneName(run, node, lanes)));
  byId("steps").replaceChildren(...rows.map((row) => (row.event === undefined ? foldRow(view, row) : eventRow(view, row))), graph(run, events, lanes, height));
  if (hadFocus) {
    byId("steps").querySelector("[aria-current]").focus({ preventScroll: true });
  }
}

/** Scrolls the slice, but not the page, to the selected row. */
function revealSelectedRow() {
  const pane = byId("slice");
  const row = pane.querySelector("[aria-current]");
  const room = pane.clientHeight - byId("lanes").offsetHeight - ROW_HEIGHT;
  if (row && (row.offsetTop < pane.scrollTop || row.offsetTop > pane.scrollTop + room)) {
    pane.scrollTop = row.offsetTop - room / 2;
  }
}

function lanesOf(view, rows) {
  const { run } = view;
  const active = rows.flatMap((row) => [run.node[row.event], run.from[row.event]]);
  const nodes = [...new Set([...run.state.nodes.filter((node) => node < run.replicas), ...active])].filter((node) => node >= 0).sort((a, b) => a - b);
  const step = Math.min(44, (document.querySelector("main").clientWidth * 0.3) / Math.max(1, nodes.length));
  const places = new Map(nodes.map((node, lane) => [node, (lane + 0.5) * step]));
  return { nodes, step, width: nodes.length * step, x: (node) => places.get(node) };
}

function laneName(run, node, lanes) {
  const text = hasKinds(run) ? run.nodes[node] : lanes.step < 32 ? String(node) : run.nodes[node].replace(" ", "\n");
  const name = element("span", lanes.step < 12 ? "" : text, hasKinds(run) ? "named" : "");
  // the line of a vertical name is as wide as its lane, which centres it
  name.style.lineHeight = hasKinds(run) ? lanes.step + "px" : "";
  const behaviours = run.byzantine.filter((period) => period.node === node).map((period) => period.behaviour);
  name.title = run.nodes[node] + (behaviours.length > 0 ? ", Byzantine: " + behaviours.join(", ") : "");
  if (behaviours.length > 0) {
    name.append(element("b", lanes.step < 32 ? "\n⚠" : "\n⚠ Byz.", "byzantine"));
  }
  name.style.width = lanes.step + "px";
  return name;
}

function eventRow(view, { event, text }) {
  const { run } = view;
  const notes = [...run.notes(event)];
  const isAction = run.node[event] < 0;
  const row = button("", () => view.select(event), isAction && notes.length > 0 ? "step fault" : "step");
  const { type, name } = run.kinds[run.kind[event]];
  const title = element("span");
  const emitted = run.state.decisive > 0 && !byId("segments").checked && notes.length > 0 ? 0 : hasKinds(run) ? notes.findIndex((note) => note.startsWith("emits ")) : -1;
  if (emitted >= 0) {
    title.append(element("b", notes.splice(emitted, 1)[0]));
  } else if (type === "MESSAGE") {
    const label = element("b", name);
    label.style.color = kindColour(run, event);
    if (marksOf(run, event) !== "") {
      title.append(element("mark", (run.label(event).marks === "" ? "" : "⚠ ") + marksOf(run, event)));
    }
    title.append(label, element("code", text.startsWith(name) ? text.slice(name.length) : " " + text));
  } else {
    title.append(element("b", isAction ? (notes.shift() ?? name) : type === "TIMER" ? "timer " + name : "start"));
  }
  const differences = run.label(event).marks === "" ? [] : run.deviations(event).slice(0, 1);
  const effects = [...differences, ...notes, ...changeSummary(run, event), ...(byId("segments").checked ? sendSummary(run, event) : [])].join("; ");
  const subject = isAction ? "" : nodeName(run, run.node[event], event, run.label(event).handler) + (effects === "" ? "" : ": ");
  const isViolation = run.violation && !run.violation.isAtEnd && event === run.focus;
  const outcome = element("span", (isViolation ? "✗ " + run.violation.name + " · " : "") + subject + effects, isViolation ? "bad" : "");
  row.append(element("time", seconds(run.time[event]) + "\n#" + run.number[event]), title, outcome);
  row.title = title.textContent + "\n" + outcome.textContent;
  row.dataset.event = run.number[event];
  if (event === view.selected) {
    row.setAttribute("aria-current", "true");
  }
  return row;
}

function sendSummary(run, event) {
  const names = new Set(run.deliveriesOf(event).filter((delivery) => isRemote(run, delivery)).map((delivery) => (run.label(delivery).marks + " " + run.kinds[run.kind[delivery]].name).trim()));
  run.undeliveredBy(event).forEach((message) => names.add(message.name));
  return [...(names.size === 0 ? [] : ["sends " + [...names].join(", ")]), ...new Set(run.withheldBy(event).map((message) => message.text))];
}

function foldRow(view, { from, to }) {
  const { run } = view;
  const counts = new Uint32Array(run.kinds.length);
  run.kind.subarray(from, to).forEach((kind) => counts[kind]++);
  const common = range(0, counts.length).filter((kind) => counts[kind] > 0).sort((a, b) => counts[b] - counts[a]).slice(0, 3);
  const unfold = () => {
    const events = to === run.count ? range(from, Math.min(to, from + UNFOLDED)) : range(Math.max(from, to - UNFOLDED), to);
    view.unfolded = [...view.unfolded, ...events].slice(-MAX_ROWS);
    drawSlice(view);
  };
  return button("+ " + counted(to - from, "event") + ": " + common.map((kind) => run.kinds[kind].name).join(", "), unfold, "fold");
}

function shape(name, attributes) {
  const created = document.createElementNS("http://www.w3.org/2000/svg", name);
  Object.entries(attributes).forEach(([key, value]) => created.setAttribute(key, value));
  return created;
}

function kindColour(run, event) {
  return run.palette[run.kind[event] % run.palette.length];
}

function graph(run, rows, lanes, height) {
  const svg = shape("svg", { width: lanes.width, height, "aria-hidden": true });
  svg.style.left = TIME_WIDTH + "px";
  const y = new Map(rows.map((row) => [row.event, row.top + 13]));
  const yAt = (time) => y.get(rows.find((row) => run.time[row.event] >= time)?.event) ?? height;
  const lane = (node, top, bottom, style) => lanes.x(node) !== undefined && svg.append(shape("path", { d: `M${lanes.x(node)} ${top}V${bottom}`, class: style }));
  lanes.nodes.forEach((node) => lane(node, 0, height, "lane"));
  run.roles.forEach((span) => lane(span.node, yAt(span.from), yAt(span.to), "role"));
  run.byzantine.forEach((span) => lane(span.node, yAt(span.from), yAt(span.to), "byzantine"));
  run.down.forEach((span) => lane(span.node, yAt(span.from), yAt(span.to), "down"));
  for (const { event } of rows.filter((row) => run.node[row.event] >= 0)) {
    const [x, top] = [lanes.x(run.node[event]), y.get(event)];
    if (isRemote(run, event)) {
      svg.append(arrowShape(lanes.x(run.from[event]), y.get(run.cause[event]), x, top, kindColour(run, event), run.label(event).marks !== ""));
    } else if (run.from[event] >= 0 && run.kinds[run.kind[event]].type === "MESSAGE" && y.has(run.cause[event])) {
      const sent = y.get(run.cause[event]);
      svg.append(shape("path", { d: `M${x} ${sent}Q${x - 20} ${(sent + top) / 2} ${x} ${top}`, stroke: kindColour(run, event), fill: "none" }));
    }
    const missing = [...run.undeliveredBy(event).filter((message) => message.isLost || isHeld(message)), ...run.withheldBy(event)];
    for (const lost of missing.filter((message) => lanes.x(message.to) !== undefined)) {
      svg.append(shape("path", { d: `M${x} ${top}l${(lanes.x(lost.to) - x) * 0.75} 18m-3 -3l6 6m0 -6l-6 6`, class: "lost" }));
    }
    const isViolation = run.violation && !run.violation.isAtEnd && event === run.focus;
    svg.append(shape("circle", { cx: x, cy: top, r: isViolation ? 6 : 3.5, class: isViolation ? "bad" : "" }));
  }
  return svg;
}

/** Returns the arrow of a message, which is dashed if the event that sent it is folded. One that deviates is thick, with a warning sign. */
function arrowShape(fromX, sentY, x, y, colour, deviates) {
  const fromY = sentY ?? y - 14;
  const length = Math.hypot(x - fromX, y - fromY);
  const [dx, dy] = [((x - fromX) / length) * 4, ((y - fromY) / length) * 4];
  const group = shape("g", { stroke: colour, fill: colour });
  group.append(
    shape("path", { d: `M${fromX} ${fromY}L${x - dx} ${y - dy}`, "stroke-dasharray": sentY === undefined ? "3 3" : "none" }),
    shape("path", { d: `M${x - dx} ${y - dy}l${-1.7 * dx - 0.6 * dy} ${-1.7 * dy + 0.6 * dx}l${1.2 * dy} ${-1.2 * dx}z` }),
  );
  if (deviates) {
    const sign = shape("text", { x: x - 5 * dx, y: y - 5 * dy + 4 });
    sign.textContent = "⚠";
    group.setAttribute("class", "deviating");
    group.append(sign);
  }
  return group;
}
