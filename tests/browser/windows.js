// The part of windows.py that runs in the page. It returns what is missing from the lab's window.
((subject) => {
  const MIN_TEXT_PX = 90;
  /** The longest logs that every window has room for, like those of the paper's Figure 7. */
  const WHOLE_ENTRIES = 12;
  const all = (selector, root = document) =>
    [...root.querySelectorAll(selector)].filter((node) => node.checkVisibility({ visibilityProperty: true }));
  const one = (selector, root) => all(selector, root)[0];

  /** Return whether an element is shown, and is cut off neither by the window nor by an element around it. */
  function isInView(node, slack = 2) {
    if (!node) return false;
    const box = node.getBoundingClientRect();
    const edges = [{ left: 0, top: 0, right: innerWidth, bottom: innerHeight }];
    for (let outer = node.parentElement; outer; outer = outer.parentElement) {
      const { overflow, display } = getComputedStyle(outer);
      if (overflow !== "visible" && display !== "contents") edges.push(outer.getBoundingClientRect());
    }
    return box.height > 0 && edges.every(({ left, top, right, bottom }) =>
      Math.max(left - box.left, top - box.top, box.right - right, box.bottom - bottom) <= slack
    );
  }

  function isUncovered(node) {
    const { x, y, width, height } = node.getBoundingClientRect();
    return node.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  }

  /** Return whether the logs are compared by their terms. Cells with commands are too wide for a small window. */
  const mustBeWhole = () => one("#logs.about-terms") && all("#logs .mx-h:not(.snapcol)").length <= WHOLE_ENTRIES + 1;

  function* frameFaults() {
    for (const control of all("#top .btn, #panels button, #time .btn")) {
      if (!isInView(control)) yield `"${control.ariaLabel ?? control.textContent.trim()}" is outside the window`;
    }
  }

  function* stepFaults(text) {
    if (!isInView(text) || text.clientHeight < MIN_TEXT_PX) yield `the text has ${text.clientHeight} px`;
    const prompt = one(".predict.open > #question");
    const isPast = prompt && prompt.getBoundingClientRect().top < text.getBoundingClientRect().top;
    if (prompt && !isPast && !isInView(prompt) && !isInView(one(".coming-question"))) yield "the question is out of view";
    const main = one(".lesson-nav :is(.pinned, .resume, .next.ready)") ?? one(".predict .primary") ?? one(".act.next");
    if (main && !(isInView(main) && isUncovered(main))) yield `"${main.textContent.trim()}" is out of view`;
    const scrolls = text.scrollHeight > text.clientHeight + 10;
    if (scrolls && text.contains(main ?? null)) yield `"${main.textContent.trim()}" scrolls with the text`;
    if (subject && !isInView(one(`#${subject}`))) yield `the question's subject is missing: ${subject}`;
    if (subject === "logs") yield* logFaults(mustBeWhole());
  }

  function* logFaults(isWhole) {
    const rows = all("#logs .mx-row[data-server]");
    const cellsOf = (row) => all(".cell", row);
    const longest = Math.max(...rows.flatMap(cellsOf).map((cell) => cell.getBoundingClientRect().right));
    for (const row of rows) {
      const [id, head] = [row.dataset.server, one(".mx-g", row)];
      if (!isInView(head)) yield `the log of ${id} is out of view`;
      const isHidden = (cell) => !isInView(cell, 5) || cell.getBoundingClientRect().left < head.getBoundingClientRect().right - 5;
      // The table shows the end of the longest log.
      const wanted = cellsOf(row).filter((cell) => isWhole || cell.getBoundingClientRect().right === longest);
      if (wanted.some(isHidden)) yield `the log of ${id} is cut off`;
    }
  }

  function* sandboxFaults() {
    for (const node of all("#stage .node")) {
      const id = node.dataset.server;
      if (!isInView(one(".body", node))) yield `${id} is outside the stage`;
      if (!/, (down|crashed)/.test(one(".hit", node).ariaLabel) && !isInView(one(`#logs [data-server="${id}"] .term`))) {
        yield `the term of ${id} is out of view`;
      }
    }
    yield* logFaults(false);
  }

  const text = one(".taught + .lesson-body");
  return [...frameFaults(), ...document.body.dataset.lesson === "none" ? sandboxFaults() : text ? stepFaults(text) : ["the lesson is not shown"]];
});
