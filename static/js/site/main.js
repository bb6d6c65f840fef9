// The first script of the static site's pages. It answers their requests from files and from Python in a worker.

/** @import { Site } from "../page/base.js" */
/** @import { Python } from "./python.js" */
/** @import { Recording } from "./recorded_room.js" */

import { at } from "../page/base.js";
import { saveFile } from "../page/download.js";
import { html, mount } from "../page/html.js";
import { saveLanguage } from "../page/language.js";
import { t } from "../words/translate.js";
import { showLoading } from "./loading.js";
import { Build } from "./offline.js";
import { connectToLab, randomId } from "./python.js";
import { WorkerSocket } from "./worker_socket.js";

/** The responses that the build has saved as files. */
const SAVED = /^\/api\/(rules|rule-sheet|demonstrations\/\w+|home-cluster|handbook\/(corpus|runs\/.*))$/;

const page = document.documentElement;
/** @type {{root: string, version: string, languages: string[], sandboxes: number, panels: string[]}} */
const config = JSON.parse(page.dataset.site ?? "");
const root = new URL(config.root, location.href).pathname;
const folderOf = (/** @type {string} */ tag) => tag === "en" ? root : `${root}${tag}/`;
const base = folderOf(page.lang).slice(0, -1);
const data = `${root}data/v-${config.version}/`;
const fetchFile = fetch.bind(globalThis);
/**
 * The recordings of the rooms that this page has opened, by the path of their socket.
 * @type {Map<string, Recording>}
 */
const openings = new Map();

/**
 * The site of the page around this frame.
 * @returns {typeof site|undefined}
 */
function findOuterSite() {
  try {
    return parent === window ? undefined : /** @type {any} */ (parent).orbitalRaftSite;
  } catch {
    // The frame is a figure in another site.
    return undefined;
  }
}

/** @satisfies {Site & Record<string, unknown>} */
export const site = {
  pythonFolder: `${root}python/v-${config.version}/`,
  build: new Build(root, config.version),
  /** @type {Python|null} */
  python: null,

  /**
   * Return the worker that answers this page, and start it if necessary.
   * @returns {Python}
   */
  connect() {
    const python = site.python ?? findOuterSite()?.connect();
    if (python) return python;
    showLoading(site.python = connectToLab(`${site.pythonFolder}worker.js`, `orbital-raft ${root}`));
    return site.python;
  },

  /** @returns {boolean} */
  isLoading: () => site.connect().status.type === "loading",

  /**
   * @param {string} server
   * @param {number} position
   */
  async openCrash(server, position) {
    const name = `${page.lang}_home_cluster`;
    const [opening, exchanges] = await Promise.all(
      [`openings/${name}`, `crashes/${server}-${position}`].map(fetchData),
    );
    return opening && exchanges && { room: addRoom(name, { ...opening, exchanges }), key: "control" };
  },

  /**
   * Add the ending of a page's file, as `file_of` in app/site/build/pages.py does.
   * @param {string} path
   */
  url: (path) => base + (/^\/(api|ws)\//.test(path) ? path : path.replace(/^[^?#]*[^?#/](?=[?#]|$)/, "$&.html")),

  /** @param {string} tag */
  chooseLanguage(tag) {
    saveLanguage(tag, root);
    location.replace(inLanguage(tag));
  },
};

/**
 * Return this page's URL in another language.
 * @param {string} tag
 */
const inLanguage = (tag) => folderOf(tag) + location.pathname.slice(base.length + 1) + location.search + location.hash;

/** Return the language that the user has chosen, or else the one in the URL, or else the browser's. */
function preferredLanguage() {
  const chosen = /(?:^|; )language=([\w-]+)/.exec(document.cookie)?.[1];
  const primary = (/** @type {string} */ tag) => tag.split("-")[0];
  // Without cookies, a visitor who comes from another page of the site may have chosen English there.
  const mayGuess = page.lang === "en" && !document.referrer.startsWith(location.origin + root);
  const wanted = [...chosen ? [chosen] : [], ...mayGuess ? navigator.languages : []];
  return wanted.flatMap((tag) => config.languages.filter((each) => primary(each) === primary(tag)))[0] ?? page.lang;
}

/**
 * Return a recording of the build, or null if it cannot be had.
 * @param {string} name
 */
async function fetchData(name) {
  const response = await fetchFile(`${data}${name}.json`).catch(() => null);
  return response?.ok ? await response.json() : null;
}

/**
 * Fetch a response that the build has saved with gzip.
 * @param {string} url
 */
async function fetchCompressed(url) {
  const response = await fetchFile(url);
  return response.ok ? new Response(response.body?.pipeThrough(new DecompressionStream("gzip"))) : response;
}

/**
 * Make up the ID of a room that begins with a recording.
 * @param {string} name
 * @param {Recording} recording
 */
function addRoom(name, recording) {
  const room = `${randomId()}_${name}`;
  openings.set(at(`/ws/rooms/${room}`), recording);
  return room;
}

/**
 * Open a scenario or a sandbox without waiting for Python, as app/site/openings.py describes.
 * @param {Record<string, unknown>} wanted the body of the request
 * @returns {Promise<Response|null>} null if there is no recording of it
 */
async function openRecorded({ lesson, scenario, ...others }) {
  if (Object.keys(others).length > 0 || Boolean(lesson) !== Boolean(scenario)) return null;
  const seed = 1 + Math.floor(Math.random() * config.sandboxes);
  const name = [page.lang, lesson ?? "sandbox", scenario ?? seed].join("_");
  const recording = await fetchData(`openings/${encodeURIComponent(name)}`);
  return recording &&
    Response.json({ room: addRoom(name, recording), control: "control", watch: "watch" }, { status: 201 });
}

/**
 * @param {unknown} input
 * @param {RequestInit} options
 */
globalThis.fetch = async (input, options = {}) => {
  const { pathname, search } = new URL(String(input), location.href);
  const path = pathname.slice(base.length);
  if (!pathname.startsWith(`${base}/api/`)) return await fetchFile(String(input), options);
  if (SAVED.test(path)) return await fetchFile(`${data}${pathname.slice(root.length)}.json`);
  if (pathname.startsWith(`${base}/api/scenario/`)) {
    return await fetchCompressed(`${data}${pathname.slice(root.length)}.bin`);
  }
  const body = String(options.body ?? "");
  const recorded = pathname === at("/api/rooms") && await openRecorded(JSON.parse(body));
  if (recorded) return recorded;
  if (options.priority !== "low") site.connect().wait();
  return await site.connect().request(path + search, options.method, body);
};

globalThis.WebSocket = /** @type {any} */ (class extends WorkerSocket {
  /** @param {string} url */
  constructor(url) {
    const { pathname, searchParams } = new URL(url);
    searchParams.delete("heartbeat");
    super(site.connect(), `${pathname.slice(base.length)}?${searchParams}`, openings.get(pathname));
    openings.delete(pathname);
  }
});

/**
 * Download a file from Python, where a link would ask the host.
 * @param {MouseEvent} event
 */
async function download(event) {
  const link = event.target;
  if (!(link instanceof HTMLAnchorElement && link.pathname.startsWith(`${base}/api/`))) return;
  event.preventDefault();
  const response = await fetch(link.href);
  if (!response.ok) return alert((await response.json()).says);
  const [, name = ""] = /filename(?:="|\*=utf-8'')([^"]*)/.exec(response.headers.get("content-disposition") ?? "") ??
    [];
  saveFile(decodeURIComponent(name), await response.blob());
}

/** Prepare for the visitor's next click, for the loss of the network, and for a new build. */
function prepare() {
  const { build } = site;
  build.onReplaced = () => site.python?.post({ type: "leave", isReplaced: true });
  addEventListener("load", () => build.lookForUpdate());
  addEventListener("python-failed", () => build.lookForUpdate());
  document.addEventListener("visibilitychange", () => document.hidden || build.lookForUpdate());
  if (document.body.matches(".lab")) {
    // With these in the browser's cache, the panels still open if a new build replaces the files.
    for (const path of config.panels) fetchFile(root + path).then((response) => response.blob()).catch(() => {});
  }
  if (/** @type {any} */ (navigator).connection?.saveData) return;
  if (document.body.matches(".home, .practice")) addEventListener("load", () => site.connect());
  // The offline copy must not slow down the download of Python.
  const usesPython = document.body.matches(".home, .practice, .lab, .own-raft");
  addEventListener(usesPython ? "python-ready" : "load", () => build.keepOffline(), { once: true });
}

/**
 * Run nothing in a frame that is newer than the page around it, because they share Python.
 * @param {{build?: Build}} outer
 */
function refuseOtherBuild(outer) {
  document.querySelectorAll("meta[name=module]").forEach((module) => module.remove());
  document.body.replaceChildren(mount(html`<p class="other-build">${t("There is a new version of this site.")}</p>`));
  outer.build?.lookForUpdate();
}

Object.assign(globalThis, { orbitalRaftSite: site });
addEventListener("click", download);
if (parent !== window) {
  const outer = findOuterSite();
  if (outer && outer.build?.version !== config.version) refuseOtherBuild(outer);
} else if (preferredLanguage() === page.lang) prepare();
else location.replace(inLanguage(preferredLanguage()));
