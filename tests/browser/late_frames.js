// With `--late-frames`, a page often draws late after an input, as it does on a busy machine.
// A test that reads the page without waiting then fails on every machine.
{
  const DELAY_MS = 250;
  const SHARE_OF_INPUTS = 0.6;
  const nextFrame = requestAnimationFrame.bind(globalThis);
  const now = performance.now.bind(performance);
  const cancelled = new Set();
  let until = 0;

  for (const type of ["keydown", "pointerdown", "pointerup", "input"]) {
    addEventListener(type, () => {
      if (until < now() && Math.random() < SHARE_OF_INPUTS) until = now() + DELAY_MS;
    }, true);
  }

  globalThis.requestAnimationFrame = (callback) => {
    const id = nextFrame(function run(time) {
      if (now() < until) nextFrame(run);
      else if (!cancelled.delete(id)) callback(time);
    });
    return id;
  };
  globalThis.cancelAnimationFrame = (id) => void cancelled.add(id);
}
