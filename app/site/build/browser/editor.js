// Entry point of the bundle editor.js. It defines <code-editor>, which is CodeMirror for the Python code in its text.
// static/css/own_raft.css has the colours.

import { indentWithTab } from "@codemirror/commands";
import { python } from "@codemirror/lang-python";
import { HighlightStyle, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { setDiagnostics } from "@codemirror/lint";
import { EditorState, Transaction } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { basicSetup } from "codemirror";

const HIGHLIGHTS = HighlightStyle.define([
  { tag: tags.keyword, class: "py-keyword" },
  { tag: tags.string, class: "py-string" },
  { tag: [tags.number, tags.bool, tags.null], class: "py-constant" },
  { tag: tags.comment, class: "py-comment" },
  { tag: tags.definition(tags.name), class: "py-definition" },
]);

class CodeEditor extends HTMLElement {
  #view;

  connectedCallback() {
    const doc = this.textContent;
    this.replaceChildren();
    this.#view = new EditorView({
      doc,
      parent: this,
      extensions: [
        basicSetup,
        python(),
        indentUnit.of("    "),
        keymap.of([indentWithTab]),
        syntaxHighlighting(HIGHLIGHTS),
        EditorView.lineWrapping,
        EditorState.readOnly.of(this.hasAttribute("readonly")),
        EditorView.contentAttributes.of({ "aria-label": this.dataset.name, tabindex: "0" }),
        EditorView.updateListener.of(({ docChanged }) => docChanged && this.dispatchEvent(new Event("edit"))),
      ],
    });
  }

  get value() {
    return this.#view.state.doc.toString();
  }

  set value(text) {
    this.#replace(text, true);
  }

  /** Replace the text, so that Undo does not bring back the one before. */
  load(text) {
    this.#replace(text, false);
  }

  /** Mark a line as wrong, and scroll to it. Line 0 removes the mark. */
  markLine(number, message) {
    const { state } = this.#view;
    if (number < 1 || number > state.doc.lines) return this.#view.dispatch(setDiagnostics(state, []));
    const { from, to, text } = state.doc.line(number);
    const start = from + Math.max(0, text.search(/\S/));
    this.#view.dispatch(setDiagnostics(state, [{ from: start, to, severity: "error", message }]), {
      effects: EditorView.scrollIntoView(start, { y: "center" }),
    });
  }

  #replace(insert, isUndoable) {
    const changes = { from: 0, to: this.#view.state.doc.length, insert };
    if (insert !== this.value) this.#view.dispatch({ changes, annotations: Transaction.addToHistory.of(isUndoable) });
  }
}

customElements.define("code-editor", CodeEditor);
