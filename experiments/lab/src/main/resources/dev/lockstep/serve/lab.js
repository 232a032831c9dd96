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
  element.append(...children.flat().filter(child => child !== null && child !== undefined));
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

const number = (value, digits = 2) => value === null || value === undefined ? "" :
  digits > 0 && Math.abs(value) < 10 ** -digits ? String(Number(Number(value).toPrecision(3))) :
  Number(value).toLocaleString("en-US", {maximumFractionDigits: Math.abs(value) >= 1000 ? 0 : digits});
const isActive = job => ["WAITING", "RUNNING"].includes(job.state);
const stateText = job => ["HELD", "UNDECIDED"].includes(job.state) ? job.verdict || "not checked" : job.state.toLowerCase();
const stateTone = job => job.state === "FAILED" ? "bad" : isActive(job) ? "" : job.state === "HELD" && job.status === "PASSED" ? "good" : "warning";
const minute = time => time.slice(0, 16).replace("T", " ");
const link = (href, text) => h("a", {href}, text);
const sessionLink = id => "#/session/" + encodeURIComponent(id);
const reportLink = run => "/report?run=" + encodeURIComponent(run) + "&token=" + token;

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
const above = (isBound, text) => isBound && text ? "above " + text : text;

function withTimings(verdict, areInvalid) {
  return areInvalid ? h("span", {}, verdict, ", ", h("span", {class: "warning"}, "invalid timings")) : verdict;
}

function runOutcome(run, thresholds) {
  return withTimings(withThresholds(run, thresholds), run.figures["resources.invalid_timings"] > 0);
}

function withThresholds(run, {text, tone}) {
  const checks = runVerdict(run);
  if (!run.held || text === "" || tone === "GOOD") return checks;
  const passed = checks.className === "good";
  return h("span", {}, passed ? "checks passed" : checks, ", ", toned({text: tone === "BAD" ? text : "thresholds " + text, tone}));
}

function runVerdict(run) {
  if (!run.held) return h("span", {class: "bad"}, run.violation || "failed");
  if (run.status === "UNDECIDED") return h("span", {class: "warning"}, "undecided");
  return run.status === "NOT_RUN" ? h("span", {class: "warning"}, "not checked") : h("span", {class: "good"}, "passed");
}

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
      onclick: () => { chosen.clear(); location.hash = "#/compare/" + keys.map(encodeURIComponent).join("/"); }}, "Compare"),
    h("button", {onclick: () => { chosen.clear(); showChosen(); document.querySelectorAll("input[data-key]").forEach(box => { box.checked = false; }); }}, "Clear"));
}

// ---- charts

function charts(container) {
  const all = [];
  const scheme = matchMedia("(prefers-color-scheme: dark)");
  const paint = () => all.forEach(chart => chart.draw());
  const fit = () => all.forEach(chart => chart.instance.resize());
  scheme.addEventListener("change", paint);
  window.addEventListener("resize", fit);
  return {
    add(title, unit, axis) {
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
            tooltip: {trigger: "axis", renderMode: "richText", valueFormatter: value => number(value) + " " + unit},
            xAxis: {type: axis.categories ? "category" : "value", data: axis.categories, name: axis.name, nameLocation: "middle", nameGap: 24,
              max: axis.max, axisLabel: {color: color("--faint")}, nameTextStyle: {color: color("--faint")}, splitLine: {show: false}},
            yAxis: {type: axis.log ? "log" : "value", name: unit, axisLabel: {color: color("--faint")}, nameTextStyle: {color: color("--faint")},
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
  .replace(/(^| )--seed 1(?= |$)/, "").replaceAll("--set ", "").trim();

async function runs() {
  const [{sessions, invalidTimings, lowerBounds, verdicts, medians}, {alerts}] = await Promise.all([ask("/api/sessions"), ask("/api/alerts")]);
  const kinds = [...new Set(sessions.map(session => session.kind))].sort();
  const list = h("div", {});
  const text = h("input", {type: "search", id: "text", oninput: () => draw()});
  const kind = h("select", {id: "kind", onchange: () => draw()}, h("option", {value: ""}, "all"), kinds.map(one => h("option", {value: one}, one)));
  const failed = h("select", {id: "failed", onchange: () => draw()}, h("option", {value: ""}, "all"), h("option", {value: "yes"}, "not passed"));
  text.value = draft.filter.text || "";
  kind.value = kinds.includes(draft.filter.kind) ? draft.filter.kind : "";
  failed.value = draft.filter.failed || "";
  const median = session => medians[session.session] || {};
  function draw() {
    draft.filter = {text: text.value, kind: kind.value, failed: failed.value};
    saveDraft();
    const wanted = text.value.toLowerCase();
    const found = sessions.filter(session => (!kind.value || session.kind === kind.value)
      && (!failed.value || verdicts[session.session].tone !== "GOOD")
      && (session.subject + " " + session.command + " " + session.session).toLowerCase().includes(wanted));
    list.replaceChildren(found.length === 0
      ? h("p", {}, sessions.length === 0 ? ["No runs yet. ", link("#/start", "Start one here"), " or from the command line."] : "No runs match the filter.")
      : table([{name: ""}, {name: "subject"}, {name: "command", optional: true}, {name: "started, UTC", optional: true}, {name: "runs", figure: true, optional: true},
          {name: "outcome"}, {name: "op/s", figure: true, optional: true}, {name: "p50 (ms)", figure: true, optional: true},
          {name: "p99 (ms)", figure: true, optional: true}, {name: "commit", optional: true}],
        found.map(session => [
          session.runs === 1 ? choice("s:" + session.session, session.subject + " of " + minute(session.startedAt)) : "",
          [link(sessionLink(session.session), session.subject), h("small", {class: "settings"}, argumentsOf(session))], session.kind, minute(session.startedAt),
          number(session.runs), withTimings(toned(verdicts[session.session]), invalidTimings.includes(session.session)),
          number(session.operationsPerSecond), above(median(session).isLowerBound, number(median(session).millis)),
          above(lowerBounds.includes(session.session), number(session.latencyP99Millis)), session.commit])));
  }
  draw();
  return [h("h1", {}, "Runs"),
    alerts.slice(0, 3).map(alert => h("p", {class: alert.recovered ? "verdict good" : "verdict bad"}, minute(alert.at) + "  " + alert.scenario + ", seed " + alert.seed + ": " + alert.reasons.join("; "))),
    h("div", {class: "tools"}, h("div", {}, h("label", {for: "text"}, "Search"), text),
      h("div", {}, h("label", {for: "kind"}, "Command"), kind), h("div", {}, h("label", {for: "failed"}, "Outcome"), failed)), list];
}

const setting = (row, isShown = () => true) => Object.entries(row.parameters).filter(([name]) => isShown(name))
  .map(([name, value]) => name === "arm" ? value : name + "=" + value).join(" ");
const figureColumns = [{name: "op/s", figure: true}, {name: "p50 (ms)", figure: true, optional: true}, {name: "p99 (ms)", figure: true},
  {name: "availability (%)", figure: true}];
// rounded down, so that a run with an unserved request never shows 100 %
const percent = fraction => typeof fraction === "number" ? (Math.floor(fraction * 1e4 + 1e-9) / 100).toFixed(2) : number(fraction);
const figureCells = figures => [...["operationsPerSecond", "latencyP50Millis", "latencyP99Millis"].map(name =>
  above(figures["lowerBound." + name] || (figures.lowerBounds || []).includes(name), number(figures[name]))),
  percent(figures.availability)];
const firstOf = (listed, all) => listed < all ? h("p", {}, "The first " + number(listed) + " of " + number(all) + " runs.") : null;

function settingOutcome({failed, crossed}) {
  const found = [failed > 0 && failed + " failed", crossed > 0 && crossed + " crossed a threshold"].filter(Boolean);
  return found.length === 0 ? "no check failed" : h("span", {class: "bad"}, found.join(", "));
}

function settingsOf(one, settings) {
  const varies = name => settings.some(row => row.parameters[name] !== settings[0].parameters[name]);
  return [table([{name: "setting"}, {name: "runs", figure: true, optional: true}, {name: "outcome"}, ...figureColumns],
    settings.map(row => [link(sessionLink(one.session) + "/" + row.scenarioHash, setting(row, varies) || row.scenario), number(row.runs),
      settingOutcome(row), ...figureCells(row)])),
    h("p", {}, "Means over the runs, unless one failed a check or has no value. Select a setting to see its runs."),
    firstOf(settings.reduce((sum, row) => sum + row.runs, 0), one.runs)];
}

function runsOf(all, thresholds) {
  return table([{name: ""}, {name: "run"}, {name: "seed", figure: true}, {name: "outcome"}, ...figureColumns],
    all.map(run => [choice("r:" + run.run, run.scenario + " " + setting(run) + " seed " + run.seed),
      link(reportLink(run.run), run.clock === "virtual" ? "report" : "report (real)"), String(run.seed),
      runOutcome(run, thresholds[run.run]), ...figureCells(run.figures)]));
}

async function session(id, hash) {
  const answer = await ask("/api/session?id=" + encodeURIComponent(id) + (hash ? "&setting=" + encodeURIComponent(hash) : ""));
  const one = answer.session;
  const wanted = answer.settings.find(row => row.scenarioHash === hash);
  const stopped = one.runs > 0 ? null : (await ask("/api/jobs")).jobs.find(job => job.session === one.session && job.report);
  return [h("h1", {}, one.subject),
    facts({outcome: withTimings(toned(answer.verdict), answer.invalidTimings.length > 0),
      command: one.kind, runs: number(one.runs), "started, UTC": minute(one.startedAt)}),
    answer.verdict.findings.length === 0 ? null : h("pre", {class: "findings", tabindex: 0}, answer.verdict.findings.join("\n")),
    h("p", {}, "Started with this command. Its files may have changed since; the report of a run has the command that repeats it."),
    h("pre", {class: "sh", tabindex: 0}, "lockstep " + one.command),
    h("p", {class: "note"}, one.host + ", " + one.system + ", Java " + one.jvm + ", lockstep " + one.lockstepVersion),
    wanted ? [h("h2", {}, setting(wanted) || wanted.scenario), h("p", {}, link(sessionLink(id), "All settings"))] : null,
    one.runs === 0 ? h("p", {}, "No run has finished. ", stopped ? link(reportLink(stopped.report), "Open the report of the stopped run") : null)
      : !wanted && answer.settings.length > 1 ? settingsOf(one, answer.settings) : [runsOf(answer.runs, answer.thresholds), firstOf(answer.runs.length, (wanted || one).runs)]];
}

async function resolved(key) {
  if (key.startsWith("r:")) return ask("/api/run?id=" + encodeURIComponent(key.slice(2)));
  const {runs: all} = await ask("/api/session?id=" + encodeURIComponent(key.slice(2)));
  return ask("/api/run?id=" + encodeURIComponent(all[0].run));
}

// Returns a row [path, a, b] for each field that differs. What only one side has is one row, however many fields it has.
function differences(a, b, path = "") {
  const isTree = node => node !== null && typeof node === "object" && Object.keys(node).length > 0;
  const text = node => node === null || node === undefined ? "" : typeof node === "object" ? JSON.stringify(node).replaceAll('"', "").replace(/[:,]/g, "$& ") : String(node);
  if (isTree(a) && isTree(b) && Object.keys(a).some(name => name in b)) {
    return [...new Set([...Object.keys(a), ...Object.keys(b)])].flatMap(name => differences(a[name], b[name], path ? path + "." + name : name));
  }
  return text(a) === text(b) ? [] : [[path, text(a), text(b)]];
}

const SET_UP = ["protocol", "nodes", "clients", "duration", "network", "workload", "disk", "faults"];

function scenarioDifferences(a, b) {
  const top = ([path]) => path.split(".")[0];
  const rank = row => top(row) === "options" ? SET_UP.length + 1 : SET_UP.includes(top(row)) ? SET_UP.indexOf(top(row)) : SET_UP.length;
  const rows = differences(a, b).filter(row => !["name", "description"].includes(top(row))).sort((one, other) => rank(one) - rank(other));
  const options = a.protocol === b.protocol ? [] : rows.filter(row => top(row) === "options");
  const list = some => h("div", {class: "differences"}, table([{name: "field"}, {name: "A"}, {name: "B"}], some));
  return [rows.length === 0 ? h("p", {}, "The scenarios are the same.") : list(rows.filter(row => !options.includes(row))),
    options.length === 0 ? null : h("details", {class: "group"}, h("summary", {}, "Options of the protocols"), list(options))];
}

async function compare(first, second) {
  const sides = [await resolved(first), await resolved(second)];
  const names = ["A", "B"];
  const figures = [...new Set(sides.flatMap(side => Object.keys(side.values)))];
  // what both runs have measured comes first, starting with throughput and latency
  const isShared = name => sides.every(side => name in side.values);
  const headlines = [...new Set([...["operationsPerSecond", "latencyP50Millis", "latencyP99Millis"].filter(isShared), ...sides.flatMap(side => side.headlines)])]
    .sort((one, other) => isShared(other) - isShared(one));
  const labels = Object.assign({}, ...sides.map(side => side.labels));
  const change = (a, b) => {
    if (a === undefined || b === undefined || a === b) return "";
    if (a === 0) return "was 0";
    return b / a >= 10 ? number(b / a, 0) + " times" : (b > a ? "+" : "") + number(100 * (b - a) / Math.abs(a), 1) + " %";
  };
  const metrics = shown => table([{name: "metric"}, {name: "A", figure: true}, {name: "B", figure: true}, {name: "change", figure: true}],
    shown.map(name => [labels[name], ...sides.map(side => side.values[name] ?? "not measured"),
      sides.some(side => side.run.figures["lowerBound." + name]) ? "unknown"
        : sides[0].values[name] === sides[1].values[name] ? "" : change(...sides.map(side => side.run.figures[name]))]));
  const [a, b] = sides.map(side => side.run);
  const isRedefined = a.protocol === b.protocol && a.figures.metricsRevision !== b.figures.metricsRevision;
  const plots = h("div", {});
  requestAnimationFrame(() => {
    const drawn = charts(plots);
    leave = drawn.close;
    const throughput = drawn.add("Throughput over time", "op/s", {name: "seconds"});
    throughput.series = sides.map((side, index) => ({name: names[index], data: side.succeededPerSecond.map((value, second) => [second + 0.5, value])}));
    throughput.draw();
    const percentiles = ["p50", "p75", "p90", "p95", "p99", "p999", "p9999", "max"];
    const millis = sides.flatMap(({latency}) => latency ? [latency.p50Millis, latency.maxMillis] : []);
    const isWide = Math.max(...millis) > 10 * Math.min(...millis);
    const latency = drawn.add("Latency by percentile", "ms", {categories: percentiles.map(one => one.replace("p99", "p99.").replace(/\.$/, "")), log: isWide});
    latency.series = sides.map((side, index) => ({name: names[index], showSymbol: true, data: percentiles.map(one => (side.latency || {})[one + "Millis"] || null)}));
    latency.draw();
  });
  return [h("h1", {}, "Two runs"),
    sides.map((side, index) => h("p", {}, h("strong", {}, names[index] + "  "),
      link(reportLink(side.run.run), side.run.scenario), ", seed " + side.run.seed + ", " + minute(side.run.finishedAt) + ", ",
      runOutcome(side.run, side.thresholds))),
    isRedefined ? h("p", {class: "verdict warning"}, "Some metrics were redefined between these runs, so a change may not be the system's.") : null,
    headlines.length === 0 ? null : metrics(headlines),
    sides[0].spreadsItems === sides[1].spreadsItems ? null : h("p", {}, sides.find(side => side.spreadsItems).run.protocol + " spreads a write in the background, which its latency does not include."),
    h("h2", {}, "Scenario differences"), scenarioDifferences(sides[0].scenario, sides[1].scenario), plots,
    h("details", {class: "group"}, h("summary", {}, "All metrics"), metrics(figures))];
}

async function start(wanted = draft.scenario) {
  const {scenarios} = await ask("/api/scenarios");
  const form = h("div", {onkeydown: event => { if (event.key === "Enter" && event.target.matches("input")) go.click(); }});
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
    const input = h(options ? "select" : multiline ? "textarea" : "input", {id, "aria-describedby": id + "-mistake", rows: multiline ? 2 : null, autocomplete: "off", spellcheck: "false",
      placeholder: options ? null : value, oninput: () => path === "protocol" ? changeProtocol(input.value) : remember()}, options);
    input.value = edits[path] ?? value;
    const mistake = h("p", {class: "mistake", id: id + "-mistake", hidden: true});
    const label = labels[path];
    const box = h("div", {class: path in edits ? "field changed" : "field"},
      h("label", {for: id}, label.text), input, label.path ? h("code", {}, label.path) : null, mistake);
    // A typed value is set even if it is the default, because another protocol has another.
    function remember() {
      if (!options && input.value.trim() === "") delete edits[path]; else edits[path] = input.value;
      box.classList.toggle("changed", path in edits);
      saveDraft();
      clearTimeout(timer);
      timer = setTimeout(() => send("/api/check"), 300);
    }
    inputs.set(path, {input, mistake});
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
          h("span", {class: stateTone(job)}, stateText(job)), number(100 * job.progress, 0) + " %"])));
    drawn = JSON.stringify(answer);
    setTimeout(() => { if (turn === shown) refresh(); }, 1000);
  }
  await refresh();
  return [h("h1", {}, "In progress"), list];
}

async function watch(id) {
  const first = await ask("/api/job?id=" + encodeURIComponent(id));
  const state = h("dd", {"aria-live": "polite"});
  const bar = h("progress", {max: 1, "aria-label": "Progress"});
  const values = {"op/s": h("dd", {}), "p99 (ms)": h("dd", {}), "not successful": h("dd", {}), events: h("dd", {})};
  const stop = h("button", {onclick: async () => { stop.disabled = true; await ask("/api/stop", {id}); }}, "Stop");
  const end = h("div", {});
  const crossings = h("div", {"aria-live": "polite"});
  const plots = h("div", {hidden: !first.hasLoad});
  const all = [];
  let timer = 0;
  let isLeft = false;
  let unsuccessful = 0;
  let drawn;
  let throughput;
  let latency;
  function show(job) {
    job.stretches.forEach(stretch => { all.push(stretch); unsuccessful += stretch.unsuccessful; });
    const last = job.total || all[all.length - 1] || {};
    state.textContent = stateText(job);
    state.className = stateTone(job);
    bar.value = job.progress;
    values["op/s"].textContent = number(last.operationsPerSecond);
    values["p99 (ms)"].textContent = ((last.lowerBounds || []).includes("latencyP99Millis") ? "above " : "") + number(last.p99Millis);
    values["not successful"].textContent = number(unsuccessful);
    values.events.textContent = number(job.events);
    throughput.series = [{name: "successful", data: all.map(one => [one.untilSeconds, one.operationsPerSecond])}];
    latency.series = [{name: "p50", data: all.map(one => [one.untilSeconds, one.p50Millis])}, {name: "p99", data: all.map(one => [one.untilSeconds, one.p99Millis])}];
    throughput.draw();
    latency.draw();
    crossings.append(...job.windowAlerts.slice(crossings.childElementCount).map(alert => h("p", {class: alert.crossed ? "bad" : "good"}, alert.text)));
    const isOver = !isActive(job);
    stop.hidden = isOver;
    end.replaceChildren();
    if (isOver) end.replaceChildren(...[...job.messages, ...job.alerts].map(text => h("p", {class: job.state === "FAILED" ? "verdict bad" : "verdict warning"}, text)),
      h("ul", {}, job.checks.map(check => h("li", {}, check.name + ": " + check.status.toLowerCase().replace("_", " ")
        + " (" + (check.reason || check.unit + ": " + number(check.examined)) + ")"))),
      h("p", {}, job.report ? link(reportLink(job.report), "Open the report") : "", "  ", link("#/start/" + encodeURIComponent(job.scenario), "Start another")));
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
    throughput = drawn.add("Throughput", "op/s", {name: "virtual seconds"});
    latency = drawn.add("Latency", "ms", {name: "virtual seconds"});
    if (!show(first)) timer = setTimeout(follow, 400);
    leave = () => { isLeft = true; clearTimeout(timer); drawn.close(); };
  });
  return [h("h1", {}, first.scenario), h("p", {}, [setting(first), "seed " + first.seed].filter(Boolean).join(", ")), bar,
    h("dl", {class: "facts"}, h("div", {}, h("dt", {}, "state"), state),
      Object.entries(values).filter(([name]) => first.hasLoad || name === "events").map(([name, value]) => h("div", {}, h("dt", {}, name), value))),
    stop, first.hasLoad ? null : h("p", {}, "This scenario has no clients, so there is no throughput or latency to chart. The report has the protocol's metrics."),
    crossings, end, plots];
}

const pages = {"": runs, session, compare, start, watch: id => id ? watch(id) : jobs()};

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
