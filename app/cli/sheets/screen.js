// Reads what the lab shows, as the fields of `Screen` in screen.py.
(() => {
  const all = (selector, root = document) => [...root.querySelectorAll(selector)].filter(isShown);
  const isShown = (node) =>
    node.checkVisibility({ visibilityProperty: true }) && node.getClientRects().length > 0 && !node.closest(".vh");
  const isClear = (node) => !node.closest("[data-faded]");
  const serverOf = (node) => node.closest("[data-server]")?.dataset.server ?? "";
  const tidy = (text) => text.replaceAll(/\s+/g, " ").trim();

  /** Return the visible text of an element, with a space between the texts of its parts. */
  function textOf(root) {
    const [walker, parts] = [document.createTreeWalker(root, NodeFilter.SHOW_TEXT), []];
    while (walker.nextNode()) if (isShown(walker.currentNode.parentElement)) parts.push(walker.currentNode.data);
    return tidy(parts.join(" "));
  }

  const read = (selector) => all(selector).map(textOf).filter(Boolean);
  const label = (node) => tidy(`${serverOf(node)} ${textOf(node)}`);

  function findRed() {
    const sample = document.body.appendChild(document.createElement("i"));
    sample.style.color = "var(--violation)";
    const red = getComputedStyle(sample).color;
    sample.remove();
    const isRed = (node) => {
      const { color, fill, backgroundColor } = getComputedStyle(node);
      return [node instanceof SVGElement ? fill : color, backgroundColor].includes(red);
    };
    // The timeline and the Safety tab's list of properties are a record of the whole run.
    const found = all(":is(#top, #stage, #picture, #logs, .viols) *").filter((node) => isRed(node) && textOf(node));
    return found.filter((node) => !found.some((other) => other !== node && other.contains(node))).map(label);
  }

  const pictured = all("#picture, #inspector, .st-svg").flatMap((pane) => textOf(pane).match(/\bS\d\b/g) ?? []);
  const drawnServers = all("#stage .node > .body, .mx-g[data-server] > b");
  const cells = all("#logs .cell[data-index]");
  const entryOf = (cell) => ({ server: serverOf(cell), index: Number(cell.dataset.index), says: textOf(cell) });
  return {
    titles: read("#top .crumbs [aria-current], #lesson :is(h1, .step-title)"),
    goals: read("#lesson .goals .gt"),
    headline: read("#headline > *"),
    badges: all("#stage .tag, #logs :is(.log-notes > *, .mx-row > .mk, .mx-trace)").map(label),
    definitions: all("#lesson button.word").map((word) => word.dataset.says),
    conclusion: read("#lesson .reveal, #notes .figure-note"),
    red: findRed(),
    // A small window leaves the rule to the text.
    has_changed_rule: document.querySelector("#stage .rulechips .chip") !== null,
    blamed: all("#stage .node.culprit").map(serverOf),
    marked: all("#logs .mx-row > .pointed").map((node) => `${serverOf(node)}:${node.dataset.range.replace(" ", "..")}`),
    servers: [...new Set([...drawnServers.filter(isClear).map(serverOf), ...pictured])],
    entries: cells.filter(isClear).map(entryOf),
    snapshots: all("#logs .snap").filter(isClear).length,
    faded_entries: cells.filter((cell) => !isClear(cell)).map(entryOf),
    timers: all("#stage .node .timer").length,
    messages: all("#stage .msg, .st-svg, #picture:not([hidden])").filter(isClear).length,
  };
});
