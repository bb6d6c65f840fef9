// The dialog in which a student hands in a project: the report of the tests, and the source code.

/** @import { Grade } from "../../../generated/grades.js" */

import { html } from "../../../page/html.js";
import { openDialog } from "../../shared/dialog.js";
import { field, fieldId } from "../../shared/fields.js";
import { muted } from "../../shared/templates.js";
import { readText } from "../../../api/client.js";
import { MIB } from "../../../input/file_size.js";
import { lossyTextOf, textOf } from "../../../input/text_of_file.js";
import { at } from "../../../page/base.js";
import { enumeration } from "../../../words/punctuation.js";
import { t, tc } from "../../../words/translate.js";
import { FieldError, input, showFormError } from "../../shared/form.js";
import { api } from "../page.js";

/** The server's limits, from app/teaching/autograders/hand_ins.py. */
const [MAX_FILES, MAX_KIB] = [200, 512];
/** The limit of the whole request, from app/teaching/routes/requests.py. */
const MAX_REPORT_BYTES = 4 * MIB;
/** Matches hidden files, the output of builds, and what tests write. */
const NOT_SOURCE = /(^|\/)(\.|__pycache__\/)|^(target|build|node_modules|venv)\/|\.(class|o|exe|jsonl|html|pdf|zip)$/;
/** Matches paths that the server refuses, such as `run.py:Zone.Identifier`, which copying into WSL leaves. */
const STRAY = /[:\\\p{Cc}]|[^/]{61}|(\/[^/]*){8}/u;
const LANGUAGES = {
  python: t("Python"),
  cpp: "C++",
  go: tc("programming language", "Go"),
  java: t("Java"),
  rust: t("Rust"),
};
const FOLDER_FIELD = "project-folder";

/**
 * Return the text files of a chosen folder by path, without reports.
 * @param {HTMLInputElement} folder
 * @throws {FieldError}
 */
async function readSource(folder) {
  const files = Array.from(
    folder.files ?? [],
    // A debug log can be large. It is handed in empty, because the program may need its folder.
    (file) => ({
      file: file.name.endsWith(".log") ? new Blob() : file,
      path: file.webkitRelativePath.replace(/^.*?\//, ""),
    }),
  )
    .filter(({ path }) => !NOT_SOURCE.test(path) && !STRAY.test(path));
  /** @type {[string, string][]} */
  const source = [];
  let bytes = 0;
  for (const { file, path } of files) {
    const start = await lossyTextOf(file.slice(0, 1024));
    if (start.includes("\0") || /^\W*format\W+orbital-raft-test/.test(start)) continue;
    bytes += file.size;
    if (source.length === MAX_FILES || bytes > MAX_KIB * 1024) {
      const says = t(
        "The folder has more than {files} files or {size} KiB of text. Choose your project folder.",
        {
          files: MAX_FILES,
          size: MAX_KIB,
        },
      );
      throw new FieldError(folder.id, says);
    }
    const text = await textOf(file).catch(() => {
      const says = t("{name} isn't UTF-8. Save it as UTF-8 or remove it, and choose the folder again.", { name: path });
      throw new FieldError(folder.id, says);
    });
    source.push([path, text]);
  }
  return Object.fromEntries(source);
}

/**
 * Parse a report, or return null for any other file. A report from the browser's editor includes the source.
 * @param {File|null} file
 * @returns {Promise<{source?: Record<string, string>}|null>}
 */
async function readReport(file) {
  try {
    const report = file && JSON.parse(await readText(file));
    return report.format === "orbital-raft-test" ? report : null;
  } catch {
    return null;
  }
}

/**
 * Return the crates that a build would have to download, as `missing_crates` does in Python.
 *
 * @param {Record<string, string>} files
 */
function missingCrates(files) {
  const locked = (files["Cargo.lock"] ?? "").matchAll(/^name = "([\w-]+)"\s+version = .*\s+source = /gm);
  return [...new Set(Array.from(locked, ([, name]) => name))].filter((name) => !(`vendor/${name}/Cargo.toml` in files));
}

/**
 * @param {Grade} grade
 * @param {string} path
 * @param {() => unknown} onDone
 */
export async function handInProject({ assignment }, path, onDone) {
  const { commands } = await api("GET", `${path}/submission`);
  const state = {
    language: "python",
    report: /** @type {File|null} */ (null),
    folder: null,
    names: "",
    crates: "",
    warning: "",
  };
  const source = async () =>
    state.folder ? readSource(input(FOLDER_FIELD)) : (await readReport(state.report))?.source ?? {};

  async function onInput() {
    showFormError(dialog, null);
    state.warning = "";
    const files = await source().catch(() => ({}));
    state.names = enumeration(Object.keys(files));
    state.crates = enumeration(missingCrates(files));
    draw();
  }
  const status = () => state.names !== "" && t("Source code to hand in: {names}", { names: state.names });
  const cratesWarning = () =>
    state.crates !== "" &&
    html`<strong>${
      t(
        "Your code is tested without a network, so these crates can't be downloaded: {crates}. Remove them, or run “cargo vendor” and choose the folder again.",
        { crates: state.crates },
      )
    }</strong><br>`;
  const { dialog, draw } = openDialog(assignment.title, {
    fields: () => [
      muted(
        assignment.options.trust_reports === false
          ? t(
            "Test your program and hand in the report with your source code. You get a score once your instructor has tested that code.",
          )
          : t(
            "Test your program and hand in the report with your source code. Your score is unchecked until your instructor has tested that code.",
          ),
      ),
      field(t("Programming language"), state, "language", { choices: LANGUAGES }),
      html`<code class="course-command">${commands[state.language]}</code>`,
      "ownRaft" in document.documentElement.dataset &&
      html`<a href="${at("/own-raft")}" target="_blank">${t("Or write and test it in your browser")}</a>`,
      field(t("Report file"), state, "report", {
        type: "file",
        accept: ".json,application/json",
        required: true,
        onInput,
      }),
      field(t("Folder of your project"), state, "folder", {
        id: FOLDER_FIELD,
        type: "file",
        webkitdirectory: true,
        onInput,
        hint: t("A report from the browser's editor already contains your code."),
      }),
      html`<p class="course-notes" role="status">${cratesWarning()}${status()}</p>`,
    ],
    submit: () => state.warning ? t("Close") : t("Hand in"),
    async onSubmit() {
      if (state.warning) return;
      const body = {
        text: await readText(/** @type {File} */ (state.report), MAX_REPORT_BYTES),
        source: await source(),
      };
      if (!await readReport(state.report)) {
        const says = t("This isn't a test report. Choose the JSON file that the command above or the editor wrote.");
        throw new FieldError(fieldId(state, "report"), says);
      }
      if (Object.keys(body.source).length === 0) {
        throw new FieldError(FOLDER_FIELD, t("Choose the folder that contains your source code."));
      }
      state.warning = (await api("POST", `${path}/submission`, body)).warning;
      if (!state.warning) return;
      await onDone();
      throw new FieldError(FOLDER_FIELD, state.warning);
    },
    onDone,
  });
}
