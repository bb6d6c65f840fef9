// Applies saved preferences before the first paint, to avoid a flash of the wrong theme.
(() => {
  const legal = { theme: ["light", "dark"], keys: ["off"], motion: ["reduce"], sound: ["on"] };
  // Follow a change of the theme in another tab, or in the page around this frame.
  addEventListener("storage", ({ key, newValue }) => {
    if (key === "orbital-raft.theme" && newValue && legal.theme.includes(newValue)) {
      document.documentElement.dataset.theme = newValue;
    }
  });
  try {
    for (const [name, values] of Object.entries(legal)) {
      const value = localStorage.getItem(`orbital-raft.${name}`);
      if (value && values.includes(value)) document.documentElement.dataset[name] = value;
    }
    const { base = "", site } = document.documentElement.dataset;
    const isLab = site ? /\/lab(\.html)?$/.test(location.pathname) : location.pathname === `${base}/lab`;
    if (isLab && sessionStorage.getItem("orbital-raft.mode") === "projector") {
      document.documentElement.dataset.wantsProjector = "";
    }
  } catch {
    // Storage is disabled or the page was opened from a file, so there is nothing to restore.
  }
})();
