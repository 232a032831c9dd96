// Starts the page, and handles the selection of an event: tabs, the scrubber, playback, search and keys.

const STEP_MILLIS = 700;
const EVENT_MILLIS = 150;

function notify(text) {
  byId("note").textContent = text;
  byId("note").hidden = text === "";
}

function showTab(view, name) {
  for (const tab of document.querySelectorAll("[role=tab]")) {
    const panel = tab.getAttribute("aria-controls");
    tab.setAttribute("aria-selected", panel === name);
    byId(panel).hidden = panel !== name;
  }
  revealSelectedRow();
  view.redraw();
}

/** Selects an event in all parts of the page. The timeline moves to it, unless it was clicked there. */
async function select(view, event, movesTimeline = true) {
  const { run } = view;
  if (event < 0 || event >= run.count) {
    return;
  }
  notify("");
  view.selected = event;
  view.past = causalPast(run, event);
  byId("scrubber").value = event;
  byId("scrubber").setAttribute("aria-valuetext", "event " + run.number[event]);
  if (movesTimeline) {
    bringIntoView(view, event);
  }
  view.redraw();
  drawState(view);
  document.querySelectorAll("#story button").forEach((line) => line.setAttribute("aria-current", Number(line.dataset.event) === run.number[event]));
  await Promise.all([describe(view), drawSlice(view)]);
  if (view.selected === event) {
    revealSelectedRow();
    document.documentElement.dataset.selected = run.number[event];
  }
}

/** Selects an event by its number, and adds the jump to the browser's history. */
function selectNumber(view, number, note = "") {
  const event = view.run.indexOf(number);
  if (event >= 0 && event !== view.selected) {
    history.replaceState(null, "", "#event-" + view.run.number[view.selected]);
    history.pushState(null, "", "#event-" + number);
    view.select(event);
  }
  notify(event < 0 ? "Event " + number + " is not in this page." : note);
}

/** Returns the nearest step before or after an event, or -1. */
function nearestStep(view, event, direction) {
  if (view.detail === 0) {
    return event + direction < view.run.count ? event + direction : -1;
  }
  return [...stepsOf(view)].sort((a, b) => direction * (a - b)).find((step) => direction * (step - event) > 0) ?? -1;
}

function pause(view) {
  clearInterval(view.playback);
  view.playback = undefined;
  byId("play").textContent = "play";
}

function togglePlayback(view) {
  if (view.playback !== undefined) {
    pause(view);
    return;
  }
  const advance = () => (nearestStep(view, view.selected, 1) < 0 ? pause(view) : view.move(1));
  view.select(nearestStep(view, nearestStep(view, view.selected, 1) < 0 ? -1 : view.selected, 1));
  view.playback = setInterval(advance, view.detail === 0 ? EVENT_MILLIS : STEP_MILLIS);
  byId("play").textContent = "pause";
}

function followKeys(view) {
  const keys = {
    ...timelineKeys(view),
    ArrowUp: () => view.move(-1),
    ArrowDown: () => view.move(1),
    ",": () => view.select(view.selected - 1),
    ".": () => view.select(view.selected + 1),
    " ": () => togglePlayback(view),
    c: () => view.select(view.run.cause[view.selected]),
    n: () => leap(view, 1),
    p: () => leap(view, -1),
    "/": () => byId("search").focus(),
  };
  document.addEventListener("keydown", (event) => {
    const isTaken = event.target.matches(event.key === " " ? "input, select, summary, button:not(.step)" : "input, select, pre");
    if (!isTaken && !event.ctrlKey && !event.metaKey && !event.altKey && keys[event.key]) {
      event.preventDefault();
      keys[event.key]();
    }
  });
}

/** Adds the fields that a restart lost to its sentence in the summary. Elements of collections are left to the event's panel. */
function annotateRestarts(run) {
  const lines = new Map([...document.querySelectorAll("#story button")].reverse().map((line) => [run.indexOf(Number(line.dataset.event)), line]));
  lines.forEach((line, event) => {
    const lost = run.notes(event).filter((note) => /^does not restore [\w.]+,/.test(note));
    line.lastElementChild.append(...lost.map((note) => element("small", "  " + note)));
  });
}

function followControls(view) {
  document.querySelectorAll("[role=tab]").forEach((tab) => tab.addEventListener("click", () => showTab(view, tab.getAttribute("aria-controls"))));
  document.querySelectorAll("#story button").forEach((line) => line.addEventListener("click", () => view.selectNumber(Number(line.dataset.event))));
  byId("back").addEventListener("click", () => view.move(-1));
  byId("forward").addEventListener("click", () => view.move(1));
  byId("play").addEventListener("click", () => togglePlayback(view));
  byId("scrubber").max = view.run.count - 1;
  byId("scrubber").addEventListener("input", (event) => {
    pause(view);
    view.select(Number(event.target.value));
  });
  byId("detail").addEventListener("change", (event) => {
    view.detail = Number(event.target.value);
    view.unfolded = [];
    view.select(view.selected);
  });
  byId("segments").addEventListener("change", () => view.select(view.selected, false));
  byId("fields").addEventListener("input", () => drawState(view));
  let searching = Promise.resolve();
  byId("search").addEventListener("input", (event) => (searching = search(view, event.target.value)));
  byId("controls").addEventListener("submit", (event) => {
    event.preventDefault();
    searching.then(() => leap(view, 1));
  });
  addEventListener("hashchange", () => view.select(eventInAddress(view.run)));
  addEventListener("resize", () => drawSlice(view));
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
    view.run.palette = colours().kinds;
    view.select(view.selected, false);
  });
}

/** Scrolls the summary, but not the page, until the selected sentences are visible. */
function revealSelectedSentence() {
  const line = [...document.querySelectorAll("#story [aria-current=true]")].at(-1);
  byId("summary").scrollTop += Math.max(0, (line?.getBoundingClientRect().bottom ?? 0) + 40 - byId("summary").getBoundingClientRect().bottom);
}

function eventInAddress(run) {
  return run.indexOf(Number(/^#event-(\d+)$/.exec(location.hash)?.[1]));
}

async function begin() {
  if (typeof DecompressionStream === "undefined") {
    notify("The diagram requires a browser from 2023 or later. The causal trace is still available.");
    return;
  }
  const run = await readRun();
  run.palette = colours().kinds;
  const view = makeView(run, document.querySelector("canvas"));
  byId("detail").value = run.slice.length === 0 ? 0 : byId("detail").value;
  Object.assign(view, { detail: Number(byId("detail").value), unfolded: [], expanded: new Set() });
  view.select = (event, movesTimeline) => select(view, event, movesTimeline);
  view.selectNumber = (number, note) => selectNumber(view, number, note);
  view.move = (direction) => view.select(nearestStep(view, view.selected, direction));
  followTimeline(view);
  followControls(view);
  followKeys(view);
  listOrigins(view);
  byId("folding").hidden = run.state.decisive === 0;
  byId("segments").checked = run.state.decisive === 0;
  const linked = eventInAddress(run);
  const opening = [linked, run.decisive, run.focus, run.count - 1].find((event) => event >= 0);
  if (run.byzantine.length > 0) {
    annotateRestarts(run);
  }
  // a failure opens on its causal trace, and so does an application, whose messages are only TCP segments
  showTab(view, linked < 0 && (run.violation || (hasKinds(run) && run.replicas === run.nodes.length)) ? "summary" : "slice");
  await view.select(opening ?? -1, linked >= 0);
  revealSelectedSentence();
  if (linked < 0) {
    openTimeline(view);
  }
  document.documentElement.dataset.drawn = run.count;
}

begin().catch((failure) => notify("The diagram could not be drawn: " + failure.message));
