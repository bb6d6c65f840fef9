// The layouts and window sizes of all pages. Before the first paint, and whenever the window changes, this script lists
// the names that apply in the root's `data-window`. Style sheets and page/window.js read them there, and have no
// breakpoints of their own. Media queries would not do, because projector mode has the wide layout in any window.
(() => {
  /** The sizes of a window. One that does not apply is listed with the prefix "not-". */
  const SIZES = {
    narrow: ({ width = 0 }) => width <= 640,
    broad: ({ width = 0 }) => width > 1000,
    "extra-broad": ({ width = 0 }) => width > 1360,
    low: ({ height = 0 }) => height < 560,
    short: ({ height = 0 }) => height <= 800,
  };
  /** Projector mode is designed for this size, and is scaled down if the window is smaller than `minWidth` by `height`. */
  const SLIDE = { width: 1280, minWidth: 1024, height: 720 };
  /** The page area of A4 and Letter paper. */
  const PAPER = { width: 720, height: 980 };
  const root = document.documentElement;

  /**
   * Return the lab's layout:
   *
   * - "wide" has three columns: the text, the cluster and the other views.
   * - "split" has the text beside the picture, and "stacked" has it below. Both have tabs for the other panels.
   * - "frame" is for the lab in a part of another page, which has no text.
   *
   * @param {{width: number, height: number}} size
   */
  function chooseLayout(size) {
    if ("framed" in root.dataset) return "frame";
    const aspect = size.width / size.height;
    if (SIZES.broad(size) && !SIZES.low(size) && aspect >= 1) return "wide";
    return size.width >= 540 && aspect >= 1.15 ? "split" : "stacked";
  }

  /** @param {{width: number, height: number}} size */
  function describe(size) {
    const layout = chooseLayout(size);
    const names = Object.entries({
      ...Object.fromEntries(Object.entries(SIZES).map(([name, applies]) => [name, applies(size)])),
      tabbed: layout === "split" || layout === "stacked",
      // The lab's panels are about as wide as a phone.
      dense: layout === "split" || SIZES.narrow(size),
    }).map(([name, applies]) => applies ? name : "not-" + name);
    const value = [layout, ...names].join(" ");
    if (root.dataset.window !== value) root.dataset.window = value;
  }

  function update() {
    // A phone's `innerWidth` changes when the user pinches, or when the content overflows.
    const isTouch = matchMedia("(pointer: coarse)").matches;
    const [width, height] = isTouch ? [root.clientWidth, root.clientHeight] : [innerWidth, innerHeight];
    const projects = "wantsProjector" in root.dataset && !SIZES.narrow({ width });
    const across = Math.max(width / SLIDE.width, Math.min(1, width / SLIDE.minWidth));
    const zoom = projects ? Math.min(across, height / SLIDE.height) : 1;
    if (projects) root.dataset.mode = "projector";
    else delete root.dataset.mode;
    if (zoom !== Number(root.style.getPropertyValue("--z") || 1)) root.style.setProperty("--z", String(zoom));
    describe(projects ? { width: width / zoom, height: SLIDE.height } : { width, height });
  }

  update();
  for (const type of ["resize", "afterprint"]) addEventListener(type, update);
  addEventListener("beforeprint", () => document.body.matches(".lab") || describe(PAPER));
})();
