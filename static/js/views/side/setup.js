// The cluster setup panel: a form for size, timing, options and seed, and the equivalent script.

/** @import { Send, View } from "../../types/view.js" */
/** @import { Cluster } from "./cluster.js" */

import { ask } from "../../api/client.js";
import { formatDuration } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { button, iconButton } from "../../page/buttons.js";
import { html, live, render } from "../../page/html.js";
import { SWITCHES, TIMINGS } from "../../generated/settings.js";
import { clusterLine, ownTimeout, sandbox, withOwnTimeout } from "./cluster.js";

/** @type {Record<string, string>} */
const TIMING_LABELS = {
  lan: t("Local network"),
  wan: t("Between regions"),
  classroom: t("Classroom, slow enough to watch"),
};

const MS = 1_000;
const STOPS = {
  servers: [1, 2, 3, 4, 5, 6, 7, 8, 9],
  election: [50, 100, 150, 200, 300, 500, 1000, 2000, 3000, 5000].map((ms) => ms * MS),
  spread: [1, 1.2, 1.5, 2, 3, 4],
  heartbeat: [10, 25, 50, 100, 150, 250, 500, 1000, 2000].map((ms) => ms * MS),
  latency: [1, 2, 5, 15, 25, 50, 120, 200, 500, 1000, 2000].map((ms) => ms * MS),
  fsync: [0, 1, 2, 5, 10, 25, 100, 250].map((ms) => ms * MS),
  percent: [0, 1, 2, 5, 10, 20, 30, 50],
  snapshot: [0, 5, 10, 20, 50, 100],
};

/** The ratio of a range's lower bound to its upper bound. The slider sets the upper bound. */
const LOWER_BOUND_RATIO = 0.4;

/**
 * @param {number} longest
 * @returns {[number, number]}
 */
const upTo = (longest) => [Math.round(longest * LOWER_BOUND_RATIO), longest];

/**
 * The server's verdict on the script, unless that is invalid, and its message for each invalid timeout field.
 * @typedef {{stability: {verdict: string, says: string, reason: string}|null, problems: Record<string, string>}} Judged
 */

/** @type {Judged} */
const NOT_JUDGED = { stability: null, problems: {} };
/** The length of the longest script that is judged, which fits the limit in app/lab/routes/setups.py. */
const MAX_JUDGED = 2_000;
const MAX_SEED = 2 ** 31;

/** @typedef {(changes: Partial<Cluster>) => void} Change */

/**
 * Return a listener that passes on a field's value.
 * @param {(value: string) => void} use
 */
const withValue = (use) => (/** @type {{target: HTMLInputElement}} */ { target }) => use(target.value);

/**
 * Draw a slider with fixed stops, at the stop nearest to the value.
 * @param {string} label
 * @param {number[]} stops
 * @param {number} value
 * @param {(value: number) => string} format
 * @param {(value: number) => void} choose
 */
function dial(label, stops, value, format, choose) {
  const distances = stops.map((stop) => Math.abs(stop - value));
  const nearest = String(distances.indexOf(Math.min(...distances)));
  // The value is not an <output>, because the label would apply to that instead of the slider.
  return html`
    <label class="dial">
      <span>${label}</span>
      <span class="num" aria-hidden="true">${format(value)}</span>
      <input type="range" class="slider" min="0" max="${stops.length - 1}" step="1" .value="${live(nearest)}"
        aria-valuetext="${format(value)}" @input="${withValue((at) => choose(stops[Number(at)]))}">
    </label>
  `;
}

/**
 * @param {Cluster} cluster
 * @param {Change} change
 */
function timingFields({ timing, election_timeout: [least, longest], heartbeat, latency, fsync }, change) {
  const spread = longest / least;
  /**
   * @param {number} from
   * @param {number} times
   */
  const setTimeouts = (from, times) => change({ election_timeout: [from, Math.round(from * times)] });
  const setPace = withValue((timing) => change({ timing, ...TIMINGS[timing] }));
  const paces = Object.keys(TIMINGS).map((key) =>
    html`<option value="${key}" .selected="${key === timing}">${TIMING_LABELS[key]}</option>`
  );
  return [
    html`<label class="dial"><span>${
      t("Pace")
    }</span><select class="input" @change="${setPace}">${paces}</select></label>`,
    dial(t("Shortest election timeout"), STOPS.election, least, formatDuration, (from) => setTimeouts(from, spread)),
    dial(
      t("Longest, as a multiple"),
      STOPS.spread,
      spread,
      (n) => `${Number(n.toFixed(1))}×`,
      (n) => setTimeouts(least, n),
    ),
    dial(t("Heartbeat every"), STOPS.heartbeat, heartbeat, formatDuration, (heartbeat) => change({ heartbeat })),
    dial(t("A message takes up to"), STOPS.latency, latency[1], formatDuration, (us) => change({ latency: upTo(us) })),
    dial(t("A disk write takes up to"), STOPS.fsync, fsync[1], formatDuration, (us) => change({ fsync: upTo(us) })),
  ];
}

/**
 * @param {number} servers
 * @param {string} script
 * @param {(script: string) => void} setScript
 * @param {Judged["problems"]} problems
 */
function ownTimeoutFields(servers, script, setScript, problems) {
  const fields = STOPS.servers.slice(0, servers).map((number) => {
    const id = `S${number}`;
    const set = withValue((text) => setScript(withOwnTimeout(script, id, text)));
    return html`
      <label>${id}<input class="input mono" aria-label="${t("{id}'s election timeout", { id })}"
        aria-invalid="${String(id in problems)}" .value="${live(ownTimeout(script, id))}" @change="${set}"></label>
    `;
  });
  return html`
    <details class="own-timeouts">
      <summary>${t("Give a server its own timeout")}</summary>
      <p class="faint">${t("For example 170ms, or 2s..3s.")}</p>
      ${fields}
    </details>
  `;
}

/** @param {Judged} judged */
const stabilityNote = ({ stability }) =>
  html`
    <div class="stability" role="status" ?hidden="${!stability}" data-verdict="${stability?.verdict}">
      <b>${stability?.says}</b><span>${stability?.reason}</span>
    </div>
  `;

/**
 * @param {Cluster} cluster
 * @param {Change} change
 */
function optionFields({ on, loss, duplicate, snapshot_every, seed }, change) {
  const checkboxes = Object.entries(SWITCHES).map(([key, { label, hint }]) => {
    const toggle = () => change({ on: { ...on, [key]: !on[key] } });
    return html`
      <label class="optrow">
        <input type="checkbox" aria-describedby="hint-${key}" .checked="${on[key]}" @change="${toggle}">
        <span>${label}<span class="faint" id="hint-${key}">${hint}</span></span>
      </label>
    `;
  });
  const dials = [
    dial(t("Messages lost"), STOPS.percent, loss, (n) => `${n}%`, (loss) => change({ loss })),
    dial(t("Messages doubled"), STOPS.percent, duplicate, (n) => `${n}%`, (duplicate) => change({ duplicate })),
    dial(
      t("Snapshot after entries"),
      STOPS.snapshot,
      snapshot_every,
      (n) => n > 0 ? String(n) : t("never"),
      (snapshot_every) => change({ snapshot_every }),
    ),
  ];
  const setSeed = withValue((text) => change({ seed: Math.min(MAX_SEED, Math.max(0, Math.floor(Number(text)) || 0)) }));
  return html`
    ${checkboxes}${dials}
    <div class="dial">
      <label class="seed">
        <span>${t("Seed")}</span>
        <input class="input num" type="number" min="0" max="${MAX_SEED}" step="1" .value="${live(
          String(seed),
        )}" @change="${setSeed}">
      </label>
      ${iconButton("restart", t("Another seed"), () => change({ seed: sandbox().seed }), { class: "btn icon" })}
    </div>
  `;
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createSetup(root, send) {
  const cluster = sandbox();
  let script = `${clusterLine(cluster)}\n`;
  let isStarting = false;
  let error = "";
  let judged = NOT_JUDGED;
  let isJudging = false;

  /** Ask for the verdict on the script. While a slider is dragged, only one request is under way. */
  async function judge() {
    if (isJudging) return;
    isJudging = true;
    const asked = script;
    const fields = STOPS.servers.map((number) => [`S${number}`, ownTimeout(asked, `S${number}`)]);
    const body = { script: asked, own_timeouts: Object.fromEntries(fields.filter(([, text]) => text)) };
    // The verdict is only advice, so the form works without it.
    judged = script.length > MAX_JUDGED ? NOT_JUDGED : await ask("POST", "/setups", body).catch(() => NOT_JUDGED);
    isJudging = false;
    draw();
    if (asked !== script) judge();
  }

  /** @type {Change} */
  function change(changes) {
    Object.assign(cluster, changes);
    const [first, ...rest] = script.split("\n");
    // Replace the `cluster` line, even if the user edited it, and keep any lines they added.
    script = [clusterLine(cluster), ...(first.startsWith("cluster") ? rest : [])].join("\n");
    for (const removed of STOPS.servers.slice(cluster.servers)) script = withOwnTimeout(script, `S${removed}`, "");
    setScript(script);
  }

  /** @param {string} text */
  function setScript(text) {
    [script, error] = [text, ""];
    draw();
    judge();
  }

  /** @param {string} says */
  function failed(says) {
    [isStarting, error] = [false, says];
    draw();
  }

  function start() {
    [isStarting, error] = [true, ""];
    draw();
    send({ type: "open", wanted: { script }, failed });
  }

  function draw() {
    const tip = t(
      "Edit the script, or add lines such as “server S1 log=1,1,2”. “Edit the logs” can write those lines for you. You can drop a .raft or .trace.jsonl file anywhere on the lab.",
    );
    const form = html`
            <p class="narr">${t("Choose one and start. Your current cluster is kept. Use Back to return to it.")}</p>
            ${dial(t("Servers"), STOPS.servers, cluster.servers, String, (servers) => change({ servers }))}
            ${timingFields(cluster, change)}
            ${stabilityNote(judged)}
            ${ownTimeoutFields(cluster.servers, script, setScript, judged.problems)}
            <h2 class="lh">${t("Options")}</h2>
            ${optionFields(cluster, change)}
            <h2 class="lh">${t("As Raft script")}</h2>
            <textarea class="input mono" rows="6" spellcheck="false" aria-label="${t("As Raft script")}" .value="${live(
              script,
            )}"
        @input="${withValue(setScript)}"></textarea>
            <p class="faint">${tip}</p>
      <div class="sideacts start">
      <p class="wrong" role="alert">${Object.values(judged.problems).join(" ") || error || null}</p>
              ${button(t("Start it"), start, { look: "primary", icon: "play", disabled: isStarting })}
      </div>
    `;
    render(form, root);
  }

  setScript(script);
  // The form does not depend on the current cluster.
  return { update() {} };
}
