// Generated from raft_core/script/puzzles.py by `make frame-types`. Do not edit.

import { t } from "../words/translate.js";

/** @typedef {keyof typeof KIND_LABELS} MoveKind */

export const KIND_LABELS = {
  client: t("Send a write or a safe read"),
  lease_read: t("Read with a lease"),
  local_read: t("Read a server's local state"),
  crash: t("Crash a server"),
  restart: t("Restart a server"),
  wipe: t("Wipe a server's disk"),
  pause: t("Pause a server"),
  resume: t("Resume a server"),
  cut: t("Cut a link"),
  heal: t("Heal a link"),
  partition: t("Partition the network"),
  isolate: t("Cut a server off"),
  link: t("Make a link slow or lossy"),
  disk: t("Slow down or stop a disk"),
  clock: t("Change a clock's rate"),
  timer: t("Change a server's election timeout"),
  timeout: t("Time out a server"),
  heartbeat: t("Send heartbeats"),
  deliver: t("Deliver a message now"),
  drop: t("Drop a message"),
  duplicate: t("Duplicate a message"),
  delay: t("Delay a message"),
  snapshot: t("Take a snapshot"),
  add: t("Add a server"),
  promote: t("Promote a learner"),
  remove: t("Remove a server"),
  reconfigure: t("Change several members at once"),
  force: t("Force a new cluster"),
  transfer: t("Transfer leadership"),
  set: t("Change a setting"),
  variant: t("Change a rule"),
};

/** The kinds that a puzzle allows only if its author asks for them. */
export const GUARDED_KINDS = new Set(["force", "set", "variant", "wipe"]);

export const DEFAULT_POINTS = 5;
export const MAX_POINTS = 1000;
