// The dialog that saves a picture of the moment on the screen, or one of each note of an example.

/** @import { Lab } from "../room/lab.js" */
/** @import { StateFrom, ViewModel } from "../types/view.js" */
/** @import { Box } from "../views/stage/geometry.js" */
/** @import { DrawScenes, Look, Scene } from "./scenes.js" */

import { button, iconButton } from "../page/buttons.js";
import { showDialog } from "../page/dialog.js";
import { saveFile } from "../page/download.js";
import { html, render } from "../page/html.js";
import { fetchSheet } from "../page/load_stylesheet.js";
import { loadPreference, save } from "../page/shell.js";
import { assignedHues } from "../page/term_hues.js";
import { zip } from "../page/zip.js";
import { stopsOf } from "../state/notes.js";
import { withOtherRun } from "../state/other_run.js";
import { Playhead } from "../state/playhead.js";
import { keyframeOf } from "../state/store.js";
import { viewModel } from "../state/view_model.js";
import { union } from "../views/stage/geometry.js";
import { t } from "../words/translate.js";
import { toCanvas, toImageUrl, toSvg } from "./capture.js";
import { openFrame } from "./page_pictures.js";

/** The first option of each choice is its default. */
const CHOICES = {
  views: { title: t("What it shows"), options: { both: t("Both"), logs: t("Logs"), cluster: t("Cluster") } },
  style: { title: t("Style"), options: { color: t("Color"), print: t("Black and white") } },
  format: { title: t("Format"), options: { png: "PNG", svg: "SVG" } },
};
const MARGIN_PX = 12;
const SLIDE = { width: 1920, height: 1080 };
/** A PNG has this many pixels for each of the drawing's, unless it would get wider than a browser's canvas can be. */
const [SCALE, MAX_WIDTH_PX] = [3, 8192];

/** @typedef {Look & {format: "png"|"svg"}} Choice */

/** @returns {Choice} */
const loadChoice = () => /** @type {Choice} */ (Object.fromEntries(
  Object.entries(CHOICES).map(([name, { options }]) => {
    const keys = Object.keys(options);
    return [name, keys.find((key) => key === loadPreference(`picture-${name}`)) ?? keys[0]];
  }),
));

/**
 * Return a box of whole pixels around a drawing.
 * @param {Box} bounds
 * @param {boolean} isSlide whether it has the proportions of a slide
 */
function frameAround({ left, top, right, bottom }, isSlide) {
  let [width, height] = [right - left, bottom - top].map((length) => Math.ceil(length) + 2 * MARGIN_PX);
  if (isSlide) {
    const unit = Math.ceil(Math.max(width / 16, height / 9)) + 2;
    [width, height] = [16 * unit, 9 * unit];
  }
  return new DOMRect(Math.round((left + right - width) / 2), Math.round((top + bottom - height) / 2), width, height);
}

/**
 * @param {string} svg
 * @param {string} name
 * @param {{width: number, height: number}} size of a PNG
 */
async function toFile(svg, name, { width, height }) {
  if (name.endsWith(".svg")) return new File([svg], name, { type: "image/svg+xml" });
  const canvas = await toCanvas(svg, width, height);
  /** @type {Blob|null} */
  const png = await new Promise((resolve) => canvas.toBlob(resolve));
  if (!png) throw new Error("the browser could not encode the picture");
  return new File([png], name, { type: png.type });
}

/**
 * Return the view model of a state that is not part of the run.
 * @param {ViewModel} vm
 * @param {import("../generated/state.js").State} state
 * @returns {ViewModel}
 */
const withoutRun = (vm, state) => ({
  ...vm,
  ...{ state, origin: state, previous: null, stateAt: () => null, step: null, steps: [], violations: [], culprits: [] },
  ...{ figure: null, decision: null, targets: [], viewpoint: null, names: {}, exampleTitle: "", title: t("Logs") },
  ...{ notes: [], marks: [], note: null, noteStop: null, awaitsAnswer: false },
});

/**
 * Return the view model of a note or its question, without moving the lab there.
 * @param {Lab} lab
 * @param {string} branch
 * @param {import("../state/notes.js").NoteStop} stop
 * @returns {Scene}
 */
function sceneAt({ store, uiState }, branch, { note, position, isQuestion }) {
  const playhead = Object.assign(new Playhead(store), { branch });
  const state = store.stateAt(branch, position);
  if (!state || !playhead.seek(position)) throw new Error(`step ${position} has not arrived`);
  const pace = { ...uiState.pace, playing: false };
  // Marks without a note belong to the moment on the screen.
  const notebook = uiState.notebook && { ...uiState.notebook, marks: [] };
  const reading = {
    ...uiState,
    pace,
    notebook,
    noteReading: { branch, id: note.id, position, isQuestion },
    cause: null,
    draft: null,
  };
  return { ...viewModel(store, playhead, reading, 0), state, decision: null };
}

/**
 * @param {Lab} lab
 * @param {StateFrom} [stateFrom]
 */
export async function showPictureDialog(lab, stateFrom) {
  const shown = withOtherRun(viewModel(lab.store, lab.playhead, lab.uiState, performance.now()));
  if (!shown.state) return;
  const vm = /** @type {Scene} */ (stateFrom ? withoutRun(shown, stateFrom(shown.state)) : shown);
  if (!document.querySelector("link[href$='/save_picture.css']")) await fetchSheet("save_picture");
  const [frame, choice] = [openFrame(""), loadChoice()];
  const title = vm.exampleTitle || vm.title || "raft";
  const stem = title.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, "-").slice(0, 60).replace(/^-|-$/g, "") || "raft";
  const hasNotes = Boolean(vm.notes?.length) && !vm.isPreview;
  const hint = hasNotes && vm.position === 0 && !vm.noteStop
    ? t("This is the start of the run. For a picture of a note, go to that note first.")
    : "";
  let [preview, status] = ["", t("Drawing the picture…")];
  /** @type {{svg: string, box: DOMRect}|null} */
  let picture = null;
  /** The frame draws one thing at a time, and a file is saved only once it shows the latest choice. */
  let queue = Promise.resolve();

  /** @param {() => Promise<void>} task */
  function enqueue(task) {
    queue = queue.then(() => dialog.open ? task() : undefined).catch((error) => {
      reportError(error);
      say(t("The picture couldn't be drawn. Reload the page to try again."));
    });
  }

  /** @param {string} says */
  function say(says) {
    status = says;
    render(content(), dialog);
  }

  /** @param {Scene[]} scenes */
  const draw = async (scenes) =>
    /** @type {DrawScenes} */ (await frame.ready)(scenes, { ...choice }, { keyframeOf, hues: assignedHues });

  async function drawPreview() {
    picture = null;
    for await (const { content, bounds, isCut } of await draw([vm])) {
      const box = frameAround(bounds, false);
      picture = { svg: toSvg(content, box, title), box };
      preview = await toImageUrl(picture.svg);
      say(isCut ? t("The logs are too long for one picture, so it shows only a part of them.") : hint);
    }
  }

  async function savePicture() {
    if (!picture) return;
    const { svg, box: { width, height } } = picture;
    const scale = Math.min(SCALE, MAX_WIDTH_PX / width);
    const file = await toFile(svg, `${stem}.${choice.format}`, { width: width * scale, height: height * scale });
    saveFile(file.name, file);
    dialog.close();
  }

  async function saveNotes() {
    const stops = stopsOf(vm.notes ?? []).filter(({ note, isQuestion }) =>
      isQuestion || note.says || note.targets.length
    );
    const scenes = stops.map((stop) => sceneAt(lab, vm.branch, stop));
    const [drawings, files] = /** @type {[import("./svg_copy/copy.js").Drawing[], File[]]} */ ([[], []]);
    for await (const drawing of await draw(scenes)) {
      drawings.push(drawing);
      say(t("Drawing picture {number} of {count}…", { number: drawings.length, count: scenes.length }));
    }
    const box = frameAround(union(drawings.map(({ bounds }) => bounds)), true);
    for (const [i, { content }] of drawings.entries()) {
      const name = `${stem}-${String(i + 1).padStart(String(scenes.length).length, "0")}.${choice.format}`;
      files.push(await toFile(toSvg(content, box, title), name, SLIDE));
    }
    saveFile(`${stem}.zip`, await zip(files));
    dialog.close();
  }

  /** @param {keyof Choice} name */
  function drawChoice(name) {
    const { title, options } = CHOICES[name];
    const choose = (/** @type {string} */ key) => {
      Object.assign(choice, { [name]: key });
      save(`picture-${name}`, key);
      say(status);
      if (name !== "format") enqueue(drawPreview);
    };
    const buttons = Object.entries(options).map(([key, label]) =>
      html`<button type="button" aria-pressed="${String(choice[name] === key)}" @click="${() =>
        choose(key)}">${label}</button>`
    );
    return html`<div class="seg" role="group" aria-label="${title}">${buttons}</div>`;
  }

  const content = () =>
    html`
      <header>
        <h2>${t("Save a picture")}</h2>
        ${iconButton("cross", t("Close"), () => dialog.close())}
      </header>
      <div class="picture-choices">${drawChoice("views")}${drawChoice("style")}${drawChoice("format")}</div>
      <div class="picture-preview">${preview && html`<img src="${preview}" alt="${t("Preview of the picture")}">`}</div>
      <footer>
        ${button(t("Save this picture"), () => enqueue(savePicture), {
          look: "primary",
          icon: "download",
          autofocus: true,
        })}
        ${hasNotes && button(t("Save all notes as slides"), () => enqueue(saveNotes), { icon: "download" })}
        <span class="muted" role="status">${status}</span>
      </footer>
    `;

  const dialog = showDialog("picture-dialog", content());
  dialog.addEventListener("close", () => void queue.then(() => frame.node.remove()));
  enqueue(drawPreview);
}
