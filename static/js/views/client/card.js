// The client's figure on the stage: a list of its responses, and buttons that write, read or open the form for other requests.

/** @import { Outcome } from "../../raft/outcomes.js" */
/** @import { State } from "../../generated/state.js" */
/** @import { Anchor, Request, Send, ViewModel } from "../../types/view.js" */
/** @import { Draft } from "./form.js" */

import { offersRequests } from "../../input/gestures.js";
import { isWaiting, requestScript, UnseenRequests } from "../../input/next_request.js";
import { button, iconButton } from "../../page/buttons.js";
import { html, icon, render } from "../../page/html.js";
import { nextValue, stepOf } from "../../raft/outcomes.js";
import { mayFollow, requestTopic } from "../../raft/topics.js";
import { changeMarker } from "../../state/unchanged.js";
import { t } from "../../words/translate.js";
import { placeCard } from "../cards.js";
import { isStepFigure, namedOutcomes, omits } from "../figure/contents.js";
import { currentHarm, shownOutcomes } from "../harm.js";
import { clientPresence } from "../stage/subjects.js";
import { isBeginner } from "../stage/tags.js";
import { advance, FIRST_DRAFT, hasNumber, keyOf, operationOf, requestFields } from "./form.js";
import { latestOutcomes, outcomeList } from "./outcomes.js";

/**
 * Return the place for a notice about a control.
 * @param {Element} control
 * @returns {Anchor}
 */
function cornerOf(control) {
  const { right, top } = control.getBoundingClientRect();
  return { x: right, y: top, radius: 12 };
}

class ClientCard {
  #draft = { ...FIRST_DRAFT };
  #isOpen = false;
  #canRequest = false;
  #root;
  #unseen = new UnseenRequests();
  /**
   * The element that had the focus when the form opened.
   * @type {Element|null}
   */
  #opener = null;
  /** @type {ViewModel|null} */
  #last = null;
  /** @type {unknown[]} */
  #shown = [];

  /**
   * @param {HTMLElement} root
   * @param {Send} send
   */
  constructor(root, send) {
    this.send = send;
    this.#root = root;
    root.dataset.keepClear = "";
    root.addEventListener("wanted", () => this.#setOpen(true));
    root.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || !this.#isOpen) return;
      event.preventDefault();
      this.#setOpen(false);
      // After a shortcut, Space must still play and pause, rather than press the button that writes.
      const opener = this.#opener === document.body ? root.parentElement : this.#opener;
      if (opener instanceof HTMLElement || opener instanceof SVGElement) opener.focus();
    });
    addEventListener("resize", () => this.#placeForm());
    // A press on the cluster may open a menu in the form's place.
    document.addEventListener("pointerdown", ({ target }) => {
      if (this.#isOpen && target instanceof Element && target.closest(".stage-svg")) this.#setOpen(false);
    });
  }

  /** @param {boolean} wanted */
  #setOpen(wanted) {
    const state = this.#last?.state;
    if (!this.#isOpen) this.#opener = document.activeElement;
    this.#isOpen = wanted && this.#canRequest;
    if (this.#isOpen && state && hasNumber(this.#draft)) this.#draft.value = nextValue(state, keyOf(this.#draft));
    this.#draw();
    this.#placeForm();
    const key = this.#root.querySelector("input");
    key?.focus();
    key?.select();
  }

  /** @param {Partial<Draft>} changes */
  #change = (changes) => {
    Object.assign(this.#draft, changes);
    if ("client" in changes || "key" in changes) {
      this.send({ type: "client", client: this.#draft.client, key: keyOf(this.#draft) });
    }
    this.#draw();
  };

  /** @param {SubmitEvent & {target: Element}} event */
  #submit = (event) => {
    event.preventDefault();
    const { client, to } = this.#draft;
    const operation = operationOf(this.#draft) + (to && ` to=${to}`);
    if (this.#request(client, operation, cornerOf(event.target))) advance(this.#draft);
    this.#draw();
  };

  /**
   * @param {"put"|"get"} op
   * @param {Element} pressed
   */
  #press(op, pressed) {
    this.sendNext({ op }, cornerOf(pressed.parentElement ?? pressed));
  }

  /**
   * Send a write of the next value, or a read, from a client that is free.
   * @param {Request} request
   * @param {Anchor} [at] the place for a refusal
   */
  sendNext(request, at) {
    const { state, client: chosen = "" } = this.#last ?? {};
    if (!state) return;
    const key = keyOf(this.#draft);
    const { client, value, cancel } = this.#unseen.add(state, chosen, key, request.op === "put", request.to);
    if (!this.#request(client, requestScript(request, key, value), at, cancel)) cancel();
    this.#draw();
  }

  /**
   * @param {string} client
   * @param {string} operation
   * @param {Anchor} [at]
   * @param {() => void} [refused]
   * @returns {boolean} whether the request was sent
   */
  #request(client, operation, at, refused) {
    const waits = Boolean(this.#last?.state && isWaiting(this.#last.state, client));
    if (waits) this.send({ type: "toast", says: `${t("{id} is waiting for an answer", { id: client })}.`, at });
    else this.send({ type: "directive", text: `client ${client} ${operation}`, at, refused });
    return !waits;
  }

  /** @param {Outcome} outcome */
  #showStep(outcome) {
    const step = this.#last && stepOf(outcome, this.#last.steps);
    if (!step) return this.send({ type: "toast", says: t("This part of the run is still loading.") });
    const { position } = step;
    this.send({ type: "select", selection: { kind: "event", id: String(position), position, client: outcome.client } });
  }

  /** @param {ViewModel} vm */
  update(vm) {
    this.#last = vm;
    const { state, shown } = vm;
    if (!state) return;
    this.#unseen.update(state);
    const canRequest = offersRequests(vm);
    const presence = clientPresence(vm);
    const now = [
      state.clients,
      changeMarker(state.servers),
      state.violations,
      vm.client,
      canRequest,
      presence,
      shown,
      vm.subjects,
      vm.pinned,
      vm.figure,
      vm.playing,
      vm.followed,
      currentHarm(vm)?.outcome.key,
    ];
    if (now.every((one, i) => one === this.#shown[i])) return;
    this.#shown = now;
    this.#canRequest = canRequest;
    this.#isOpen &&= canRequest;
    this.#draft.client = vm.client;
    // After a rewind, the chosen server may not exist yet.
    if (!state.servers[this.#draft.to]) this.#draft.to = "";
    this.#root.hidden = presence === "absent";
    this.#draw();
  }

  /** @param {State} state */
  #form(state) {
    const { kind, how } = this.#draft;
    return html`
      <div class="request" role="dialog" aria-label="${t("Other requests")}">
        <form class="cform" data-kind="${kind}" data-how="${how}" @submit="${this.#submit}">
          ${requestFields(this.#draft, state, this.#change)}
        </form>
      </div>
    `;
  }

  /**
   * Return the button that makes stepping follow the newest request, while a paused run has yet to answer it.
   * @param {ViewModel} vm
   * @param {Outcome} [outcome]
   */
  #followButton(vm, outcome) {
    if (outcome?.operation.outcome !== "pending" || vm.playing || vm.lesson || !mayFollow(vm)) return null;
    const topic = requestTopic(outcome.client, outcome.operation);
    const isOn = vm.followed?.id === topic.id;
    const toggle = () => this.send({ type: "follow", topic: isOn ? null : topic });
    return iconButton("eye", t("Follow this request"), toggle, { look: "cfollow", "aria-pressed": String(isOn) });
  }

  #placeForm() {
    const form = this.#root.querySelector(".request");
    if (form instanceof HTMLElement) placeCard(form, this.#root.getBoundingClientRect());
  }

  #draw() {
    const [vm, draft, isOpen] = [this.#last, this.#draft, this.#isOpen];
    if (!vm?.state) return;
    const { state, subjects = [], pinned = [] } = vm;
    const outcomes = shownOutcomes(vm, latestOutcomes(state, vm.steps));
    const isOffered = this.#canRequest || [...subjects, ...pinned].includes("client");
    const isWanted = outcomes.length > 0 || isOpen || (isOffered && !isStepFigure(vm));
    const list = outcomeList(outcomes, state, {
      isPlain: isBeginner(vm),
      isRound: Boolean(vm.lesson?.sheet?.length),
      hasNotes: !isBeginner(vm) && (subjects.length === 0 || Boolean(vm.full)),
      wrong: currentHarm(vm)?.outcome,
      named: namedOutcomes(vm, outcomes),
      hasTimes: isStepFigure(vm) && !omits(vm, /^leadership$/),
      choose: (outcome) => this.#showStep(outcome),
    });
    const key = keyOf(draft);
    const write = t("Write {key} = {value}", { key, value: String(this.#unseen.value(state, key)) });
    // A puzzle may allow only unsafe reads.
    const hidden = vm.puzzle?.moves.includes("client") === false;
    const card = html`
      <div class="ccard" ?hidden="${!isWanted || clientPresence(vm) !== "drawn"}">
        <b class="ctitle">${icon("laptop")}<span>${t("Client")}</span></b>
        ${outcomes.length > 0 ? list : html`<p class="cnone">${t("No requests yet")}</p>`}
        ${this.#followButton(vm, outcomes[0])}
        <div class="cbuttons" ?hidden="${!this.#canRequest}">
          ${button(write, (event) => this.#press("put", event.currentTarget), { look: "primary write", hidden })}
          ${button(t("Read"), (event) => this.#press("get", event.currentTarget), { look: "read", hidden })}
          ${iconButton("dots", t("Other requests"), () => this.#setOpen(!isOpen), { "aria-expanded": String(isOpen) })}
        </div>
        ${isOpen && this.#form(state)}
      </div>
    `;
    this.#root.classList.toggle("open", isOpen);
    render(card, this.#root);
  }
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 */
export const createClientCard = (root, send) => new ClientCard(root, send);
