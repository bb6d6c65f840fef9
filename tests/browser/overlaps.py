"""Detection of overlapping servers, labels and buttons on the stage."""

from __future__ import annotations

from typing import Final

from playwright.sync_api import Page

MEASURE: Final = """async () => {
  // the stage is drawn again one picture after its size has changed
  for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
  const stage = document.getElementById("stage");
  const shown = (node) => node.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  const things = [];
  const box = (name, of, node) => {
    const { left, right, top, bottom } = node.getBoundingClientRect();
    const says = (node.textContent ?? "").trim();
    if (!shown(node) || right === left || bottom === top) return;
    things.push({ name: `${name} "${says}"`, of, left, right, top, bottom });
  };
  const disc = (name, of, node, r) => {
    const { left, right, top, bottom } = node.getBoundingClientRect();
    if (!shown(node) || right === left) return;
    const radius = r * (right - left) / (2 * Number(node.getAttribute("r")));
    const [x, y] = [(left + right) / 2, (top + bottom) / 2];
    things.push({ name, of, x, y, radius, left: x - radius, right: x + radius, top: y - radius, bottom: y + radius });
  };
  for (const node of stage.querySelectorAll("[data-server]")) {
    const id = node.dataset.server;
    disc(id, id, node.querySelector(".hit"), Number(node.querySelector(".timer-track").getAttribute("r")));
    for (const line of node.querySelectorAll(".tag > *")) box(`words of ${id}`, id, line);
  }
  for (const text of stage.querySelectorAll(".region-label text")) {
    box("caption", text.closest(".region").dataset.region + " side", text);
  }
  for (const label of stage.querySelectorAll(".linklabel")) box("link label", label, label);
  for (const mark of stage.querySelectorAll(".loss, .one-way > .face")) box("mark", mark, mark);
  const controls = ".stage-h :is(li, .btn), .seat > *, .ccard :is(button, .ctitle), .suggestion, .situation";
  for (const one of stage.querySelectorAll(controls)) if (!one.closest("form, .outcomes")) box("control", one, one);

  const depth = (a, b) => {
    if (a.radius && b.radius) return a.radius + b.radius - Math.hypot(a.x - b.x, a.y - b.y);
    if (a.radius || b.radius) {
      const [round, flat] = a.radius ? [a, b] : [b, a];
      const across = Math.max(flat.left - round.x, 0, round.x - flat.right);
      // a line of text has air above and below its letters
      const along = Math.max(flat.top + 3 - round.y, 0, round.y - flat.bottom + 3);
      return round.radius - Math.hypot(across, along);
    }
    const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
    return Math.min(across, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) - 5);
  };
  const edge = stage.getBoundingClientRect();
  const beyond = ({ left, right, top, bottom }) =>
    Math.max(edge.left - left, right - edge.right, edge.top - top, bottom - edge.bottom);
  return things.flatMap((a, i) => [
    ...(beyond(a) > 1 ? [`${a.name} leaves the stage by ${beyond(a).toFixed()}`] : []),
    ...things.slice(i + 1).filter((b) => b.of !== a.of && depth(a, b) > 1)
      .map((b) => `${a.name} lies over ${b.name} by ${depth(a, b).toFixed()}`),
  ]);
}"""
"""A server extends to its timer ring. Parts of the same server may overlap."""


def overlaps(page: Page) -> list[str]:
    """Describe each pair of overlapping elements, and each element that leaves the stage."""
    found: list[str] = page.evaluate(MEASURE)
    return found
