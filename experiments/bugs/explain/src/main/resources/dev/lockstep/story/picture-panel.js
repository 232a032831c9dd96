// The details of the selected event, the messages in flight, the origins of values, and search.

const MAX_LISTED = 30;

const byId = (id) => document.getElementById(id);

/** Creates an element. Text from a run enters the page only as text content. */
function element(name, text = "", className = "") {
  const created = document.createElement(name);
  created.textContent = text;
  if (className !== "") {
    created.className = className;
  }
  return created;
}

function button(text, action, className) {
  const created = element("button", text, className);
  created.type = "button";
  created.addEventListener("click", action);
  return created;
}

/** Returns a list entry that leads to an event. */
function lineOf(view, event, label, text) {
  const item = element("li");
  const link = button("", () => view.selectNumber(view.run.number[event]));
  link.append(element("time", label), element("span", text));
  link.title = text;
  item.append(link);
  return item;
}

function nameOf(run, event) {
  const kind = run.kinds[run.kind[event]];
  const node = nodeName(run, run.node[event], event, run.label(event).handler);
  if (kind.type === "MESSAGE") {
    return node + " receives " + kind.name + " from " + (run.from[event] < 0 ? "outside" : isRemote(run, event) ? nodeName(run, run.from[event], run.cause[event], marksOf(run, event)) : "itself");
  }
  return kind.type === "TIMER" ? node + ": timer " + kind.name + " expires" : kind.type === "START" ? node + " starts" : kind.name;
}

/** Returns the messages that were sent up to an event and not yet handled, and those that it sent and that were lost. */
function messagesAfter(run, event) {
  const messages = [];
  for (let later = event + 1; later < run.count; later++) {
    if (run.causeNumber[later] <= run.number[event] && run.from[later] >= 0 && run.kinds[run.kind[later]].type === "MESSAGE") {
      messages.push({ cause: run.causeNumber[later], from: run.from[later], to: run.node[later], delivery: later });
    }
  }
  const isPending = (message) => message.cause === run.number[event] || (message.cause < run.number[event] && message.until >= run.time[event]);
  return [...messages, ...run.state.undelivered.filter(isPending)];
}

async function messageLines(view, messages, label) {
  const { run } = view;
  const lines = [];
  for (const message of messages.slice(0, MAX_LISTED)) {
    const route = run.nodes[message.from] + " → " + (message.to === message.from ? "itself" : run.nodes[message.to]);
    const text = message.text ?? ((await run.text(message.delivery)) || run.kinds[run.kind[message.delivery]].name);
    const remark = message.outcome ?? marksOf(run, message.delivery);
    lines.push(lineOf(view, message.delivery ?? run.indexOf(message.cause), label(message), route + (remark ? " (" + remark + ")" : "") + ": " + text));
  }
  return messages.length > MAX_LISTED ? [...lines, element("li", "and " + (messages.length - MAX_LISTED) + " more")] : lines;
}

async function describe(view) {
  const { run, selected } = view;
  const cause = run.cause[selected];
  const showsSegments = byId("segments").checked;
  const messages = showsSegments ? messagesAfter(run, selected) : [];
  const inFlight = messages.filter((message) => !message.isLost || message.until > run.time[selected]);
  const content = await run.text(selected);
  const sentLines = await messageLines(view, messages.filter((message) => message.cause === run.number[selected]), () => "sends");
  const flightLines = await messageLines(view, inFlight, (message) => isHeld(message) ? "held" : "+" + duration((message.until ?? run.time[message.delivery]) - run.time[selected]));
  if (view.selected !== selected) {
    return;
  }
  const delay = cause >= 0 && isRemote(run, selected) ? ", sent " + duration(run.time[selected] - run.time[cause]) + " before" : "";
  const isMessage = run.kinds[run.kind[selected]].type === "MESSAGE" && !isFolded(run, selected);
  const ending = run.violation && selected === run.focus && selected === run.count - 1 ? [run.violation.hasNode ? "✗ The violation ends the run, possibly before this handler has finished." : "✗ The check fails after this event, which is the last of the run."] : [];
  byId("event").hidden = false;
  byId("event-name").textContent = isFolded(run, selected) ? run.nodes[run.node[selected]] : nameOf(run, selected);
  byId("event-time").textContent = "event " + run.number[selected] + " at " + (run.time[selected] / 1e9).toFixed(9) + " s" + delay;
  byId("event-text").textContent = [...(isMessage ? [content || "(content left out)"] : []), ...run.deviations(selected), ...run.notes(selected), ...ending].join("\n");
  byId("event").classList.toggle("tall", run.byzantine.length > 0);
  byId("links").replaceChildren(...(cause < 0 || isFolded(run, cause) ? [] : [lineOf(view, cause, "caused by", nameOf(run, cause))]), ...sentLines);
  const isComplete = selected >= run.earlier && run.state.recorded.has(run.number[selected]);
  byId("flight-title").textContent = (isComplete ? "" : "At least ") + counted(inFlight.length, "message") + " in flight";
  byId("flight-title").hidden = byId("flight").hidden = !showsSegments;
  byId("flight").replaceChildren(...flightLines);
}

function listOrigins(view) {
  const { run } = view;
  for (const origin of run.state.origins) {
    const list = element("ol");
    for (const hop of origin.hops) {
      const event = run.indexOf(hop.event);
      list.append(lineOf(view, event, seconds(run.time[event]), hop.text));
    }
    byId("origins").append(element("h2", "Origin of " + origin.value), list);
  }
}

/** Searches event names, contents, protocol events and writes. A newer search supersedes an older one. */
async function search(view, text) {
  const { run } = view;
  const wanted = text.trim().toLowerCase();
  const ticket = (view.ticket = (view.ticket || 0) + 1);
  view.found = [];
  byId("found").textContent = "";
  if (wanted === "") {
    return;
  }
  // The violation's key k1 is not found in k10, or where a write to another key only moves it within a table.
  const isKey = wanted === run.state.key?.toLowerCase();
  const pattern = new RegExp((isKey ? "(?<!\\w)" : "") + wanted.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&") + (isKey ? "(?!\\w)" : ""), "i");
  const found = new Set(run.marks.filter((mark) => mark.event >= 0 && pattern.test(mark.text)).map((mark) => mark.event));
  for (const [number, notes] of Object.entries(run.state.notes)) {
    if (notes.some((note) => pattern.test(note))) {
      found.add(run.indexOf(Number(number)));
    }
  }
  for (const [number, writes] of isKey ? [] : run.state.writesOf) {
    if (writes.some((write) => write.text !== undefined && pattern.test(write.variable.path + " " + write.text))) {
      found.add(run.indexOf(number));
    }
  }
  found.add(run.indexOf(Number(/^#(\d+)$/.exec(wanted)?.[1])));
  found.delete(-1);
  const named = run.kinds.map((kind) => pattern.test(kind.name));
  for (let start = 0; start < run.count && found.size < 100000; start += run.block) {
    const texts = await run.textsAround(start);
    if (ticket !== view.ticket) {
      return;
    }
    texts.forEach((content, i) => {
      if (named[run.kind[start + i]] || marksOf(run, start + i).includes(wanted) || pattern.test(content)) {
        found.add(start + i);
      }
    });
    byId("found").textContent = found.size.toLocaleString("en") + " …";
  }
  view.found = [...found].sort((a, b) => a - b);
  byId("found").textContent = found.size === 0 ? "nothing found" : found.size.toLocaleString("en") + " found";
}

/** Moves to the next or previous search result. */
function leap(view, step) {
  const { found } = view;
  if (found.length > 0) {
    const next = step > 0 ? found.find((event) => event > view.selected) : found.filter((event) => event < view.selected).pop();
    const event = next === undefined ? found[step > 0 ? 0 : found.length - 1] : next;
    view.select(event);
    byId("found").textContent = (found.indexOf(event) + 1).toLocaleString("en") + " of " + found.length.toLocaleString("en");
  }
}
