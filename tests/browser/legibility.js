// The part of legibility.py that runs in the page. It measures one frame, without waiting.
((minPx) => {
  const FAINT = 0.3;
  const OPAQUE = 0.5;
  const THIN_PX = 2;
  const POPUP = "dialog, [role=dialog], [role=menu], [role=listbox], [role=tooltip], .toast";
  const SHORTENED = "[data-window~=tabbed] .crumbs [aria-current]";
  const EVERYWHERE = { left: -Infinity, top: -Infinity, right: Infinity, bottom: Infinity };

  const intersect = (a, b) => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const thickness = (box) => Math.min(box.right - box.left, box.bottom - box.top);
  const overlap = (a, b) => thickness(intersect(a, b));
  const centre = (box) => [(box.left + box.right) / 2, (box.top + box.bottom) / 2];
  const excess = (box, limit) =>
    Math.max(limit.left - box.left, box.right - limit.right, limit.top - box.top, box.bottom - limit.bottom);
  const alpha = (colour) => colour === "none" ? 0 : Number(colour.match(/(?:^rgba.*,|\/) ([\d.]+)\)$/)?.[1] ?? 1);

  // A clip has two boxes: what is `shown` now, and what is `reachable` by scrolling.
  const cut = (clip, box) => ({ shown: intersect(clip.shown, box), reachable: intersect(clip.reachable, box) });

  function clipOverflow(clip, box, { overflowX, overflowY, scrollbarWidth }) {
    const result = cut(clip, EVERYWHERE);
    const across = scrollbarWidth === "none" && overflowX !== "visible" ? "hidden" : overflowX;
    for (const [overflow, sides] of [[across, ["left", "right"]], [overflowY, ["top", "bottom"]]]) {
      if (overflow === "visible") continue;
      for (const side of sides) {
        const edge = { ...EVERYWHERE, [side]: box[side] };
        const scrolls = /auto|scroll/.test(overflow) &&
          excess({ ...clip.shown, [side]: box[side] }, clip.reachable) <= 1;
        result.shown = intersect(result.shown, edge);
        result.reachable[side] = scrolls ? EVERYWHERE[side] : intersect(clip.reachable, edge)[side];
      }
    }
    return result;
  }

  /** Return the box of a `clip-path` that is an inset or an SVG shape. */
  function clipPathBox(element, path) {
    const shape = document.getElementById(path.match(/#(.*)"/)?.[1])?.firstElementChild;
    if (shape) {
      const { x, y, width, height } = shape.getBBox();
      const [a, b] = [[x, y], [x + width, y + height]]
        .map((point) => new DOMPoint(...point).matrixTransform(element.getScreenCTM()));
      return { left: a.x, top: a.y, right: b.x, bottom: b.y };
    }
    const box = element.getBoundingClientRect();
    if (!path.startsWith("inset")) return box;
    const [top, right = top, bottom = top, left = right] = path.split("round")[0].match(/-?[\d.]+%?/g);
    const px = (length, whole) => Number.parseFloat(length) * (length.endsWith("%") ? whole / 100 : 1);
    return {
      left: box.left + px(left, box.width),
      top: box.top + px(top, box.height),
      right: box.right - px(right, box.width),
      bottom: box.bottom - px(bottom, box.height),
    };
  }

  function scaleOf(element, style, outer) {
    const height = ({ c, d }) => Math.hypot(c, d);
    if (element instanceof SVGGraphicsElement) return height(element.getScreenCTM());
    const [x, y = x] = style.scale === "none" ? [1] : style.scale.split(" ");
    return outer * y * style.zoom * (style.transform === "none" ? 1 : height(new DOMMatrix(style.transform)));
  }

  function paintOf(element, style) {
    if (element instanceof SVGGeometryElement) {
      return element.matches("line") ? 0 : alpha(style.fill) * style.fillOpacity;
    }
    if (element.matches("img, canvas, iframe") || style.backgroundImage.includes("rgb(")) return 1;
    return alpha(style.backgroundColor);
  }

  const faults = new Set();
  const lines = [];
  const covers = [];
  const withPointerRule = [];
  const range = document.createRange();

  function describe(element) {
    const name = (each) => each.classList.length > 0 ? `.${each.classList[0]}` : each.localName;
    const panel = element.closest("[id]");
    return [panel && `#${panel.id}`, name(element.parentElement), name(element)].filter(Boolean).join(" ");
  }
  const quote = (node) => `"${node.data.trim().replace(/\s+/g, " ").slice(0, 50)}" (${describe(node.parentElement)})`;

  function measureText(node, style, { clip, scale, opacity, layer, ellipsis }) {
    const element = node.parentElement;
    if (opacity * alpha(element instanceof SVGElement ? style.fill : style.color) < FAINT) return;
    const size = Number.parseFloat(style.fontSize) * scale;
    range.setStart(node, node.data.search(/\S/));
    range.setEnd(node, node.data.trimEnd().length);
    // A line's box has space above and below its letters.
    const boxes = [...range.getClientRects()].filter(({ width }) => width > 0)
      .map(({ left, right, top, bottom }) => ({ left, right, top: top + size / 4, bottom: bottom - size / 4 }));
    const shown = boxes.map((box) => intersect(box, clip.shown)).filter((box) => thickness(box) > 1);
    if (shown.length === 0) return;
    if (size < minPx - 0.05) faults.add(`too small: ${quote(node)} has ${size.toFixed(1)} px`);
    const isCut = ellipsis || boxes.some((box) => excess(box, clip.reachable) > 1);
    if (isCut && !element.matches(SHORTENED)) faults.add(`cut off: ${quote(node)}`);
    lines.push(...shown.map((box) => ({ node, element, box, layer })));
  }

  /** Collect the lines and the painted boxes in an element. `layer` is the nearest popup or sticky element. */
  function visit(element, outer) {
    const style = getComputedStyle(element);
    const opacity = outer.opacity * style.opacity;
    if (style.display === "none" || opacity < FAINT || element.matches("defs, clipPath, symbol, [inert]")) return;
    const hasBox = style.display !== "contents";
    if (hasBox && !element.checkVisibility()) return;
    if (style.pointerEvents !== "auto") withPointerRule.push(element);
    const { position, clipPath } = style;
    // A positioned element is clipped by its containing block, which need not be its parent.
    let clip = element.matches(":modal, :popover-open") ? page.fixed : outer[position] ?? outer.clip;
    if (clipPath !== "none") clip = cut(clip, clipPathBox(element, clipPath));
    if (thickness(clip.shown) <= 0 && clipPath !== "none") return;
    const layer = position === "sticky" || element.matches(POPUP) ? element : outer.layer;
    const isVisible = style.visibility === "visible";
    if (isVisible && opacity * paintOf(element, style) >= OPAQUE) {
      covers.push({ element, layer, box: intersect(element.getBoundingClientRect(), clip.shown) });
    }
    if (!element.hasChildNodes()) return;
    const clips = hasBox && style.overflow !== "visible" && element !== document.body &&
      (style.display !== "inline" || element.matches("svg"));
    if (clips) clip = clipOverflow(clip, element.getBoundingClientRect(), style);
    const containsAll = style.transform !== "none" || clipPath !== "none" ||
      /layout|paint|strict|content/.test(style.contain);
    const inner = {
      opacity,
      layer,
      clip,
      absolute: containsAll || position !== "static" ? clip : outer.absolute,
      fixed: containsAll ? clip : outer.fixed,
      scale: scaleOf(element, style, outer.scale),
      ellipsis: clips && style.textOverflow === "ellipsis" && element.scrollWidth > element.clientWidth,
    };
    for (const child of element.childNodes) {
      if (child instanceof Element) visit(child, inner);
      else if (child instanceof Text && isVisible && child.data.trim()) measureText(child, style, inner);
    }
  }

  const stacks = new Map();

  /** Return the elements at a point, from the top down. */
  function stackAt(point) {
    const key = point.join();
    if (!stacks.has(key)) stacks.set(key, document.elementsFromPoint(...point));
    return stacks.get(key);
  }

  /** Return the elements that are painted over a line at a point. */
  function above(line, point) {
    const stack = stackAt(point);
    return stack.slice(0, Math.max(0, stack.findIndex((element) => element.contains(line.element))));
  }

  /** Return whether SVG paints one element before another. It has no `z-index`, so the order of the source decides. */
  const isPaintedBefore = (one, other) =>
    Boolean(one.ownerSVGElement) && one.ownerSVGElement === other.ownerSVGElement &&
    Boolean(one.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING);

  /** Return whether only hit testing, which is slow, can tell if a painted box covers a line. */
  const mayCover = (line, cover) =>
    overlap(line.box, cover.box) > THIN_PX && !cover.element.contains(line.element) &&
    !isPaintedBefore(cover.element, line.element);

  function isCovered(line, cover) {
    const shared = intersect(line.box, cover.box);
    const [x, y] = centre(shared);
    // The order of two elements is the same at every point.
    const [lineDepth, coverDepth] = [line, cover].map(({ element }) => stackAt([x, y]).indexOf(element));
    if (lineDepth >= 0 && coverDepth > lineDepth) return false;
    // A round shape may reach only one end of the shared box.
    return [x, shared.left + THIN_PX, shared.right - THIN_PX].some((at) =>
      above(line, [at, y]).includes(cover.element)
    );
  }

  /** Enable pointer events on an element for hit testing, and return a function that restores its style. */
  function acceptPointer(element) {
    const [hadStyle, before] = [element.hasAttribute("style"), element.style.pointerEvents];
    element.style.setProperty("pointer-events", "auto", "important");
    return () => {
      element.style.pointerEvents = before;
      if (!hadStyle && element.getAttribute("style") === "") element.removeAttribute("style");
    };
  }

  /** Return each line that shares its place with painted boxes or with later lines, together with those. */
  function findSuspects() {
    return lines.map((line, index) => ({
      line,
      boxes: covers.filter((cover) => mayCover(line, cover)),
      others: lines.slice(index + 1).filter((other) => overlap(line.box, other.box) > 1 && other.node !== line.node),
    })).filter(({ boxes, others }) => boxes.length + others.length > 0);
  }

  /** Return whether the comparison of a suspect depends on an element's place in the order of painting. */
  const dependsOn = ({ line, boxes, others }, element) =>
    others.length > 0 || element.contains(line.element) || boxes.some((cover) => cover.element === element);

  function compare(suspects) {
    const painted = new Set(covers.map(({ element }) => element));
    const isHidden = (line, point) => above(line, point).some((element) => painted.has(element));
    for (const { line, boxes, others } of suspects) {
      const over = boxes.filter((cover) => isCovered(line, cover));
      const isExempt = over.some(({ layer }) => layer && !layer.contains(line.element));
      if (over.length > 0 && !isExempt) faults.add(`covered: ${quote(line.node)} by ${describe(over[0].element)}`);
      for (const other of others) {
        const middle = centre(intersect(line.box, other.box));
        if (isHidden(line, middle) || isHidden(other, middle)) continue;
        faults.add(`overprinted: ${quote(line.node)} and ${quote(other.node)}`);
      }
    }
  }

  const screen = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
  const scrolls = document.documentElement.scrollHeight > innerHeight &&
    !/hidden|clip/.test(getComputedStyle(document.body).overflowY);
  const clip = { shown: screen, reachable: scrolls ? { ...screen, top: -Infinity, bottom: Infinity } : screen };
  const page = { opacity: 1, scale: 1, clip, absolute: clip, fixed: { shown: screen, reachable: screen } };
  minPx = document.documentElement.dataset.mode === "projector" ? minPx.projector * Math.min(1, getComputedStyle(document.body).zoom) : minPx.screen;
  visit(document.querySelector("dialog:modal") ?? document.body, page);

  // Hit testing gives the order of painting, but would skip the elements that ignore the pointer.
  // A style sheet would be simpler, but adding and removing one restyles the whole page twice.
  const suspects = findSuspects();
  const undos = withPointerRule.filter((element) => suspects.some((each) => dependsOn(each, element)))
    .map(acceptPointer);
  try {
    compare(suspects);
  } finally {
    for (const undo of undos) undo();
  }
  return [...faults];
});
