// Detects that a learner experiments alone, and no longer follows the suggestions.

const MAX_OWN_ACTIONS = 3;
const LINK_VERBS = ["cut", "heal", "isolate", "partition"];

/**
 * The kinds of action that each suggestion asks for.
 * @type {Record<string, string[]>}
 */
const SUGGESTED = {
  elect: ["timeout", "crash"],
  write: ["client"],
  stale: ["links", "add"],
  heal: ["links", "add"],
  crash: ["crash", "add"],
  split: ["timeout", "add"],
  break: ["set"],
};

/** Create a function that takes each action, and returns whether the learner has ignored a suggestion for too long. */
export function createOwnActionCounter() {
  let last = { suggestion: "", kind: "", count: 0 };
  /**
   * @param {string} suggestion the ID of the one that is shown
   * @param {string} directive
   */
  return (suggestion, directive) => {
    const [verb] = directive.split(/[ ;]/);
    const kind = LINK_VERBS.includes(verb) ? "links" : verb;
    // One drag changes links several times, and writing again is not another experiment.
    const isRepeated = kind === last.kind && ["links", "client"].includes(kind);
    const isOwn = !isRepeated && !SUGGESTED[suggestion]?.includes(kind);
    last = { suggestion, kind, count: (suggestion === last.suggestion ? last.count : 0) + Number(isOwn) };
    return last.count >= MAX_OWN_ACTIONS;
  };
}
