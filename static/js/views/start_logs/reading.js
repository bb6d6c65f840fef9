// The editor’s report on typed or pasted logs: what it read and what it skipped, or why it could not read them.

/** @import { Reading } from "./draft.js" */
/** @import { Unreadable } from "./pasted/line.js" */

import { html } from "../../page/html.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { MAX_ENTRIES, MAX_SERVERS, MAX_TERM, nameOf } from "./draft.js";

/**
 * Return the place of a problem, what is wrong there, and how to correct it.
 * @param {Unreadable["problem"]} problem
 */
export function describeProblem({ kind, line, name, index, word }) {
  const says = {
    word: t("“{word}” isn't a term from 1 to {highest}.", { word, highest: MAX_TERM }),
    hole: t("This cell is empty, but a later one isn't. A Raft log can't have gaps: fill it in, or remove the rest."),
    several: t("“{word}” puts several terms in one cell. Use one kind of separator, or name the columns in a header.", {
      word,
    }),
    digits: t("“{word}” may be one term or several. Put spaces between terms, or write t{word} for one.", { word }),
    pair: t("It's unclear which number in “{word}” is the term. Write only the terms.", { word }),
    unnamed: t("It's unclear which server “{word}” belongs to. Start each log with a name, such as “S1:”.", { word }),
    indices: t(
      "“{word}” could be either the indices or a log. Put “index” before it, or put a name such as “S1:” before each log.",
      { word },
    ),
    numbering: t("The rows start with {word}. If those are server numbers, put a colon after each one.", { word }),
    blank: t("This row is empty. Write “-” for an empty log, or remove the row."),
    twice: t("This server already has a log."),
    conflict: t("“{word}” contradicts another note about this server.", { word }),
    vote: t("The vote is for {word}, which has no row.", { word }),
    header: t("The indices are “{word}”, but a log starts at index 1 and can't skip any.", { word }),
    excerpt: t(
      "These logs start at index {word}. If all servers agree before that index, you can renumber from 1.",
      { word },
    ),
    cases: t("This looks like several cases side by side. Enter one case at a time."),
    brackets: t(
      "Is “{word}” an entry, or the server's term? Put all entries in the brackets, or write “term {word}”.",
      { word },
    ),
    lone: t("Is “{word}” two entries, or one entry and its index? Write only the terms, without brackets.", { word }),
    beyond: t("“{word}” comes after the last index in the header.", { word }),
    columns: t("It's unclear which column holds which log. Write one row for each server, such as “S1: 1 1 2”."),
    none: t("No log was found. Write one row for each server, such as “S1: 1 1 2”."),
    long: t("A log has at most {count} entries here.", { count: MAX_ENTRIES }),
    many: t("A cluster has at most {count} servers.", { count: MAX_SERVERS }),
    size: t("The text is too long. Paste only the logs."),
  }[kind];
  const place = [line && t("Line {line}", { line }), name, index && t("index {index}", { index })].filter(Boolean);
  return place.length > 0 ? t("{place}: {says}", { place: clauses(place), says }) : says;
}

/**
 * Return what was read about a server besides its log.
 * @param {Reading} reading
 * @param {number} at
 */
function describeServer({ servers, rows, first }, at) {
  const [{ name, facts: { role, term, commit, up, vote } }, id] = [servers[at], nameOf(first + at)];
  const said = [
    name !== "" && name.toUpperCase() !== id && t("“{name}” in your text", { name }),
    role === "leader" && t("leader"),
    role === "candidate" && t("a candidate, but it starts as a follower"),
    term !== undefined && t("term {term}", { term }),
    (vote || role === "candidate") && t("voted for {id}", { id: rows[at].voted_for }),
    commit !== undefined && `commitIndex ${commit}`,
    up === false && t("down"),
  ].filter(Boolean);
  return said.length > 0 && html`<li><b>${id}</b> ${said.join(" · ")}</li>`;
}

/** @param {Reading} reading */
export function readingTemplate(reading) {
  const { servers, logs, headers, firstIndex, skipped } = reading;
  const unused = [...Map.groupBy(skipped, ({ line }) => line)].map(([line, pieces]) =>
    html`<li><b>${t("Line {line}", { line })}</b> ${pieces.map(({ text }) => text).join(" · ")}</li>`
  );
  return html`
    <section>
      <h3>${t("Read: {servers:server|servers}, {entries:entry|entries}", {
        servers: logs.length,
        entries: logs.flat().length,
      })}</h3>
      <ul>
        ${headers.map((line) => html`<li><b>${t("Line {line}", { line })}</b> ${t("the header")}</li>`)}
        ${firstIndex > 1 &&
          html`<li>${t("Renumbered: your index {index} is index 1 here.", { index: firstIndex })}</li>`}
        ${firstIndex === 0 &&
          html`<li>${t("Your indices start at 0. Here they start at 1, as in the paper.")}</li>`}
        ${reading.rows.some(({ commands }) => commands) &&
          html`<li>${t("Your commands are compared, but a run replaces them with other commands.")}</li>`}
        ${servers.map((_, at) => describeServer(reading, at))}
      </ul>
    </section>
    ${unused.length > 0 && html`
      <section class="start-skipped">
        <h3>${t("Not used")}</h3>
        <ul>${unused}</ul>
      </section>
    `}
  `;
}
