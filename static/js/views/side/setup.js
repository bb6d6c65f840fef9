// The cluster setup panel: a form for size, timing, options and seed, and the equivalent script.

/** @import { Send, View } from "../../types/view.js" */
/** @import { Cluster } from "./cluster.js" */

import { lasting } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { el, icon, setText } from "../../page/elements.js";
import { clusterLine, OPTIONS, sandbox, stability, TIMINGS } from "./cluster.js";

/** @type {Record<string, [string, string]>} */
const OPTION_TEXTS = {
  pre_vote: [t("PreVote"), t("Ask first whether an election could be won. Dissertation 9.6")],
  check_quorum: [t("CheckQuorum"), t("A leader that hears no quorum steps down. Dissertation 6.2")],
  leader_stickiness: [
    t("Leader stickiness"),
    t("Servers that hear a leader ignore candidates; leases need it. Dissertation 4.2.3"),
  ],
  noop: [t("No-op on election"), t("A new leader appends an empty entry of its term. §8")],
  parallel_disk: [t("Write in parallel"), t("The leader sends entries while it writes them. Dissertation 10.2.1")],
};

const TIMING_LABELS = {
  lan: t("Local network"),
  wan: t("Between regions"),
  classroom: t("Classroom, slow enough to watch"),
};

const VERDICT_TEXTS = {
  steady: t("Steady: leaders last, and votes rarely split."),
  fair: t("Fair: leaders last, and votes split now and then. §5.6 asks for ten times."),
  slow: t("Restless: timers run out before votes can arrive. §5.6 asks for ten times."),
  deaf: t("No leader lasts: heartbeats come too late to reset the timers."),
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

/** @param {number} longest @returns {[number, number]} */
const upTo = (longest) => [Math.round(longest * LOWER_BOUND_RATIO), longest];

/**
 * Create a slider with fixed stops.
 * @param {string} label
 * @param {number[]} stops
 * @param {(value: number) => string} says
 * @param {(value: number) => void} chosen
 */
function dial(label, stops, says, chosen) {
  const input = el("input", { type: "range", class: "slider", min: 0, max: stops.length - 1, step: 1 });
  // Not an <output>: the label would apply to it instead of the slider.
  const now = el("span", { class: "num", "aria-hidden": "true" });
  input.addEventListener("input", () => chosen(stops[Number(input.value)]));
  return {
    node: el("label", { class: "dial" }, el("span", {}, label), now, input),
    /** @param {number} value */
    show(value) {
      const at = stops.reduce(
        (best, stop, i) => (Math.abs(stop - value) < Math.abs(stops[best] - value) ? i : best),
        0,
      );
      input.value = String(at);
      input.setAttribute("aria-valuetext", says(value));
      setText(now, says(value));
    },
  };
}

/**
 * @param {string} key
 * @param {(on: boolean) => void} chosen
 */
function option(key, chosen) {
  const [title, hint] = OPTION_TEXTS[key];
  const input = el("input", { type: "checkbox", "aria-describedby": `hint-${key}` });
  input.addEventListener("change", () => chosen(input.checked));
  const text = el("span", {}, title, el("span", { class: "faint", id: `hint-${key}` }, hint));
  return {
    node: el("label", { class: "optrow" }, input, text),
    show: (/** @type {boolean} */ on) => void (input.checked = on),
  };
}

class SetupPanel {
  /** @type {Cluster} */
  #cluster = sandbox();
  #dials;
  #pace = el(
    "select",
    { class: "input" },
    ...Object.keys(TIMINGS).map((key) =>
      el("option", { value: key }, TIMING_LABELS[/** @type {keyof typeof TIMING_LABELS} */ (key)])
    ),
  );
  #hint = el("div", { class: "stability", role: "status" });
  #options = Object.keys(OPTIONS).map((key) => ({
    key,
    ...option(key, (on) => this.#change({ on: { ...this.#cluster.on, [key]: on } })),
  }));
  #seed = el("input", { class: "input num", type: "number", min: 0, max: 2 ** 31, step: 1 });
  #script = el("textarea", { class: "input mono", rows: 6, spellcheck: "false", "aria-label": t("As Raft script") });
  #error = el("p", { class: "wrong", role: "alert" });
  #start = el("button", { class: "btn primary", type: "button" }, icon("play"), t("Start it"));

  /** @param {HTMLElement} root @param {Send} send */
  constructor(root, send) {
    this.send = send;
    this.#dials = this.#makeDials();
    const another = el("button", {
      class: "btn icon",
      type: "button",
      "aria-label": t("Another seed"),
      title: t("Another seed"),
    }, icon("restart"));
    another.addEventListener("click", () => this.#change({ seed: sandbox().seed }));
    this.#seed.addEventListener(
      "change",
      () => this.#change({ seed: Math.max(0, Math.floor(Number(this.#seed.value)) || 0) }),
    );
    this.#pace.addEventListener(
      "change",
      () => this.#change({ timing: this.#pace.value, ...TIMINGS[this.#pace.value] }),
    );
    const copy = el("button", {
      class: "btn",
      type: "button",
      on: { click: () => send({ type: "copy", text: this.#script.value }) },
    }, t("Copy script"));
    const file = el(
      "button",
      { class: "btn ghost", type: "button", on: { click: () => send({ type: "pick_file" }) } },
      t("Open a file"),
    );
    this.#start.addEventListener("click", () => this.#open());
    root.append(
      el("p", { class: "narr" }, t("Choose, and start. Your current cluster is kept. Use Back to return to it.")),
      this.#dials.servers.node,
      el("label", { class: "dial" }, el("span", {}, t("Pace")), this.#pace),
      .../** @type {const} */ (["election", "spread", "heartbeat", "latency", "fsync"]).map((key) =>
        this.#dials[key].node
      ),
      this.#hint,
      el("h2", { class: "lh" }, t("Options")),
      ...this.#options.map(({ node }) => node),
      this.#dials.loss.node,
      this.#dials.duplicate.node,
      this.#dials.snapshot.node,
      el("div", { class: "dial" }, el("label", { class: "seed" }, el("span", {}, t("Seed")), this.#seed), another),
      el("h2", { class: "lh" }, t("As Raft script")),
      this.#script,
      el(
        "p",
        { class: "faint" },
        t(
          "Change it, or add lines such as “server S1 log=1,1,2”, which “Edit the logs” writes for you. You can drop a .raft or .trace.jsonl file anywhere on the lab.",
        ),
      ),
      this.#error,
      el("div", { class: "sideacts start" }, this.#start, copy, file),
    );
    this.#show();
  }

  #makeDials() {
    const spreadOf = () => this.#cluster.election_timeout[1] / this.#cluster.election_timeout[0];
    return {
      servers: dial(t("Servers"), STOPS.servers, String, (servers) => this.#change({ servers })),
      election: dial(
        t("Shortest election timeout"),
        STOPS.election,
        lasting,
        (least) => this.#change({ election_timeout: [least, Math.round(least * spreadOf())] }),
      ),
      spread: dial(t("Longest, as a multiple"), STOPS.spread, (n) => `${n}×`, (times) => {
        const [least] = this.#cluster.election_timeout;
        this.#change({ election_timeout: [least, Math.round(least * times)] });
      }),
      heartbeat: dial(t("Heartbeat every"), STOPS.heartbeat, lasting, (heartbeat) => this.#change({ heartbeat })),
      latency: dial(
        t("A message takes up to"),
        STOPS.latency,
        lasting,
        (longest) => this.#change({ latency: upTo(longest) }),
      ),
      fsync: dial(
        t("A disk write takes up to"),
        STOPS.fsync,
        lasting,
        (longest) => this.#change({ fsync: upTo(longest) }),
      ),
      loss: dial(t("Messages lost"), STOPS.percent, (n) => `${n}%`, (loss) => this.#change({ loss })),
      duplicate: dial(t("Messages doubled"), STOPS.percent, (n) => `${n}%`, (duplicate) => this.#change({ duplicate })),
      snapshot: dial(
        t("Snapshot after entries"),
        STOPS.snapshot,
        (n) => (n > 0 ? String(n) : t("never")),
        (snapshot_every) => this.#change({ snapshot_every }),
      ),
    };
  }

  /** @param {Partial<Cluster>} to */
  #change(to) {
    const before = clusterLine(this.#cluster);
    this.#cluster = { ...this.#cluster, ...to };
    const [first, ...rest] = this.#script.value.split("\n");
    // Replace the `cluster` line, even if the user edited it, and keep any lines they added.
    this.#script.value = [clusterLine(this.#cluster), ...(first === before || first.startsWith("cluster") ? rest : [])]
      .join("\n");
    this.#show();
  }

  #show() {
    const cluster = this.#cluster;
    const [least, longest] = cluster.election_timeout;
    const shown = {
      servers: cluster.servers,
      election: least,
      spread: Number((longest / least).toFixed(1)),
      heartbeat: cluster.heartbeat,
      latency: cluster.latency[1],
      fsync: cluster.fsync[1],
      loss: cluster.loss,
      duplicate: cluster.duplicate,
      snapshot: cluster.snapshot_every,
    };
    for (const [key, value] of Object.entries(shown)) this.#dials[/** @type {keyof typeof shown} */ (key)].show(value);
    for (const { key, show } of this.#options) show(cluster.on[key]);
    this.#pace.value = cluster.timing;
    this.#seed.value = String(cluster.seed);
    const { broadcast_us, ratio, verdict } = stability(cluster);
    this.#hint.dataset.verdict = verdict;
    this.#hint.replaceChildren(
      el("b", {}, VERDICT_TEXTS[verdict]),
      el(
        "span",
        {},
        t("A round of messages takes about {duration}; the shortest timeout is {ratio} times that.", {
          duration: lasting(broadcast_us),
          ratio: Number(ratio.toFixed(1)),
        }),
      ),
    );
    if (this.#script.value === "") this.#script.value = `${clusterLine(cluster)}\n`;
  }

  #open() {
    this.#start.disabled = true;
    this.#error.textContent = "";
    const failed = (/** @type {string} */ says) => {
      this.#start.disabled = false;
      this.#error.textContent = says;
    };
    this.send({ type: "open", wanted: { script: this.#script.value }, failed });
  }

  update() {
    // The form does not depend on the current cluster.
  }
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export const createSetup = (root, send) => new SetupPanel(root, send);
