// The state of the nodes side by side: one column per node, and one group of rows for its fields and for each collection.

const SHOWN_MARKED = 6;
const SHOWN_ELEMENTS = 3;
const SHOWN_FILES = 20;
const MAX_GROUP_ROWS = 400;
const naturalOrder = new Intl.Collator("en", { numeric: true }).compare;

/** Decodes the variables, and indexes their writes by event number. */
function decodeState(state) {
  state.recorded = new Set(state.recorded);
  state.writesOf = new Map();
  state.unsynced = new Map();
  state.rank = new Map(state.keyFields.map((path, rank) => [path, rank]));
  for (const variable of state.variables) {
    const numbers = variable.writes;
    variable.path = state.strings[variable.path];
    variable.writes = [];
    for (let i = 0, number = 0; i < numbers.length; i += 3) {
      number += numbers[i];
      const [isExact, isTraced] = [1, 2].map((flag) => (numbers[i + 2] & flag) !== 0);
      const write = { variable, number, text: state.strings[numbers[i + 1]], before: variable.writes.at(-1)?.text, isExact, isTraced };
      variable.writes.push(write);
      if (isExact) {
        entry(state.writesOf, number, []).push(write);
      }
    }
    if (variable.section === "UNSYNCED") {
      state.unsynced.set(variable.node + variable.path, variable);
    }
  }
  return state;
}

/** Returns the last write of a variable at or before an event number. */
function writeAt(variable, number) {
  return variable?.writes[firstWhere(variable.writes.length, (i) => variable.writes[i].number > number) - 1];
}

/** Describes an event's changes of key fields, traced values and storage. */
function changeSummary(run, event) {
  const rank = (write) => run.state.rank.get(write.variable.path) ?? Infinity;
  const writes = run.state.writesOf.get(run.number[event]) ?? [];
  const fields = writes.filter((write) => write.variable.section === "FIELD" && rank(write) < Infinity && write.text !== undefined).sort((a, b) => rank(a) - rank(b));
  const data = writes.filter((write) => write.variable.section === "STORAGE" || write.isTraced);
  if (fields.length + data.length === 0) {
    data.push(...writes.filter((write) => write.variable.section === "FIELD" && run.node[event] >= 0));
  }
  return [
    ...fields.map((write) => write.variable.path.split(".").at(-1) + " " + (write.before === undefined ? "" : write.before + " → ") + write.text),
    ...data.sort((a, b) => a.variable.path.length - b.variable.path.length).slice(0, 2).map((write) => (run.node[event] < 0 ? "loses " : write.text === undefined ? "removes " : "writes ") + (write.variable.section === "STORAGE" ? "storage " : "") + write.variable.path),
  ];
}

function groupName(state, { section, path }) {
  const bracket = path.indexOf("[");
  if (section === "STORAGE") {
    return path.startsWith("log[") ? "storage log" : path.startsWith("/") ? "files" : "storage cells";
  }
  return section === "TIMER" ? "timers" : bracket >= 0 ? path.slice(0, bracket) : section === "SIZE" ? path : state.rank.has(path) ? "key fields" : "fields";
}

/** Returns the groups of rows after an event number. A row maps each node to its last write. */
function groupsAt(state, number, nodes, filter) {
  const groups = new Map(["key fields", "files", "storage log", "storage cells", "fields"].map((name) => [name, { name, rows: new Map(), sizes: new Map(), isOpen: true }]));
  const roles = new Map();
  for (const variable of state.variables) {
    const write = nodes.includes(variable.node) && variable.section !== "UNSYNCED" ? writeAt(variable, number) : undefined;
    if (write === undefined) {
      continue;
    }
    const isChanged = write.number === number && write.isExact;
    const onDisk = variable.section === "STORAGE" ? writeAt(state.unsynced.get(variable.node + variable.path), number)?.text : undefined;
    const name = groupName(state, variable);
    if (variable.section === "STATUS") {
      roles.set(variable.node, { write, isChanged: isChanged && (write.text !== "up" || write.before === "down") });
    } else if ((write.text !== undefined || isChanged || onDisk) && (name + " " + variable.path + " " + write.text).toLowerCase().includes(filter)) {
      const group = entry(groups, name, { name, rows: new Map(), sizes: new Map() });
      if (variable.section === "SIZE" && variable.path === name) {
        group.sizes.set(variable.node, write.text);
      } else {
        const row = entry(group.rows, variable.path, { path: variable.path, cells: new Map() });
        row.cells.set(variable.node, { write, isChanged, onDisk });
        row.isTraced ||= write.isTraced;
        row.isChanged ||= isChanged;
        row.isUnsynced ||= onDisk !== undefined;
        group.isTraced ||= write.isTraced;
      }
    }
  }
  const order = (group) => (group.name === "key fields" || state.rank.has(group.name) ? 0 : group.isTraced && !group.isOpen && isTopLevel(group) ? 1 : group.isOpen ? 2 : group.isTraced ? 3 : 4);
  return { roles, groups: [...groups.values()].filter((group) => group.rows.size > 0).sort((a, b) => order(a) - order(b)) };
}

function isTopLevel(group) {
  return !group.name.includes(".");
}

/** Returns the rows to show of a group: those that are changed, traced or unsynced, and the key fields or the end of a log. */
function shownRows(state, group, isExpanded) {
  const rank = (row) => state.rank.get(row.path) ?? state.rank.size;
  const rows = [...group.rows.values()].sort((a, b) => rank(a) - rank(b) || naturalOrder(a.path, b.path));
  const hasEnd = group.name !== "fields" && group.name !== "timers" && (group.isOpen || isTopLevel(group)) && !group.isTraced;
  const usual = group.name === "files" ? rows.slice(0, SHOWN_FILES) : group.name === (state.rank.size > 0 ? "key fields" : "fields") ? rows.slice(0, Math.max(SHOWN_MARKED, state.rank.size)) : hasEnd ? rows.slice(-SHOWN_ELEMENTS) : [];
  const marked = [...rows.filter((row) => row.isTraced).slice(-SHOWN_MARKED), ...rows.filter((row) => row.isChanged).slice(0, SHOWN_MARKED), ...rows.filter((row) => row.isUnsynced).slice(0, SHOWN_MARKED)];
  return isExpanded ? rows.slice(0, MAX_GROUP_ROWS) : rows.filter((row) => usual.includes(row) || marked.includes(row));
}

function drawState(view) {
  const { run, selected } = view;
  const number = run.number[selected];
  const node = run.node[selected];
  const parts = [];
  if (!run.state.recorded.has(number)) {
    const later = [...run.state.recorded].find((other) => other > number && run.indexOf(other) >= 0);
    parts.push(element("p", "The state was not recorded at this event."));
    if (later !== undefined) {
      parts.push(button("Go to the next event with state", () => view.select(run.indexOf(later))));
    }
  } else {
    if (node >= 0 && !run.state.nodes.includes(node)) {
      parts.push(element("p", "The state of " + run.nodes[node] + " was not recorded."));
    }
    parts.push(stateTable(view, run.state.nodes.filter((one) => one < run.replicas)));
    if (node >= run.replicas && run.state.nodes.includes(node)) {
      parts.push(stateTable(view, [node]));
    }
  }
  byId("state-tools").hidden = false;
  byId("state").replaceChildren(...parts);
}

function stateTable(view, nodes) {
  const { run } = view;
  const filter = byId("fields").value.trim().toLowerCase();
  const { roles, groups } = groupsAt(run.state, run.number[view.selected], nodes, filter);
  const table = element("table");
  table.style.minWidth = 8 + 6.5 * nodes.length + "rem";
  const head = table.createTHead().insertRow();
  head.append(element("td"));
  for (const node of nodes) {
    const cell = element("th", run.nodes[node], node === run.node[view.selected] ? "acting" : "");
    const periods = run.periodsAt(node, view.selected);
    if (periods.length > 0) {
      const twins = periods.some((period) => period.hasTwins) ? " (state of the first twin)" : "";
      cell.append(element("div", "⚠ Byzantine: " + periods.map((period) => period.behaviour).join(", ") + twins, "byzantine"));
    }
    if (periods.length === 0 || roles.get(node).write.text !== "up") {
      cell.append(valueButton(view, roles.get(node)));
    }
    head.append(cell);
  }
  groups.forEach((group) => table.append(groupBody(view, group, nodes, filter !== "" || view.expanded.has(group.name))));
  return table;
}

function groupBody(view, group, nodes, isExpanded) {
  const rows = shownRows(view.run.state, group, isExpanded);
  const body = element("tbody");
  const toggle = button(group.name, () => {
    view.expanded[isExpanded ? "delete" : "add"](group.name);
    drawState(view);
  });
  toggle.setAttribute("aria-expanded", isExpanded);
  const hidden = [...group.rows.values()].filter((row) => (row.isChanged || row.isUnsynced) && !rows.includes(row)).length;
  const isPartial = [...group.sizes.values()].some((size) => size?.includes(","));
  toggle.append(element("span", (rows.length < group.rows.size ? " " + rows.length + " of " + counted(group.rows.size, "row") : "") + (hidden > 0 ? " · " + hidden + " more changed or unsynced" : "") + (isPartial ? " · partly recorded" : "")));
  const title = element("th", "", "group");
  title.colSpan = nodes.length + 1;
  title.append(toggle);
  body.insertRow().append(title);
  for (const row of rows) {
    const line = body.insertRow();
    const isElement = row.path.includes("[");
    const values = [...new Set(nodes.map((node) => row.cells.get(node)?.write.text))].filter((text) => text !== undefined);
    const name = element("th");
    (isElement ? row.path.slice(row.path.indexOf("[")) : group.name === "key fields" ? row.path.split(".").at(-1) : row.path).split(/(?=\.)/).forEach((part) => name.append(part, element("wbr")));
    line.dataset.path = name.title = row.path;
    line.append(name);
    for (const cell of nodes.map((node) => row.cells.get(node))) {
      const place = line.insertCell();
      if (cell !== undefined) {
        place.className = isElement && cell.write.text !== undefined ? "variant-" + (values.indexOf(cell.write.text) % 4) : group.name === "files" && cell.write.isTraced ? "variant-3" : "";
        place.append(valueButton(view, cell));
      }
    }
  }
  return body;
}

/** Returns a value that leads to its last write. If the selected event wrote it, it leads to the write before. */
function valueButton(view, { write, isChanged, onDisk }) {
  const target = (isChanged && writeAt(write.variable, write.number - 1)) || write;
  const value = button("", () => view.selectNumber(target.number, target.isExact ? "" : "The value was written at or before this event. The write itself was not recorded."), isChanged ? "value changed" : "value");
  if (isChanged && write.before !== undefined) {
    value.append(element("del", write.before));
  }
  value.append(element("span", write.text ?? "removed"));
  if (onDisk !== undefined) {
    value.append(element("small", "unsynced; on disk: " + onDisk));
  }
  value.title = (write.text ?? "removed") + "\nwritten " + (write.isExact ? "by" : "at or before") + " event " + write.number;
  return value;
}
