// The base path under which the lab is served: empty, or a prefix set by a reverse proxy.

/** Return the URL of a path in this application. @param {string} path such as "/lab" */
export const at = (path) => (globalThis.document?.documentElement?.dataset?.base ?? "") + path;
