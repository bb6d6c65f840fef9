// The one variant that breaks no rule. The whiteboard uses it.

/** The variant that lowers nextIndex as Figure 2 does. */
export const ONE_BY_ONE = "backs_up_one_by_one";

/**
 * Return whether a variant departs from Figure 2, so that Raft's guarantees may not hold.
 * @param {{variant: readonly string[]}} settings
 */
export const breaksRule = ({ variant }) => variant.some((name) => name !== ONE_BY_ONE);
