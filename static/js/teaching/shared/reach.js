// Who can open a link to this server, as far as its host name tells.

import { t } from "../../words/translate.js";

const LOOPBACK = /^(127\.[\d.]+|localhost|0\.0\.0\.0|\[::1\])$/;
const PRIVATE_NETWORK = /^((10|192\.168|172\.(1[6-9]|2\d|3[01]))\.[\d.]+|.*\.local)$/;

/** @param {string} hostname */
export const isLoopback = (hostname) => LOOPBACK.test(hostname);

/**
 * Return what keeps students from opening a link, or "" if the host looks public.
 * @param {string} hostname
 */
export function describeReach(hostname) {
  if (isLoopback(hostname)) {
    return t(
      "Only this computer can open this link. To let in students on your network, restart the server with “make run ARGS=--class” or “orbital-raft serve --class”.",
    );
  }
  return PRIVATE_NETWORK.test(hostname)
    ? t(
      "This link works only on your network, while the server is running. To work from home, students need a hosted server.",
    )
    : "";
}
