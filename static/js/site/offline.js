// The site's copy for use without a network, and the offer of a newer build. The copy is the work of
// app/site/build/browser/service_worker.js.

import { html, mount, render } from "../page/html.js";
import { button } from "../page/buttons.js";
import { t } from "../words/translate.js";
import { keepStorage } from "./storage.js";

/**
 * Resolve when a service worker reaches a state, or has failed.
 * @param {ServiceWorker} worker
 * @param {ServiceWorkerState} state
 */
const reaching = (worker, state) =>
  new Promise((resolve) => {
    const check = () => [state, "redundant"].includes(worker.state) && resolve(worker.state === state);
    worker.addEventListener("statechange", check);
    check();
  });

/**
 * Ask a waiting service worker to take over, and return whether it has.
 * @param {ServiceWorker} worker
 */
async function activate(worker) {
  const { port1, port2 } = new MessageChannel();
  worker.postMessage("take over", [port2]);
  const isAlone = await new Promise((resolve) => port1.onmessage = ({ data }) => resolve(data));
  if (isAlone) await reaching(worker, "activated");
  return isAlone;
}

/** Return this page's service worker registration, or undefined if the browser allows none. */
async function findRegistration() {
  try {
    return navigator.serviceWorker.controller ? await navigator.serviceWorker.getRegistration() : undefined;
  } catch {
    return undefined;
  }
}

export class Build {
  #root;
  #isOffered = false;
  /** Called before the page reloads with a newer build. */
  onReplaced = () => {};

  /**
   * @param {string} root the site's path
   * @param {string} version
   */
  constructor(root, version) {
    this.#root = root;
    this.version = version;
  }

  /** Have the service worker download the whole site, and say so once it has. */
  async keepOffline() {
    try {
      await navigator.serviceWorker.register(`${this.#root}service-worker.js`);
      const { active } = await navigator.serviceWorker.ready;
      if (!(active && await reaching(active, "activated") && await this.#isKept())) return;
    } catch {
      // There is no service worker without HTTPS, or while storage is blocked.
      return;
    }
    document.documentElement.toggleAttribute("data-offline", true);
    document.querySelector(".foot span")?.after(mount(html`<p>${t("This site now works offline.")}</p>`));
    // Firefox would ask the user, who has not saved anything yet.
    if (!navigator.userAgent.includes("Firefox")) keepStorage();
  }

  /** Offer the host's build if it is another one, as soon as a reload would show it. */
  async lookForUpdate() {
    try {
      const registration = await findRegistration();
      if (!registration?.waiting) {
        if (!navigator.onLine) return;
        const manifest = await fetch(`${this.#root}orbital-raft-site.json`, { cache: "no-store" });
        if ((await manifest.json()).build === this.version) return;
        await registration?.update();
        if (registration?.installing) await reaching(registration.installing, "installed");
        if (registration && !registration.waiting && await this.#isKept()) return;
      }
      this.#offer();
    } catch {
      // The host cannot be reached.
    }
  }

  #isKept() {
    return caches.has(`orbital-raft ${this.#root} ${this.version}`);
  }

  #offer() {
    if (this.#isOffered) return;
    this.#isOffered = true;
    const offer = mount(html`<div class="site-update" role="status"></div>`, document.body);
    const update = async () => {
      const waiting = (await findRegistration())?.waiting;
      if (waiting && !await activate(waiting)) return draw(t("Close this site's other tabs first."));
      this.onReplaced();
      location.reload();
    };
    /** @param {string} says */
    function draw(says) {
      const later = button(t("Later"), () => offer.remove(), { look: "sm ghost" });
      render(html`<span>${says}</span>${button(t("Reload"), update, { look: "sm primary" })}${later}`, offer);
    }
    draw(t("There is a new version of this site."));
  }
}
