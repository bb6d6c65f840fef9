// Script of "Your Raft" while the server prepares the editor. It shows the progress, and opens the editor when that is ready.

const POLL_MS = 2000;

const shown = /** @type {HTMLElement} */ (document.getElementById("preparation"));

async function poll() {
  try {
    const response = await fetch(location.href);
    if (response.redirected) return location.replace(response.url);
    const current = new DOMParser().parseFromString(await response.text(), "text/html").getElementById(shown.id);
    if (current && !current.isEqualNode(shown)) shown.replaceChildren(...current.childNodes);
  } catch {
    // The server may be restarting.
  }
  if (shown.querySelector("progress")) setTimeout(poll, POLL_MS);
}

setTimeout(poll, POLL_MS);
