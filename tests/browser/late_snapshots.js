// Each failed poll of `expect` takes an accessibility snapshot, often of the whole page, in case it is the last poll.
// That costs a sixth of a typical page's processor time. With this script, snapshots start only after a long wait.
// Playwright has no option for it. It evaluates a selector engine while it constructs its helper in the page, and sets
// `_stableRafCount` on that helper next. If a later version does not, the tests only become slower.
(() => {
  const LONG_WAIT_MS = 15_000;
  const NEW_WAIT_AFTER_MS = 3000;

  function delaySnapshots(helper) {
    const takeSnapshot = helper.ariaSnapshotForExpectFailure;
    let [firstPoll, lastPoll] = [0, 0];
    helper.ariaSnapshotForExpectFailure = (...values) => {
      const now = Date.now();
      if (now - lastPoll > NEW_WAIT_AFTER_MS) firstPoll = now;
      lastPoll = now;
      return now - firstPoll > LONG_WAIT_MS ? takeSnapshot.apply(helper, values) : undefined;
    };
  }

  Object.defineProperty(Object.prototype, "_stableRafCount", {
    configurable: true,
    set(count) {
      delete Object.prototype._stableRafCount;
      this._stableRafCount = count;
      delaySnapshots(this);
    },
  });
  return { query: () => null, queryAll: () => [] };
})();
