(function () {
"use strict";

// User-supplied text enters the page only as text nodes. No string is ever parsed as HTML.

const main = document.getElementById("main");
const chosenBar = document.getElementById("chosen");
const chosen = new Map();
let leave = () => {};
let shown = 0;

// The server's refusal reads the stored token, so that a link without one works in this tab.
const token = new URL(document.currentScript.src).searchParams.get("token");
try {
  sessionStorage.setItem("token", token);
} catch (storageIsBlocked) {
  // the page's own links have the token
}

function h(tag, properties, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(properties || {})) {
    if (name.startsWith("on")) element.addEventListener(name.slice(2), value);
    else if (name === "value" || name === "checked" || name === "disabled" || name === "hidden") element[name] = value;
    else if (value !== null && value !== undefined && value !== false) element.setAttribute(name, value);
  }
  element.append(...children.flat(2).filter(child => child !== null && child !== undefined));
  return element;
}

const BUSY = 503;
const RETRIES = 20;

// A command in a shell can hold the run database for a while, so a read is repeated.
async function ask(path, body, retries = RETRIES) {
  const headers = {Authorization: "Bearer " + token};
  const options = body === undefined ? {headers} : {
    method: "POST", headers: {...headers, "Content-Type": "application/json"}, body: JSON.stringify(body)
  };
  const turn = shown;
  let response;
  try {
    response = await fetch(path, options);
  } catch (offline) {
    throw new Error("The server is not responding. Was it stopped?");
  }
  if (response.status === 401) throw new Error("The server was restarted. Open the URL that it printed.");
  const answer = await response.json();
  if (response.status === BUSY && body === undefined && retries > 0 && turn === shown) {
    if (main.hasAttribute("aria-busy")) main.replaceChildren(h("p", {role: "status"}, answer.error + ". Trying again."));
    await new Promise(done => setTimeout(done, 500));
    return ask(path, body, retries - 1);
  }
  if (!response.ok && !answer.mistakes) throw new Error(answer.error || "status " + response.status);
  return answer;
}

// The edits of the form and the filter of the list last as long as the browser's tab. Without storage, they last until the page is reloaded.
const draft = {scenario: "", edits: {}, filter: {}};
try { Object.assign(draft, JSON.parse(sessionStorage.getItem("draft"))); } catch (unavailable) { /* start empty */ }

function saveDraft() {
  try { sessionStorage.setItem("draft", JSON.stringify(draft)); } catch (unavailable) { /* keep it in memory */ }
}

// The server words every number and verdict. This script only lays them out.
const isActive = job => ["WAITING", "RUNNING"].includes(job.state);
const minute = time => time.slice(0, 16).replace("T", " ");
const link = (href, text) => h("a", {href}, text);
const sessionLink = id => "#/session/" + encodeURIComponent(id);
const withToken = address => address + "&token=" + token;
const reportLink = query => withToken("/report?" + new URLSearchParams(query));

function table(columns, rows) {
  const cells = (row, tag) => row.map((cell, index) => h(tag, {
    class: [columns[index].figure ? "figure" : "", columns[index].optional ? "optional" : ""].join(" ").trim() || null,
    scope: tag === "th" ? "col" : null
  }, cell));
  return h("div", {class: "scroll", tabindex: 0}, h("table", {},
    h("thead", {}, h("tr", {}, cells(columns.map(column => column.name), "th"))),
    h("tbody", {}, rows.map(row => h("tr", {}, cells(row, "td"))))));
}

function facts(values) {
  return h("dl", {class: "facts"}, Object.entries(values).map(([name, value]) =>
    h("div", {}, h("dt", {}, name), h("dd", {}, value))));
}

const toned = ({text, tone}) => h("span", {class: tone.toLowerCase()}, text);

// Returns a table of the server. `row` may change the cells of each row, by header, and `columns` selects and orders them.
function served({columns: all, rows}, columns, row) {
  const shown = columns.map(column => ({...column, figure: all.find(one => one.header === column.name)?.isFigures}));
  return table(shown, rows.map((cells, index) => row(Object.fromEntries(cells.map((cell, at) => [all[at].header, toned(cell)])), index))
    .filter(Boolean).map(cells => shown.map(column => cells[column.name] ?? "")));
}

const optional = (...names) => names.map(name => ({name, optional: true}));

// The blocks with which a report begins. The report has the others too.
const BLOCKS = {
  Banner: ({tone, text}) => h("p", {class: "verdict " + tone.toLowerCase()}, text),
  Prose: ({text}) => h("p", {class: "prose"}, text),
  Table: block => served(block, block.columns.map(column => ({name: column.header})), cells => cells),
  Headlines: ({items}) => h("dl", {class: "headlines"}, items.map(item => h("div", {}, h("dt", {}, item.label), h("dd", {}, item.value), h("dd", {}, item.note))))
};

// ---- selecting two runs to compare

function choice(key, name) {
  return h("input", {
    type: "checkbox", "aria-label": "Compare " + name, checked: chosen.has(key),
    onchange: event => {
      if (event.target.checked) chosen.set(key, name); else chosen.delete(key);
      if (chosen.size > 2) {
        chosen.delete(chosen.keys().next().value);
        document.querySelectorAll("input[data-key]").forEach(box => { box.checked = chosen.has(box.dataset.key); });
      }
      showChosen();
    },
    "data-key": key
  });
}

function showChosen() {
  chosenBar.hidden = chosen.size === 0;
  const keys = [...chosen.keys()];
  chosenBar.replaceChildren(
    h("span", {}, chosen.size === 1 ? "Choose a second run to compare with " + chosen.get(keys[0]) : [...chosen.values()].join("  |  ")),
    h("button", {class: "main", disabled: chosen.size < 2,
      onclick: () => { clearChosen(); location.href = reportLink({run: keys[0], with: keys[1]}); }}, "Compare"),
    h("button", {onclick: clearChosen}, "Clear"));
}

function clearChosen() {
  chosen.clear();
  showChosen();
  document.querySelectorAll("input[data-key]").forEach(box => { box.checked = false; });
}

// ---- the charts of a run in progress

function charts(container) {
  const all = [];
  const scheme = matchMedia("(prefers-color-scheme: dark)");
  const paint = () => all.forEach(chart => chart.draw());
  const fit = () => all.forEach(chart => chart.instance.resize());
  scheme.addEventListener("change", paint);
  window.addEventListener("resize", fit);
  return {
    add(title, unit) {
      const plot = h("div", {class: "plot", role: "img", "aria-label": title});
      container.append(h("figure", {}, h("figcaption", {}, title), plot));
      const chart = {
        instance: echarts.init(plot), series: [],
        draw() {
          const style = getComputedStyle(document.documentElement);
          const color = name => style.getPropertyValue(name).trim();
          this.instance.setOption({
            animation: false, color: [color("--accent"), "#d55e00", "#009e73"],
            grid: {left: 12, right: 20, top: 36, bottom: 28, containLabel: true},
            legend: {top: 0, textStyle: {color: color("--ink")}},
            tooltip: {trigger: "axis", renderMode: "richText", valueFormatter: value => value?.toPrecision(4) + " " + unit},
            xAxis: {type: "value", name: "virtual seconds", nameLocation: "middle", nameGap: 24, splitNumber: plot.clientWidth < 500 ? 3 : 5,
              axisLabel: {color: color("--faint")}, nameTextStyle: {color: color("--faint")}, splitLine: {show: false}},
            yAxis: {type: "value", name: unit, axisLabel: {color: color("--faint")}, nameTextStyle: {color: color("--faint")},
              splitLine: {lineStyle: {color: color("--line")}}},
            // the second line is dashed, so that the first stays visible where they overlap
            series: this.series.map((one, index) => ({type: "line", showSymbol: false, connectNulls: false, lineStyle: {type: index ? "dashed" : "solid"}, ...one}))
          });
        }
      };
      all.push(chart);
      return chart;
    },
    close() {
      scheme.removeEventListener("change", paint);
      window.removeEventListener("resize", fit);
      all.forEach(chart => chart.instance.dispose());
    }
  };
}

// ---- pages

// The arguments that distinguish a session from others of its subject.
const argumentsOf = ({command, kind, subject}) => [kind, subject].reduce((rest, word) => (rest + " ").startsWith(word + " ") ? rest.slice(word.length + 1) : rest, command)
  .replace(/(^| )--seed 1(?= |$)/, "").trim();

async function runs() {
  const [{sessions, verdicts, table: rows, reports}, {alerts}] = await Promise.all([ask("/api/sessions"), ask("/api/alerts")]);
  const kinds = [...new Set(sessions.map(session => session.kind))].sort();
  const list = h("div", {});
  const text = h("input", {type: "search", id: "text", oninput: () => draw()});
  const kind = h("select", {id: "kind", onchange: () => draw()}, h("option", {value: ""}, "all"), kinds.map(one => h("option", {value: one}, one)));
  const failed = h("select", {id: "failed", onchange: () => draw()}, h("option", {value: ""}, "all"), h("option", {value: "yes"}, "not passed"));
  text.value = draft.filter.text || "";
  kind.value = kinds.includes(draft.filter.kind) ? draft.filter.kind : "";
  failed.value = draft.filter.failed || "";
  const columns = [{name: ""}, {name: "subject"}, ...optional("command", "started, UTC", "runs"), {name: "outcome"}, ...optional("op/s", "p50 (ms)", "p99 (ms)", "commit")];
  const row = (cells, session) => ({...cells,
    "": session.runs === 1 ? choice(session.session + "/0", session.subject + " of " + minute(session.startedAt)) : "",
    subject: [link(reports.includes(session.session) ? reportLink({session: session.session}) : sessionLink(session.session), session.subject),
      h("small", {class: "settings"}, argumentsOf(session))]});
  function draw() {
    draft.filter = {text: text.value, kind: kind.value, failed: failed.value};
    saveDraft();
    const wanted = text.value.toLowerCase();
    const found = sessions.filter(session => (!kind.value || session.kind === kind.value)
      && (!failed.value || verdicts[session.session].tone !== "GOOD")
      && (session.subject + " " + session.command + " " + session.session).toLowerCase().includes(wanted));
    list.replaceChildren(found.length === 0
      ? h("p", {}, sessions.length === 0 ? ["No runs yet. ", link("#/start", "Start one here"), " or from the command line."] : "No runs match the filter.")
      : served(rows, columns, (cells, index) => found.includes(sessions[index]) && row(cells, sessions[index])));
  }
  draw();
  return [h("h1", {}, "Runs"),
    alertList(alerts),
    h("div", {class: "tools"}, h("div", {}, h("label", {for: "text"}, "Search"), text),
      h("div", {}, h("label", {for: "kind"}, "Command"), kind), h("div", {}, h("label", {for: "failed"}, "Outcome"), failed)), list];
}

const MAX_ALERTS = 3;

function alertList(first) {
  const list = h("div", {"aria-live": "polite"});
  const show = alerts => list.replaceChildren(...alerts.slice(0, MAX_ALERTS).map(alert =>
    h("div", {class: "alert verdict " + (alert.recovered ? "warning" : "bad")},
      h("span", {}, minute(alert.at) + "  ", link("#/watch/" + alert.job + "/" + encodeURIComponent(alert.session ?? ""), alert.scenario + ", seed " + alert.seed),
        ": " + alert.reasons.join("; ")),
      h("button", {onclick: async () => show((await ask("/api/dismiss", {id: alert.job})).alerts)}, "Dismiss"))),
    alerts.length > MAX_ALERTS ? h("p", {class: "note"}, "Earlier alerts appear when you dismiss these.") : "");
  show(first);
  return list;
}

const setting = job => Object.entries(job.parameters).map(([name, value]) => name + "=" + value).join(" ");

async function session(id, from = "0", notPassed = "") {
  const answer = await ask("/api/session?" + new URLSearchParams({id, from, ...(notPassed ? {notPassed} : {})}));
  const one = answer.session;
  const at = (first, filter) => sessionLink(id) + "/" + first + "/" + filter;
  const columns = [{name: ""}, {name: "scenario"}, ...optional("clock"), {name: "seed"}, {name: "outcome"}, {name: "op/s"}, {name: "p50 (ms)"}, {name: "p99 (ms)"}];
  const row = (cells, index) => {
    const name = cells.scenario.textContent + " " + cells.parameters.textContent;
    return {...cells, "": choice(answer.runs[index], name + " seed " + cells.seed.textContent),
      scenario: [link(reportLink({run: answer.runs[index]}), cells.scenario.textContent), h("small", {class: "settings"}, cells.parameters.textContent)]};
  };
  return [h("h1", {}, one.subject),
    facts({outcome: toned(answer.verdict), command: one.kind,
      runs: one.runs + (one.runsPlanned > one.runs ? " of " + one.runsPlanned : ""), "started, UTC": minute(one.startedAt)}),
    answer.hasReport ? h("p", {}, link(reportLink({session: one.session}), "Open the report"), ", which has the results of the whole session.")
      : h("p", {class: "verdict"}, "This session has no report, because it has not finished or is of an earlier release. These are its finished runs."),
    answer.verdict.findings.length === 0 ? null : h("pre", {class: "findings", tabindex: 0}, answer.verdict.findings.join("\n")),
    h("p", {}, "Started with this command. Its files may have changed since; the report of a run has the command that repeats it."),
    h("pre", {class: "sh", tabindex: 0}, "lockstep " + one.command),
    h("p", {class: "note"}, one.host + ", " + one.system + ", Java " + one.jvm + ", lockstep " + one.lockstepVersion),
    h("h2", {}, notPassed ? "Runs that did not pass" : "Runs"),
    one.runs < 2 ? null : h("p", {}, "Each row covers a whole run, of which a search or scorecard may use only a part. ",
      notPassed ? link(at(0, ""), "Show all runs") : link(at(0, "not-passed"), "Show only those that did not pass")),
    answer.runs.length === 0 ? h("p", {}, one.runs === 0 ? "No run has finished." : "There are none.") : served(answer.table, columns, row),
    answer.next ? h("p", {}, link(at(answer.next, notPassed), "Next runs")) : null];
}

// The characters that fit an input of one line.
const LONG_VALUE = 28;

async function start(wanted = draft.scenario) {
  const {scenarios} = await ask("/api/scenarios");
  const form = h("div", {onkeydown: event => { if (event.key === "Enter" && event.target.matches("input, .one-value")) { event.preventDefault(); go.click(); } }});
  const about = h("p", {});
  const unused = h("p", {class: "warning"});
  const message = h("p", {class: "mistake", role: "alert"});
  const groupOf = one => one.plugIn ? "Plug-ins" : one.plain ? "Protocols" : "Scenarios";
  const group = label => h("optgroup", {label}, scenarios.filter(one => groupOf(one) === label).map(one => h("option", {value: one.name}, one.name)));
  const select = h("select", {id: "scenario", onchange: () => { unknown.hidden = true; choose(select.value); }}, [...new Set(scenarios.map(groupOf))].map(group));
  const named = name => scenarios.find(one => one.name === name);
  const unknown = h("p", {class: "warning", hidden: !wanted || Boolean(named(wanted))}, wanted + " cannot be started here. An experiment with runs of its own needs 'lockstep run' in a shell.");
  if (named(wanted)) select.value = wanted;
  const go = h("button", {class: "main", onclick: () => send("/api/start")}, "Start");
  // the protocols share their edits, so that their runs are alike
  const draftKey = () => named(select.value).plain ? "" : select.value;
  const reset = h("button", {onclick: () => { delete draft.edits[draftKey()]; load(); }}, "Reset");
  let inputs = new Map();
  let edits = {};
  let labels = {};
  let choices = {};
  let timer = 0;
  let turn = 0;
  let isStarting = false;
  function choose(name) {
    select.value = name;
    history.replaceState(null, "", "#/start/" + encodeURIComponent(name));
    return load();
  }
  async function changeProtocol(name) {
    if (named(select.value).plain && named(name)?.plain) await choose(name);
    else { edits.protocol = name; await load(); }
    inputs.get("protocol")?.input.focus();
  }
  function field(path, value, multiline) {
    const id = "field-" + path;
    const options = choices[path] ? [...new Set([...choices[path], value, edits[path] ?? value])].map(one => h("option", {value: one}, one || "not set")) : null;
    const isLong = !options && value.length > LONG_VALUE;
    const input = h(options ? "select" : multiline || isLong ? "textarea" : "input", {id, "aria-describedby": id + "-mistake " + id + "-remark",
      rows: multiline || isLong ? Math.min(6, Math.max(2, Math.ceil(value.length / LONG_VALUE))) : null, class: isLong ? "one-value" : null, autocomplete: "off", spellcheck: "false",
      placeholder: options ? null : value, oninput: () => path === "protocol" ? changeProtocol(input.value) : remember()}, options);
    input.value = edits[path] ?? value;
    const mistake = h("p", {class: "mistake", id: id + "-mistake", hidden: true});
    const remark = h("p", {class: "remark warning", id: id + "-remark"});
    const label = labels[path];
    const box = h("div", {class: path in edits ? "field changed" : "field"},
      h("label", {for: id}, label.text), input, label.path ? h("code", {}, label.path) : null, mistake, remark);
    // A typed value is set even if it is the default, because another protocol has another.
    function remember() {
      if (!options && input.value.trim() === "") delete edits[path]; else edits[path] = input.value;
      box.classList.toggle("changed", path in edits);
      saveDraft();
      clearTimeout(timer);
      timer = setTimeout(() => send("/api/check"), 300);
    }
    inputs.set(path, {input, mistake, remark});
    return box;
  }
  async function load() {
    const name = select.value;
    const loading = ++turn;
    clearTimeout(timer);
    go.disabled = true;
    edits = draft.edits[draftKey()] = draft.edits[draftKey()] || {};
    const path = "/api/fields?scenario=" + encodeURIComponent(name);
    // if the scenario does not suit the other protocol, the check says why, and further edits may fix it
    const answer = await ask(path + (edits.protocol ? "&protocol=" + encodeURIComponent(edits.protocol) : ""))
      .catch(() => ask(path)).catch(problem => ({problem}));
    if (loading !== turn) return;
    about.textContent = named(name).description;
    message.textContent = answer.problem ? answer.problem.message : "";
    go.disabled = isStarting || Boolean(answer.problem);
    inputs = new Map();
    if (answer.problem) return form.replaceChildren();
    const {fields, leading} = answer;
    choices = answer.choices;
    labels = {...answer.labels, seed: {text: "Seed"}, thresholds: {text: "Thresholds"}};
    draft.scenario = name;
    saveDraft();
    const groups = {};
    Object.keys(fields).filter(path => !leading.includes(path)).forEach(path => { const top = path.includes(".") ? path.split(".")[0] : "general"; (groups[top] = groups[top] || []).push(path); });
    form.replaceChildren(
      h("div", {class: "fields"}, leading.map(path => field(path, fields[path])), field("seed", "1"), field("thresholds", "", true)),
      h("p", {class: "note"}, "Enter one threshold per line, such as latency.p99<50ms. A run that violates one raises an alert; with \"over 5s\" after it, as soon as a window does."),
      ...Object.entries(groups).map(([top, paths]) => h("details", {class: "group", open: paths.some(path => path in edits) ? "" : null},
        h("summary", {}, top[0].toUpperCase() + top.slice(1).replace(/[A-Z]/g, letter => " " + letter.toLowerCase())),
        h("div", {class: "fields"}, paths.map(path => field(path, fields[path]))))));
    const omitted = Object.keys(edits).filter(path => !inputs.has(path));
    unused.textContent = omitted.length === 0 ? "" : "Left out, because this protocol has no such field: " + omitted.join(", ");
    if (Object.keys(edits).length > 0) send("/api/check");
  }
  // A default can depend on other fields, such as the rate on the number of nodes.
  function showDefaults(values) {
    inputs.forEach(({input}, name) => {
      if (name in edits || !(name in values)) return;
      input.placeholder = values[name];
      if (input !== document.activeElement || input.value !== "") input.value = values[name];
    });
  }
  function showMistakes(mistakes) {
    inputs.forEach(({input, mistake}, name) => {
      const found = mistakes.filter(one => one.field === name).map(one => one.message).join("\n");
      mistake.textContent = found;
      mistake.hidden = !found;
      if (found) { input.setAttribute("aria-invalid", "true"); const group = input.closest("details"); if (group) group.open = true; }
      else input.removeAttribute("aria-invalid");
    });
    message.textContent = mistakes.filter(one => !inputs.has(one.field)).map(one => one.message).join("\n");
  }
  async function send(path) {
    if (isStarting || go.disabled) return;
    const starts = path === "/api/start";
    const sending = ++turn;
    const {seed, thresholds, ...edited} = edits;
    const fields = Object.fromEntries(Object.entries(edited).filter(([name]) => inputs.has(name)).map(([name, value]) => [name, value || "null"]));
    clearTimeout(timer);
    if (starts) go.disabled = isStarting = true;
    try {
      const answer = await ask(path, {scenario: select.value, fields, seed, thresholds: (thresholds || "").split("\n")});
      if (answer.id) return location.hash = "#/watch/" + answer.id;
      if (sending === turn) {
        showMistakes(answer.mistakes);
        showDefaults(answer.values || {});
        if (answer.remarks) inputs.forEach(({remark}, name) => { remark.textContent = answer.remarks[name] ?? ""; });
        if (starts) document.querySelector("[aria-invalid]")?.focus();
      }
    } catch (problem) {
      message.textContent = problem.message;
    }
    if (starts) go.disabled = isStarting = false;
  }
  await load();
  return [h("h1", {}, "Start a run"), h("div", {class: "tools"}, h("div", {}, h("label", {for: "scenario"}, "Scenario"), select), go, reset), unknown, about, unused, message, form];
}

async function jobs() {
  const turn = shown;
  const list = h("div", {});
  let drawn = "";
  async function refresh() {
    const answer = await ask("/api/jobs").catch(problem => ({problem: problem.message}));
    if (JSON.stringify(answer) !== drawn) list.replaceChildren(answer.problem ? h("p", {class: "verdict bad"}, answer.problem)
      : answer.jobs.length === 0 ? h("p", {}, "No runs have been started on this server yet.")
      : table([{name: "run"}, {name: "seed", figure: true}, {name: "state"}, {name: "done", figure: true}],
        answer.jobs.map(job => [[link("#/watch/" + job.id, job.scenario), h("small", {class: "settings"}, setting(job))], String(job.seed),
          toned(job.verdict), Math.floor(100 * job.progress) + " %"])));
    drawn = JSON.stringify(answer);
    setTimeout(() => { if (turn === shown) refresh(); }, 1000);
  }
  await refresh();
  return [h("h1", {}, "In progress"), list];
}

// The server forgets old jobs, but their sessions stay in the run database.
async function watch(id, stored) {
  const first = await ask("/api/job?id=" + encodeURIComponent(id)).catch(problem => { if (!stored) throw problem; });
  if (stored && first?.session !== stored) return session(stored);
  const state = h("dd", {"aria-live": "polite"});
  const bar = h("progress", {max: 1, "aria-label": "Progress"});
  const stop = h("button", {onclick: async () => { stop.disabled = true; await ask("/api/stop", {id}); }}, "Stop");
  const end = h("div", {});
  const summary = h("div", {});
  const plots = h("div", {hidden: !first.hasLoad});
  const all = [];
  let timer = 0;
  let isLeft = false;
  let drawn;
  let throughput;
  let latency;
  function show(job) {
    all.push(...job.stretches);
    state.textContent = job.verdict.text;
    state.className = job.verdict.tone.toLowerCase();
    bar.value = job.progress;
    summary.replaceChildren(...job.summary.filter(block => block.block in BLOCKS).map(block => BLOCKS[block.block](block)));
    throughput.series = [{name: "successful", data: all.map(one => [one.untilSeconds, one.operationsPerSecond])}];
    latency.series = [{name: "p50", data: all.map(one => [one.untilSeconds, one.p50Millis])}, {name: "p99", data: all.map(one => [one.untilSeconds, one.p99Millis])}];
    throughput.draw();
    latency.draw();
    const isOver = !isActive(job);
    stop.hidden = isOver;
    // the report has the final charts, from the measurement itself
    plots.hidden = isOver || !job.hasLoad;
    end.replaceChildren(isOver
      ? h("p", {}, job.report ? link(withToken(job.report), "Open the report") : "", "  ", link("#/start/" + encodeURIComponent(job.scenario), "Start another")) : "");
    return isOver;
  }
  async function follow() {
    if (isLeft) return;
    try {
      const job = await ask("/api/job?id=" + encodeURIComponent(id) + "&from=" + all.length);
      if (job.queuedAt !== first.queuedAt) throw new Error("The server was restarted, which ended this run.");
      if (show(job)) return;
    } catch (problem) {
      state.textContent = "unknown";
      stop.hidden = true;
      end.replaceChildren(h("p", {class: "verdict bad"}, problem.message));
    }
    timer = setTimeout(follow, 400);
  }
  requestAnimationFrame(() => {
    drawn = charts(plots);
    throughput = drawn.add("Throughput", "op/s");
    latency = drawn.add("Latency", "ms");
    if (!show(first)) timer = setTimeout(follow, 400);
    leave = () => { isLeft = true; clearTimeout(timer); drawn.close(); };
  });
  return [h("h1", {}, first.scenario), h("p", {}, [setting(first), "seed " + first.seed].filter(Boolean).join(", ")), bar,
    h("dl", {class: "facts"}, h("div", {}, h("dt", {}, "state"), state)),
    stop, first.hasLoad ? null : h("p", {}, "This scenario has no clients, so there is no throughput or latency to chart. The report has the protocol's metrics."),
    end, summary, plots];
}

const pages = {"": runs, session, start, watch: (id, stored) => id ? watch(id, stored) : jobs()};

async function route() {
  const turn = ++shown;
  const [name, ...rest] = location.hash.replace(/^#\/?/, "").split("/").map(decodeURIComponent);
  leave();
  leave = () => {};
  document.querySelectorAll("header a").forEach(anchor => {
    if (anchor.getAttribute("href") === "#/" + name) anchor.setAttribute("aria-current", "page"); else anchor.removeAttribute("aria-current");
  });
  main.setAttribute("aria-busy", "true");
  let content;
  try {
    content = await (pages[name] || runs)(...rest);
  } catch (problem) {
    content = [h("h1", {}, "Request failed"), h("p", {class: "verdict bad"}, problem.message), h("button", {onclick: route}, "Try again")];
  }
  if (turn !== shown) return;
  main.replaceChildren(...content.flat().filter(part => part !== null && part !== undefined));
  main.removeAttribute("aria-busy");
  document.title = (main.querySelector("h1") || {textContent: ""}).textContent + " - Lockstep";
  window.scrollTo(0, 0);
  showChosen();
}

window.addEventListener("hashchange", () => { route().then(() => main.focus({preventScroll: true})); });
route();
})();
