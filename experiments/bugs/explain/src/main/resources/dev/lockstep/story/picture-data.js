// Decodes the page's data: one numeric column per event property, and blocks of text that are decompressed on demand.

async function inflated(base64) {
  const packed = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
  const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** Decodes unsigned varints: seven bits per byte, least significant first, with the high bit set if more follow. */
function numbers(bytes, count, into) {
  let at = 0;
  for (let i = 0; i < count; i++) {
    let value = 0;
    let unit = 1;
    let byte = bytes[at++];
    while (byte > 127) {
      value += (byte - 128) * unit;
      unit *= 128;
      byte = bytes[at++];
    }
    into[i] = value + byte * unit;
  }
  return into;
}

function runningSums(column) {
  for (let i = 1; i < column.length; i++) {
    column[i] += column[i - 1];
  }
  return column;
}

async function inflatedText(base64) {
  return new TextDecoder().decode(await inflated(base64));
}

/** Returns the run. The scripts identify an event by its index in the columns, and the user by its number. */
async function readRun() {
  const packed = JSON.parse(document.getElementById("data").textContent);
  const run = JSON.parse(await inflatedText(packed.head));
  const columns = await Promise.all(packed.columns.map(inflated));
  const column = (index, Type) => numbers(columns[index], run.count, new Type(run.count));
  run.time = runningSums(column(0, Float64Array));
  run.node = column(1, Int32Array).map((node) => node - 1);
  run.from = column(2, Int32Array).map((node) => node - 1);
  run.kind = column(3, Uint32Array);
  run.number = runningSums(column(5, Float64Array));
  run.indexOf = (number) => {
    const event = number >= run.number[run.earlier] ? run.earlier + number - run.number[run.earlier] : run.number.subarray(0, run.earlier).indexOf(number);
    return event < run.count ? event : -1;
  };
  run.causeNumber = column(4, Float64Array).map((distance, event) => (distance === 0 ? Infinity : run.number[event] - distance));
  run.cause = Int32Array.from(run.causeNumber, run.indexOf);
  run.marks.forEach((mark) => (mark.event += mark.event < 0 ? 0 : run.earlier));
  run.start = run.startTime;
  run.end = Math.max(run.endTime, run.time.at(-1) ?? 0);
  addEffects(run);
  addTexts(run, packed.texts);
  addState(run, decodeState(JSON.parse(await inflatedText(packed.state))));
  addDeviations(run, JSON.parse(await inflatedText(packed.deviations)));
  return run;
}

/** Links the events that each event caused. */
function addEffects(run) {
  const first = new Int32Array(run.count).fill(-1);
  const next = new Int32Array(run.count).fill(-1);
  for (let event = run.count - 1; event >= 0; event--) {
    if (run.cause[event] >= 0) {
      next[event] = first[run.cause[event]];
      first[run.cause[event]] = event;
    }
  }
  run.deliveriesOf = (cause) => {
    const events = [];
    for (let event = first[cause]; event >= 0; event = next[event]) {
      events.push(event);
    }
    return events;
  };
}

/** Returns whether a message awaits retransmission until the run ends. */
function isHeld(message) {
  return message.until > Number.MAX_SAFE_INTEGER;
}

function addTexts(run, packedBlocks) {
  const blocks = new Map();
  run.textsAround = (event) => {
    const block = Math.floor(event / run.block);
    if (!blocks.has(block)) {
      if (blocks.size > 200) {
        blocks.clear();
      }
      blocks.set(block, inflatedText(packedBlocks[block]).then((text) => text.split("\u0000")));
    }
    return blocks.get(block);
  };
  run.text = async (event) => (await run.textsAround(event))[event % run.block];
}

function addState(run, state) {
  const undelivered = new Map();
  const marks = new Map();
  state.undelivered.forEach((message) => entry(undelivered, message.cause, []).push(message));
  run.marks.forEach((mark) => entry(marks, mark.event, []).unshift(mark.text));
  run.state = state;
  run.focus = run.indexOf(state.focus);
  run.decisive = run.indexOf(state.decisive);
  run.isSegment = (event) => run.kinds[run.kind[event]].type === "MESSAGE" && /^Tcp[A-Z]/.test(run.kinds[run.kind[event]].name);
  run.slice = state.slice.map(run.indexOf).filter((event) => event >= 0);
  run.ofOtherKeys = new Set(state.ofOtherKeys.map(run.indexOf));
  run.notes = (event) => state.notes[run.number[event]] ?? marks.get(event) ?? [];
  run.undeliveredBy = (event) => undelivered.get(run.number[event]) ?? [];
}

function addDeviations(run, { periods, labels, notes, withheld }) {
  const withheldBy = new Map();
  withheld.forEach((message) => entry(withheldBy, message.cause, []).push(message));
  run.losses = run.losses.concat(withheld);
  run.byzantine = periods;
  run.isEverByzantine = (node) => periods.some((period) => period.node === node);
  run.periodsAt = (node, event) => periods.filter((period) => period.node === node && period.from <= run.time[event] && run.time[event] < period.to);
  run.label = (event) => labels[run.number[event]] ?? { handler: "", sender: "", marks: "" };
  run.deviations = (event) => notes[run.number[event]] ?? [];
  run.withheldBy = (event) => withheldBy.get(run.number[event]) ?? [];
}

/** Names a node as of an event, with the twin that acted. */
function nodeName(run, node, event, twin) {
  return (run.periodsAt(node, event).length > 0 ? "Byzantine " : "") + run.nodes[node] + (twin ? " (" + twin + ")" : "");
}

/** Returns the marks of the message of an event, such as "altered, second twin". */
function marksOf(run, event) {
  return [run.label(event).marks, run.label(event).sender].filter((mark) => mark !== "").join(", ");
}

/** Returns the value of a key in a map, after adding the initial value if there is none. */
function entry(map, key, initial) {
  return map.get(key) ?? map.set(key, initial).get(key);
}

function range(from, to) {
  return Array.from({ length: to - from }, (unused, i) => from + i);
}

/** Returns the first index below a count from which a condition holds, or the count. */
function firstWhere(count, holds) {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(middle)) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}

/** Returns the first event at or after a time. */
function firstAt(run, time) {
  return firstWhere(run.count, (event) => run.time[event] >= time);
}

/** Returns whether an event handles a message from another node. */
function isRemote(run, event) {
  return run.from[event] >= 0 && run.from[event] !== run.node[event] && run.kinds[run.kind[event]].type === "MESSAGE";
}

/** Returns whether the nodes have names such as {@code worker-1}. */
function hasKinds(run) {
  return run.nodes[0] !== "node 0";
}

/** Marks the causal past of an event: all events that happened before it, on its node or through messages. */
function causalPast(run, event) {
  const past = new Uint8Array(run.count);
  const latest = new Int32Array(run.nodes.length).fill(-1);
  past[event] = 1;
  if (run.node[event] >= 0) {
    latest[run.node[event]] = event;
  }
  for (let i = event; i >= 0; i--) {
    const node = run.node[i];
    if (past[i] || (node >= 0 && i <= latest[node])) {
      past[i] = 1;
      const cause = run.cause[i];
      if (cause >= 0) {
        past[cause] = 1;
        if (run.node[cause] >= 0) {
          latest[run.node[cause]] = Math.max(latest[run.node[cause]], cause);
        }
      }
    }
  }
  return past;
}

function counted(count, noun) {
  return count.toLocaleString("en") + " " + noun + (count === 1 ? "" : "s");
}

function seconds(nanos) {
  return (nanos / 1e9).toFixed(4) + " s";
}

function duration(nanos) {
  const size = Math.abs(nanos);
  for (const [unit, length] of [["s", 1e9], ["ms", 1e6], ["µs", 1e3]]) {
    if (size >= length) {
      return Number((nanos / length).toFixed(3)) + " " + unit;
    }
  }
  return nanos + " ns";
}
