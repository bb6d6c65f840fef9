// Makes the page transparent, so that the browser lays it out but does not paint it. That saves 15 to 30 % of its
// processor time. A check that needs pixels or colours calls `window.paint()` first.
if (window === top) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("@media screen { :root { opacity: 0 } }");
  document.adoptedStyleSheets.push(sheet);
  window.paint = () => sheet.replaceSync("");

  // Checks of visibility must give the same answers as on a painted page.
  const { checkVisibility } = Element.prototype;
  const isTransparent = (node) =>
    node?.parentElement && (getComputedStyle(node).opacity === "0" || isTransparent(node.parentElement));
  Element.prototype.checkVisibility = function ({ opacityProperty, ...others } = {}) {
    return checkVisibility.call(this, others) && !(opacityProperty && isTransparent(this));
  };
}
