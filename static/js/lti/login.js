// Starts a login. The secret is also stored with the platform, in case the browser blocks our cookie.

import { at } from "../page/base.js";
import { askPlatform, pageData } from "./storage.js";

function keepsCookies() {
  const probe = "orbital-probe=1";
  try {
    document.cookie = `${probe}; path=${at("/")}; max-age=60; SameSite=None; Secure; Partitioned`;
    return document.cookie.includes(probe);
  } catch {
    return false;
  }
}

async function startLogin() {
  const { key, secret, frame, origin } = pageData();
  const kept = askPlatform({ frame, origin }, "lti.put_data", { key, value: secret });
  if (!keepsCookies()) await kept;
  const onward = document.querySelector("main a");
  if (onward instanceof HTMLAnchorElement) location.replace(onward.href);
}

await startLogin();
