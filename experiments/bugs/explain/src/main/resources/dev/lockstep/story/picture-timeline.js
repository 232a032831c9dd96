// Handles navigation in the timeline: wheel, drag, pinch, keys and buttons.

function zoom(view, factor, x) {
  const at = view.timeAt(x === undefined ? (view.left + view.width) / 2 : x);
  const whole = (view.run.end - view.run.start) * 1.1 + 1000;
  const width = Math.max(200, Math.min(whole, (view.to - view.from) * factor));
  const part = (at - view.from) / (view.to - view.from);
  view.from = at - part * width;
  view.to = view.from + width;
  pan(view, 0);
}

function pan(view, time) {
  const width = view.to - view.from;
  const from = Math.max(view.run.start - width * 0.9, Math.min(view.run.end - width * 0.1, view.from + time));
  view.from = from;
  view.to = from + width;
  view.redraw();
}

/** Brings an event into view, with the send of its message and about thirty events of context. */
function bringIntoView(view, event) {
  const { run } = view;
  const cause = run.cause[event];
  const sent = cause >= 0 && run.kinds[run.kind[event]].type === "MESSAGE" ? run.time[cause] : Infinity;
  const before = Math.min(sent, run.time[Math.max(0, event - 30)]);
  const after = run.time[Math.min(run.count - 1, event + 10)];
  const width = Math.min(Math.max(after - before, 2000), 4e9) * 1.3;
  view.from = run.time[event] - width * 0.7;
  view.to = view.from + width;
}

/** Sets the initial view to the time range of the causal trace of a failure, and at least thirty events. */
function beginWithStory(view) {
  const { run } = view;
  const times = [...document.querySelectorAll("#story button")].map((sentence) => Number(sentence.dataset.time));
  const from = Math.max(run.start, Math.min(...times, run.time[Math.max(0, firstAt(run, run.violation.time) - 30)]));
  const width = Math.max(2000, run.violation.time - from);
  if (width < (run.end - run.start) * 0.7) {
    view.from = from - width * 0.06;
    view.to = run.violation.time + width * 0.12;
  }
}

/** Centres on the conflicting operations, and fades the events that they did not cause. */
function beginWithConflict(view) {
  const { run } = view;
  const from = Math.max(run.start, Math.min(...run.conflict.map((operation) => operation.from)));
  const width = Math.max(2000, run.violation.time - from);
  view.from = from - width * 0.1;
  view.to = run.violation.time + width * 0.1;
  view.past = new Uint8Array(run.count);
  run.conflict.forEach((operation) => operation.events.forEach((event) => (view.past[run.earlier + event] = 1)));
}

/** Returns the event or mark under a point, or -1. */
function eventAt(view, x, y) {
  const { run } = view;
  const mark = view.shownMarks.find((shown) => Math.hypot(shown.x - x, shown.y - y) < 9 && shown.mark.event >= 0);
  if (mark) {
    return mark.mark.event;
  }
  let best = -1;
  let nearest = view.isDense ? Infinity : 12;
  const first = firstAt(run, view.isDense ? view.timeAt(x - 2) : view.from);
  const last = view.isDense ? firstAt(run, view.timeAt(x + 2)) : Math.min(run.count, firstAt(run, view.to) + 400);
  for (let i = first; i < last; i++) {
    const lane = view.laneOf[run.node[i]];
    if (lane >= 0 && isShown(view, i)) {
      const end = { x: view.x(run.time[i]), y: view.y(lane) };
      const start = view.isDense ? null : origin(view, i);
      const distance = Math.min(Math.hypot(end.x - x, end.y - y), start === null ? Infinity : 3 + distanceTo(start, end, x, y));
      if (distance < nearest) {
        nearest = distance;
        best = i;
      }
    }
  }
  return best;
}

function distanceTo(start, end, x, y) {
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  const part = Math.max(0, Math.min(1, ((x - start.x) * dx + (y - start.y) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(start.x + part * dx - x, start.y + part * dy - y);
}

function followPointers(view) {
  const { canvas } = view;
  const fingers = new Map();
  let moved = 0;
  const place = (event) => {
    const box = canvas.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  };
  const inOverview = (point) => point.y > view.height - OVERVIEW;
  const jump = (x) => {
    const middle = view.run.start + ((x - view.left) / (view.width - view.left - 4)) * (view.run.end - view.run.start);
    pan(view, middle - (view.from + view.to) / 2);
  };
  canvas.addEventListener("pointerdown", (event) => {
    canvas.setPointerCapture(event.pointerId);
    fingers.set(event.pointerId, place(event));
    moved = 0;
    if (inOverview(place(event))) {
      jump(place(event).x);
    }
  });
  canvas.addEventListener("pointermove", (event) => {
    const before = fingers.get(event.pointerId);
    if (before === undefined) {
      return;
    }
    const now = place(event);
    moved += Math.abs(now.x - before.x) + Math.abs(now.y - before.y);
    const other = [...fingers].find(([id]) => id !== event.pointerId);
    fingers.set(event.pointerId, now);
    if (inOverview(before)) {
      jump(now.x);
    } else if (other) {
      const [old, spread] = [Math.abs(before.x - other[1].x), Math.abs(now.x - other[1].x)];
      zoom(view, Math.max(20, old) / Math.max(20, spread), (now.x + other[1].x) / 2);
    } else if (moved > 4) {
      pan(view, ((before.x - now.x) / (view.width - view.left)) * (view.to - view.from));
    }
  });
  const release = (event) => {
    const at = fingers.get(event.pointerId);
    fingers.delete(event.pointerId);
    if (event.type === "pointerup" && at && moved <= 4 && !inOverview(at)) {
      view.past = null;
      view.select(eventAt(view, at.x, at.y), false);
      view.redraw();
    }
  };
  canvas.addEventListener("pointerup", release);
  canvas.addEventListener("pointercancel", release);
  canvas.addEventListener("dblclick", (event) => zoom(view, 0.2, place(event).x));
  canvas.addEventListener("wheel", (event) => {
    event.preventDefault();
    if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      pan(view, ((event.deltaX || event.deltaY) / view.width) * (view.to - view.from));
    } else {
      zoom(view, Math.pow(1.0025, Math.max(-300, Math.min(300, event.deltaY))), place(event).x);
    }
  }, { passive: false });
}

function timelineKeys(view) {
  return {
    "+": () => zoom(view, 0.5),
    "=": () => zoom(view, 0.5),
    "-": () => zoom(view, 2),
    0: () => (view.whole(), view.redraw()),
    ArrowLeft: () => pan(view, -(view.to - view.from) / 5),
    ArrowRight: () => pan(view, (view.to - view.from) / 5),
    Escape: () => ((view.past = null), view.redraw()),
  };
}

function followTimeline(view) {
  let isWaiting = false;
  view.redraw = () => {
    if (!isWaiting && !byId("timeline").hidden) {
      isWaiting = true;
      requestAnimationFrame(() => {
        isWaiting = false;
        draw(view);
      });
    }
  };
  byId("in").addEventListener("click", () => zoom(view, 0.4));
  byId("out").addEventListener("click", () => zoom(view, 2.5));
  byId("all").addEventListener("click", () => (view.whole(), view.redraw()));
  if (hasKinds(view.run)) {
    byId("nodes").placeholder = view.run.nodes[0];
  }
  byId("nodes").addEventListener("input", (event) => {
    view.show(nodesOf(event.target.value, view.run));
    view.redraw();
  });
  measure(view);
  listKinds(view);
  followPointers(view);
  // redraw before the new size is painted, so that the canvas never appears stretched
  new ResizeObserver(() => byId("timeline").hidden || draw(view)).observe(view.canvas.parentElement);
}

/** Sets the initial range of the timeline. */
function openTimeline(view) {
  view.past = null;
  if (view.run.conflict.length > 0) {
    beginWithConflict(view);
  } else if (view.run.violation) {
    beginWithStory(view);
  }
}

/** Parses a node list such as {@code 0-4, 7} or {@code zookeeper, worker-1}. An empty list selects all nodes. */
function nodesOf(text, run) {
  const all = run.nodes.map((name, node) => node);
  const names = hasKinds(run) ? (text.match(/[a-z][\w-]*/gi) ?? []) : [];
  const isNamed = (node, name) => (run.nodes[node] + " ").startsWith(/-\d+$/.test(name) ? name + " " : name);
  const wanted = new Set(all.filter((node) => names.some((name) => isNamed(node, name))));
  for (const part of names.reduce((rest, name) => rest.replace(name, ""), text).matchAll(/(\d+)(?:\s*-\s*(\d+))?/g)) {
    const last = Math.min(part[2] === undefined ? Number(part[1]) : Number(part[2]), run.nodes.length - 1);
    for (let node = Number(part[1]); node <= last; node++) {
      wanted.add(node);
    }
  }
  return wanted.size === 0 ? all : all.filter((node) => wanted.has(node));
}

function listKinds(view) {
  const list = byId("kinds").querySelector("ul");
  const palette = colours().kinds;
  view.run.kinds.forEach((kind, i) => {
    const item = document.createElement("li");
    const label = document.createElement("label");
    const box = document.createElement("input");
    const dot = document.createElement("i");
    box.type = "checkbox";
    box.checked = true;
    dot.style.background = palette[i % palette.length];
    box.addEventListener("change", () => {
      box.checked ? view.hidden.delete(i) : view.hidden.add(i);
      view.redraw();
    });
    label.append(box, dot, kind.name + " · " + kind.count.toLocaleString("en"));
    item.append(label);
    list.append(item);
  });
}
