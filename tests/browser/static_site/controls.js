// The part of controls.py that runs in each page: it finds and uses controls, and reports what Python refuses.
(() => {
  const CONTROL = "button, summary, select, textarea, input, a[href], [role=button], [role=tab], [role^=menuitem], " +
    "[role=option], [role=gridcell], [role=rowheader], [data-region]";
  /** Another language would double every kind, and a file input opens from its button. */
  const LEFT_OUT = ":disabled, [aria-disabled=true], [inert] *, [data-does=language], [type=file], [readonly]";
  const POPUP = "dialog[open], .menu:not([hidden])";
  /** The errors that say that an input was wrong or came at the wrong time, and not that the site lacks something. */
  const OF_THE_USER = ["bad_directive", "bad_script", "question_open", "searching", "too_small", "nothing_due"];

  const TIMEOUT_MS = 120_000;

  const pending = new Set();
  const { postMessage } = MessagePort.prototype;
  MessagePort.prototype.postMessage = function (message, ...others) {
    if (message?.type === "start") this.addEventListener("message", receive);
    if (message?.type === "request" || message?.type === "connect") pending.add(message.id);
    const frame = message?.type === "send" ? JSON.parse(message.text) : {};
    // The reply to a seek is a keyframe, which has no number.
    if (frame.request && frame.type !== "seek") pending.add(`${message.id} ${frame.request}`);
    if (frame.type === "cancel_request") pending.delete(`${message.id} ${frame.number}`);
    postMessage.call(this, message, ...others);
    // A pause that follows at once stops the room at the same event on every machine.
    if (frame.type === "play" || frame.type === "act") postMessage.call(this, { ...message, text: '{"type":"pause"}' });
  };

  // A page that is being left has nothing more to offer.
  navigation.addEventListener("navigate", ({ destination: { sameDocument, url } }) => {
    if (!sameDocument && /(\.html|\/)$/.test(new URL(url).pathname)) pending.add(url);
  });

  const fetchFile = fetch;
  window.fetch = (...request) => {
    const response = fetchFile(...request);
    pending.add(response);
    return response.finally(() => pending.delete(response));
  };

  function receive({ data: { id, type, status, body, text } }) {
    pending.delete(id);
    if (type === "text") pending.delete(`${id} ${JSON.parse(text).request}`);
    const failure = type === "response" && status >= 400
      ? new TextDecoder().decode(body)
      : type === "text" && JSON.parse(text).type === "error" && text;
    if (failure && !OF_THE_USER.includes(JSON.parse(failure).code)) console.error(`Python answered ${failure}`);
  }

  const isLink = (node) => node.matches("a[href]") && !node.pathname.includes("/api/") && !node.download;

  /** Return what a control has in common with others of its kind. Numbers and the rows of a list make no new kind. */
  function kindOf(node) {
    if (isLink(node)) {
      const path = node.pathname.replace(/(\/raft\/[^/]+\/).*/, "$1");
      return `link ${path} ${[...new URLSearchParams(node.search).keys()]}`;
    }
    const role = node.role ?? node.getAttribute("type") ?? node.localName;
    // The menu of a server depends on its role.
    if (node.matches(".node > .hit")) return `server ${node.ariaLabel.split(", ")[1]}`;
    const look = (each) => each.classList[0] ?? each.localName;
    const label = node.matches("[role^=menuitem]") ? node.querySelector("span") ?? node : node;
    const isNamed = node.matches(".btn, [role^=menuitem], [role=tab], .seg > *");
    const name = isNamed
      ? (node.ariaLabel ?? label.textContent).trim().replace(/\s+/g, " ").replace(/[\d.,]*\d/g, "N")
      : `${look(node.parentElement)} > ${look(node)}`;
    // What "More…" reveals depends on its menu.
    const menu = name.endsWith("…") && node.closest(POPUP)?.ariaLabel.replace(/\d+/g, "N");
    return `${role} ${name}${menu ? ` in ${menu}` : ""}`;
  }

  function controls() {
    const scope = [...document.querySelectorAll(POPUP)].at(-1) ?? document;
    return [...scope.querySelectorAll(CONTROL)].filter((node) =>
      !node.matches(LEFT_OUT) && node.checkVisibility({ visibilityProperty: true }) &&
      (!isLink(node) || (node.origin === location.origin && node.pathname + node.search !== location.pathname + location.search))
    );
  }

  function enter(node, value) {
    node.value = value;
    for (const type of ["input", "change"]) node.dispatchEvent(new Event(type, { bubbles: true }));
  }

  const nextFrame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));

  window.siteControls = {
    /** Wait until the page is at rest, and return the kinds on offer with the addresses of the links. */
    async list() {
      for (let [before, deadline] = [null, performance.now() + TIMEOUT_MS]; performance.now() < deadline;) {
        await nextFrame();
        const isLoaded = pending.size === 0 && !document.querySelector("body.lab .loading")?.checkVisibility();
        const pause = isLoaded && document.querySelector('#time .play:has([href="#i-pause"])');
        if (pause) pause.click();
        const kinds = isLoaded && !pause &&
          Object.fromEntries(controls().map((node) => [kindOf(node), isLink(node) ? node.href : null]));
        if (kinds && String(Object.keys(kinds)) === before) return kinds;
        before = kinds ? String(Object.keys(kinds)) : null;
      }
      throw new Error(`the page does not come to rest, and waits for ${[...pending]}`);
    },

    /** Use the first control of a kind, and return whether there is one. */
    use(kind) {
      const node = controls().find((each) => kindOf(each) === kind);
      if (!node) return false;
      node.focus({ preventScroll: true });
      if (node.matches("select")) enter(node, node.options[node.selectedIndex === 0 ? node.length - 1 : 0].value);
      else if (node.matches("[type=range], [type=number]")) enter(node, node.min || 1);
      else if (node.matches("textarea, input:not([type]), [type=text], [type=search]")) {
        enter(node, node.value || node.placeholder || "vote");
      } // A click on a link between two servers cuts it, so its menu needs the other button.
      else if (node.matches(".link > .hit")) {
        const { x, y, width, height } = node.getBoundingClientRect();
        node.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, clientX: x + width / 2, clientY: y + height / 2 }));
      } else node.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true }));
      return true;
    },

    /** Close the open menu or dialog, and return whether there was one. */
    close() {
      const popup = [...document.querySelectorAll(POPUP)].at(-1);
      if (popup?.matches("dialog")) popup.close();
      else popup?.dispatchEvent(new KeyboardEvent("keydown", { key: "Escape", bubbles: true }));
      return Boolean(popup);
    },
  };
})();
