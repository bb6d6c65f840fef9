// The reasons for refusals. They come from the clause that refused (`raft_core/rules/objections.py`), so they hold under every variant.

import { say } from "./phrases.js";

/**
 * Return in a few words why a reply refuses, such as "S3's log is behind". Return null for any other message, and for
 * the replies of a student's program or an imported log, whose reasons are unknown.
 * @param {{type: string, from: string, to: string, refusal?: string}} message
 */
export const refusalReason = ({ refusal, from, to }) => (refusal && say(refusal, { server: from, asker: to })) || null;
