// The layout and text size of a practice problem on the projector. lecture_problem.css has the layouts.

/** The range of text sizes in a window of 1280 by 720 pixels. It grows with the window. */
const MIN_TEXT_PX = 18;
const MAX_TEXT_PX = 28;
const STEP_PX = 2;
/** The fields go below the picture or beside it. A tall picture has the question beside it, too. */
const LAYOUTS = ["below", "beside", "tall"];
/** The elements whose content cannot wrap. */
const BOXES = ".problem-picture, .problem-picture > *, .problem-field, .server-card, .mtables, .members-seat";

/**
 * Show a problem with the largest text that fits. If the smallest does not fit, leave out what students have on their
 * own screens. Whatever is still too long scrolls, beginning with the explanation.
 * @param {HTMLElement} body
 */
export function fitProblem(body) {
  const scale = Math.max(1, Math.min(innerWidth / 1280, innerHeight / 720));

  /**
   * @param {string} layout
   * @param {number} size
   */
  function apply(layout, size) {
    body.dataset.layout = layout;
    body.style.setProperty("--problem-text", `${size * scale}px`);
  }

  /**
   * Return the largest text for a layout, and the height of what is then cut off.
   * @param {string} layout
   */
  function measure(layout) {
    let size = MIN_TEXT_PX;
    apply(layout, size);
    const problem = isTooWide(body) ? Number.MAX_SAFE_INTEGER : overflow(body, ".problem-question, .problem-form > *");
    const answer = overflow(body, ".verdict-title, .verdict-solution");
    const explanation = overflow(body, ".problem-verdict");
    for (; size < MAX_TEXT_PX; size += STEP_PX) {
      apply(layout, size + STEP_PX);
      if (isTooWide(body) || overflow(body, ".problem") > 0) break;
    }
    return { layout, size, problem, answer, explanation };
  }

  for (const isBrief of [false, true]) {
    body.toggleAttribute("data-brief", isBrief);
    const [best] = LAYOUTS.map(measure).sort((a, b) =>
      a.problem - b.problem || a.answer - b.answer || a.explanation - b.explanation || b.size - a.size
    );
    apply(best.layout, best.size);
    if (best.problem === 0 && best.answer === 0) return;
  }
}

/** @param {HTMLElement} body */
function isTooWide(body) {
  const boxes = body.querySelectorAll(BOXES);
  return [body, ...boxes].some(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth + 1);
}

/**
 * Return how far the matching elements reach below the unscrolled body.
 * @param {HTMLElement} body
 * @param {string} selector
 */
function overflow(body, selector) {
  const padding = Number.parseFloat(getComputedStyle(body).paddingBottom);
  const limit = body.getBoundingClientRect().bottom - padding - body.scrollTop;
  const boxes = [...body.querySelectorAll(selector)].flatMap((each) => [...each.getClientRects()]);
  return Math.max(0, ...boxes.map(({ bottom }) => bottom - limit));
}
