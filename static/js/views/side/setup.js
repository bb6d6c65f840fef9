// The cluster setup panel: a form for size, logs, timing, options and seed, and the equivalent script.

/** @import { Settings } from "../../generated/state.js" */
/** @import { Send, View } from "../../types/view.js" */
/** @import { Form } from "./setup_draft.js" */

import { formatDuration } from "../../words/numbers.js";
import { enumeration } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { button, iconButton } from "../../page/buttons.js";
import { html, live, render } from "../../page/html.js";
import { SWITCHES, TIMINGS } from "../../generated/settings.js";
import { createEditorDialog } from "../start_logs/dialog.js";
import { ownTimeFields } from "./own_times.js";
import { randomSeed, SetupDraft } from "./setup_draft.js";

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

const MAX_SEED = 2 ** 31;

/** @typedef {(changes: Partial<Settings & {servers: number, whiteboard: boolean}>) => void} Change */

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
 * @param {Settings} settings
 * @param {Change} change
 */
function timingFields({ timing, election_timeout: [least, longest], heartbeat, latency, fsync }, change) {
  const spread = longest / least;
  /**
   * @param {number} from
   * @param {number} times
   */
  const setTimeouts = (from, times) => change({ election_timeout: [from, Math.round(from * times)] });
  const setPace = withValue((timing) => change({ timing: /** @type {Settings["timing"]} */ (timing) }));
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
 * @param {string} key
 * @param {{label: string, hint: string}} texts
 * @param {boolean} isOn
 * @param {Change} change
 */
const checkbox = (key, { label, hint }, isOn, change) =>
  html`
    <label class="optrow">
      <input type="checkbox" aria-describedby="hint-${key}" .checked="${live(isOn)}"
        @change="${() => change({ [key]: !isOn })}">
      <span>${label}<span class="faint" id="hint-${key}">${hint}</span></span>
    </label>
  `;

/**
 * Return who has a starting log, and who leads.
 * @param {Form} form
 */
function describeStarts({ starts }) {
  const all = Object.entries(starts);
  const holders = all.filter(([, { log, has_snapshot }]) => log.length > 0 || has_snapshot).map(([id]) => id);
  const leaders = all.filter(([, { leads }]) => leads).map(([id, { term }]) =>
    t("{id} leads term {term}.", { id, term })
  );
  const logs = holders.length > 0
    ? t("Starting logs: {ids}.", { ids: enumeration(holders) })
    : t("All logs start empty.");
  return [logs, ...leaders.length > 0 ? leaders : [t("Nobody leads yet.")]].join(" ");
}

/** @param {Form} form */
const stabilityNote = ({ stability }) =>
  html`
    <div class="stability" role="status" data-verdict="${stability.verdict}">
      <b>${stability.says}</b><span>${stability.reason}</span>
    </div>
  `;

/**
 * @param {Settings} settings
 * @param {Change} change
 */
function optionFields(settings, change) {
  const { loss, duplicate, snapshot_every = 0, seed } = settings;
  const checkboxes = Object.entries(SWITCHES).map(([key, texts]) =>
    checkbox(key, texts, Boolean(settings[/** @type {keyof Settings} */ (key)]), change)
  );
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
      ${iconButton("restart", t("Another seed"), () => change({ seed: randomSeed() }), { class: "btn icon" })}
    </div>
  `;
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createSetup(root, send) {
  const draft = new SetupDraft(draw);
  const dialog = createEditorDialog(send, null);
  let isStarting = false;

  /** @type {Change} */
  const change = (changes) => draft.change(changes);

  /** @param {string} says */
  function failed(says) {
    [isStarting, draft.error] = [false, says];
    draw();
  }

  async function start() {
    isStarting = true;
    draw();
    // A field that was left for this button has just been sent.
    const isPending = draft.changes.size > 0;
    await draft.settled();
    if (draft.problems.size > 0 || (isPending && draft.error)) return failed(draft.error);
    send({ type: "open", wanted: { script: draft.script }, failed });
  }

  async function editLogs() {
    const [editor] = await Promise.all([dialog.load(), draft.settled()]);
    if (!editor || !draft.form) return;
    const [setup, rest] = draft.parts;
    document.body.append(dialog.node);
    dialog.node.showModal();
    editor.openForSetup(draft.form, setup, (script) => draft.replace(script + rest));
  }

  /** @param {Form} form */
  function formFields(form) {
    const pending = Object.fromEntries(draft.changes);
    const settings = { ...form.settings, ...pending };
    const whiteboard = {
      label: t("Whiteboard"),
      hint: t(
        "Timers and messages wait for you, and disks are instant. There's no no-op, and nextIndex goes back one entry at a time, as in the paper.",
      ),
    };
    const size = Number(pending.servers ?? form.servers.length);
    return html`
      ${checkbox("whiteboard", whiteboard, Boolean(pending.whiteboard ?? form.is_whiteboard), change)}
      ${dial(t("Servers"), STOPS.servers, size, String, (servers) => change({ servers }))}
      <div class="setup-logs">
        ${button(t("Choose the logs and the leader"), editLogs, { look: "sm", disabled: !draft.isValid })}
        <p class="faint">${describeStarts(form)}</p>
      </div>
      ${timingFields(settings, change)}
      ${draft.isValid && stabilityNote(form)}
      ${ownTimeFields(draft, form)}
      <h2 class="lh">${t("Options")}</h2>
      ${optionFields(settings, change)}
    `;
  }

  function draw() {
    const tip = t(
      "Edit the script, or add lines such as “server S1 log=1,1,2”. You can drop a .raft or .trace.jsonl file anywhere on the lab.",
    );
    const problems = Array.from(draft.problems.values(), ({ says }) => says).join(" ");
    const panel = html`
      <p class="narr">${t("Choose one and start. Your current cluster is kept. Use Back to return to it.")}</p>
      ${draft.form && formFields(draft.form)}
      <h2 class="lh">${t("As Raft script")}</h2>
      <textarea class="input mono" rows="6" spellcheck="false" aria-label="${t("As Raft script")}"
        .value="${live(draft.script)}" @input="${withValue((text) => draft.replace(text))}"></textarea>
      <p class="faint">${tip}</p>
      <div class="sideacts start">
        <p class="wrong" role="alert">${problems || draft.error || null}</p>
        ${button(t("Start it"), start, { look: "primary", icon: "play", disabled: isStarting })}
      </div>
    `;
    render(panel, root);
  }

  draft.sync();
  // The form does not depend on the current cluster.
  return { update() {} };
}
