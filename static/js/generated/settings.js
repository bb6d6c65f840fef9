// Generated from raft_core/settings.py by `make frame-types`. Do not edit.

import { t } from "../words/translate.js";

/** @typedef {Pick<import("./state.js").Settings, "election_timeout"|"heartbeat"|"latency"|"fsync">} Times */

/** @type {Record<string, Times>} */
export const TIMINGS = {"lan": {"election_timeout": [150000, 300000], "heartbeat": 50000, "latency": [5000, 15000], "fsync": [1000, 2000]}, "classroom": {"election_timeout": [2000000, 4000000], "heartbeat": 1000000, "latency": [200000, 500000], "fsync": [50000, 100000]}, "wan": {"election_timeout": [1000000, 2000000], "heartbeat": 150000, "latency": [40000, 120000], "fsync": [1000, 5000]}};

/** @type {Record<string, {isOn: boolean, label: string, hint: string}>} */
export const SWITCHES = {
  pre_vote: { isOn: false, label: t("PreVote"), hint: t("A server first asks whether it could win an election. Dissertation 9.6") },
  check_quorum: { isOn: false, label: t("CheckQuorum"), hint: t("A leader steps down if no majority answers it. Dissertation 6.2") },
  leader_stickiness: { isOn: false, label: t("Leader stickiness"), hint: t("A server that has recently heard from a leader ignores candidates. Leases need this. Dissertation 4.2.3") },
  noop: { isOn: true, label: t("No-op on election"), hint: t("A new leader appends an empty entry in its own term. §8") },
  parallel_disk: { isOn: true, label: t("Write in parallel"), hint: t("The leader sends entries while it writes them. Dissertation 10.2.1") },
  blocking_disk: { isOn: false, label: t("Blocking disk"), hint: t("A server does nothing else while it waits for its disk, as in etcd") },
};
