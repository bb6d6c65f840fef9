// The dialog in which a student hands in a project: the report of the tests, and the source code.

/** @import { Grade } from "../../shared/documents.js" */

import { readText } from "../../../api/client.js";
import { textOf } from "../../../input/text_of_file.js";
import { at } from "../../../page/base.js";
import { el } from "../../../page/elements.js";
import { t } from "../../../words/translate.js";
import { FieldError, showFormError } from "../../shared/form.js";
import { muted } from "../../shared/parts.js";
import { field, openDialog } from "../forms.js";
import { api } from "../page.js";

/** The server's limits, from app/teaching/grading/hand_ins.py. */
const [MAX_FILES, MAX_KIB] = [200, 512];
/** Matches hidden files, the output of builds, and what tests write. */
const NOT_SOURCE = /(^|\/)(\.|__pycache__\/)|^(target|build|node_modules|venv)\/|\.(class|o|exe|jsonl|html|zip)$/;

/** Return the text files of a chosen folder by path, without reports. @param {HTMLInputElement} folder @throws {FieldError} */
async function readSource(folder) {
  const files = Array.from(
    folder.files ?? [],
    (file) => ({ file, path: file.webkitRelativePath.replace(/^.*?\//, "") }),
  )
    .filter(({ path }) => !NOT_SOURCE.test(path));
  /** @type {[string, string][]} */
  const source = [];
  let bytes = 0;
  for (const { file, path } of files) {
    const start = await textOf(file.slice(0, 1024));
    if (start.includes("\0") || /^\W*format\W+orbital-raft-test/.test(start)) continue;
    bytes += file.size;
    if (source.length === MAX_FILES || bytes > MAX_KIB * 1024) {
      const says = t(
        "The folder has more than {files} files or {size} KiB of text. Choose the folder of your project.",
        {
          files: MAX_FILES,
          size: MAX_KIB,
        },
      );
      throw new FieldError(folder.id, says);
    }
    source.push([path, await textOf(file)]);
  }
  return Object.fromEntries(source);
}

/** Return the source in a report, which the browser's editor includes. @param {HTMLInputElement} report @returns {Promise<Record<string, string>>} */
async function sourceIn(report) {
  try {
    return JSON.parse(await readText(/** @type {FileList} */ (report.files)[0])).source ?? {};
  } catch {
    return {};
  }
}

/** @param {Grade} grade @param {string} path @param {() => unknown} onDone */
export function handInProject({ assignment }, path, onDone) {
  const report = el("input", { type: "file", accept: ".json,application/json", required: true });
  const folder = el("input", { type: "file", webkitdirectory: true });
  const chosen = el("p", { class: "course-notes", role: "status" });
  const source = () => (folder.files?.length ? readSource(folder) : sourceIn(report));

  async function showSource() {
    showFormError(chosen.closest("form"), null);
    const names = Object.keys(await source().catch(() => ({})));
    chosen.textContent = names.length > 0 ? t("Source code to hand in: {names}", { names: names.join(", ") }) : "";
  }
  for (const input of [report, folder]) input.addEventListener("change", showSource);
  openDialog(assignment.title, {
    fields: [
      muted(
        t("Test your program, and hand in the report with your source code. Your score is unchecked until your instructor has tested that code."),
      ),
      el("code", { class: "course-command" }, "orbital-raft test --json report.json ./my-raft"),
      ..."ownRaft" in document.documentElement.dataset
        ? [el("a", { href: at("/own-raft"), target: "_blank" }, t("Or write and test it in your browser"))]
        : [],
      field(t("Report file"), report),
      field(t("Folder of your project"), folder, t("A report from the browser's editor already contains your code.")),
      chosen,
    ],
    submit: t("Hand in"),
    async onSubmit() {
      const body = { text: await readText(/** @type {FileList} */ (report.files)[0]), source: await source() };
      if (Object.keys(body.source).length === 0) {
        throw new FieldError(folder.id, t("Choose the folder that has your source code."));
      }
      await api("POST", `${path}/submission`, body);
    },
    onDone,
  });
}
