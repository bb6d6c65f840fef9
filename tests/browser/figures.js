// The part of figures.py that runs in the page. It returns the faults of the figure on the screen.
(() => {
  const PANES = "#stage, #picture, #logs, #inspector, #time";
  const MIN_TEXT_PX = 90;
  const all = (selector) => [...document.querySelectorAll(selector)];
  const isShown = (node) => node.checkVisibility({ visibilityProperty: true }) && node.getClientRects().length > 0;
  const has = (box, x, y) => box.left <= x && x <= box.right && box.top <= y && y <= box.bottom;
  const overlap = (a, b) =>
    Math.min(Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
  const nameOf = (node) => `.${node.classList[0]} of ${node.closest("[data-server]")?.dataset.server ?? "the picture"}`;

  /** Return the part of the window in which an element is not clipped. */
  function clipOf(node) {
    const boxes = [{ left: 0, top: 0, right: innerWidth, bottom: innerHeight }];
    for (let outer = node.parentElement; outer; outer = outer.parentElement) {
      const { overflow, display } = getComputedStyle(outer);
      if (overflow !== "visible" && display !== "contents") boxes.push(outer.getBoundingClientRect());
    }
    const side = (name, pick) => pick(...boxes.map((box) => box[name]));
    return { left: side("left", Math.max), top: side("top", Math.max), right: side("right", Math.min), bottom: side("bottom", Math.min) };
  }

  function isWhole(node) {
    const [box, clip] = [node.getBoundingClientRect(), clipOf(node)];
    // The frame around log entries reaches a little beyond them.
    const slack = Math.min(8, box.width / 2, box.height / 2);
    return isShown(node) && has(clip, box.left + slack, box.top + slack) && has(clip, box.right - slack, box.bottom - slack);
  }

  /** Return whether a target is in a view that has to scroll, because the window is smaller than a large phone. */
  function scrollsIntoView(target) {
    const view = target.closest("[data-picture], .mx-wrap, .insp-b");
    return (innerWidth < 390 || innerHeight < 720) && document.body.matches("[data-views]") && !isWhole(target) &&
      view?.scrollHeight > view?.clientHeight + 1;
  }

  /** Return the bounding box of every line of text on the page. */
  function measureTexts() {
    const [walker, range, texts] = [document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), new Range(), []];
    while (walker.nextNode()) {
      const { data, parentElement: element } = walker.currentNode;
      if (!data.trim() || !isShown(element) || element.closest(".vh, #notes, #lesson, #top")) continue;
      // The labels of entries that have scrolled out of view are transparent.
      if (element.closest(".cell.clipped > *, .mx-h.clipped")) continue;
      range.selectNodeContents(walker.currentNode);
      for (const { left, right, top, bottom, height } of range.getClientRects()) {
        texts.push({ says: data.trim(), element, left, right, top: top + height / 4, bottom: bottom - height / 4 });
      }
    }
    return texts;
  }

  const isReadable = (text) => overlap(text, clipOf(text.element)) > 0;
  const faults = [];
  const [notes, targets, texts] = [all(".figure-note"), all("[data-noted]"), measureTexts()];
  const panes = all(PANES).filter((pane) => isShown(pane) && getComputedStyle(pane).pointerEvents !== "none");

  for (const note of notes) {
    const says = `the note "${note.textContent.trim()}"`;
    // figures.py switches to the other views, which have the other targets.
    if (note.matches("[data-lost], [data-substitute]") && !document.querySelector(".other-view")) faults.push(`${says} lacks its target`);
    if (!isWhole(note)) faults.push(`${says} is cut off`);
  }
  for (const target of targets) {
    const box = target.getBoundingClientRect();
    if (scrollsIntoView(target)) continue;
    if (!isWhole(target)) faults.push(`the target ${nameOf(target)} is out of view`);
    const isCovered = [...notes, ...all(".toast, .banner, #lesson")].filter(isShown)
      .some((cover) => overlap(box, cover.getBoundingClientRect()) > 2);
    if (isCovered) faults.push(`the target ${nameOf(target)} is covered`);
  }
  // A note about an entry is also about the log that it is in, so the faded entries of that log count too.
  for (const row of all(".mx-row:has([data-noted])")) {
    const entries = [...row.querySelectorAll(".cell")].map((cell) => cell.getBoundingClientRect());
    const covers = (note) => entries.some((box) => overlap(box, note.getBoundingClientRect()) > 2);
    if (notes.filter(isShown).some(covers)) faults.push(`the log of ${row.dataset.server ?? "a target"} is covered`);
  }
  for (const mark of [...notes, ...all(".note-number")]) {
    const hidden = texts.filter((text) => overlap(text, mark.getBoundingClientRect()) > 2)
      .find((text) => !text.element.closest("[data-faded]") && isReadable(text));
    if (hidden) faults.push(`${mark.className} covers "${hidden.says}"`);
  }
  for (const line of all(".note-lines path")) {
    const [length, matrix] = [line.getTotalLength(), line.getScreenCTM()];
    const points = Array.from({ length: Math.ceil(length / 2) }, (_, i) => line.getPointAtLength(2 * i).matrixTransform(matrix));
    const crossed = texts.find((text) => points.some(({ x, y }) => has(text, x, y)) && isReadable(text));
    if (crossed) faults.push(`a line crosses "${crossed.says}"`);
    const isInPane = (pane) => points.every(({ x, y }) => has(pane.getBoundingClientRect(), x, y));
    if (!panes.some(isInPane)) faults.push("a line leaves its pane");
  }
  const text = document.querySelector("#lesson .lesson-body");
  if (text && isShown(text) && text.clientHeight < Math.min(MIN_TEXT_PX, text.scrollHeight)) {
    faults.push(`the lesson's text has only ${text.clientHeight} px`);
  }
  return faults;
});
