// A chapter draws all its pictures in the background, unless the browser saves data. That would cost every test that
// opens a chapter processor time, so only a test that sets `sessionStorage.drawsAhead` gets it.
if (location.pathname.includes("/chapter/")) {
  Object.defineProperty(navigator, "connection", { get: () => ({ saveData: !sessionStorage.drawsAhead }) });
}
