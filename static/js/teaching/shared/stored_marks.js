// The keys under which a browser stores marks and comments. They are personal data, so signing out deletes them.

import { storedKeys } from "../../page/storage.js";

export const KEPT_MARKS = "orbital-raft.marks.";
export const UNSAVED_MARKS = "orbital-raft.unsaved-marks.";

export const storedMarkKeys = () => [KEPT_MARKS, UNSAVED_MARKS].flatMap((prefix) => storedKeys(prefix));
