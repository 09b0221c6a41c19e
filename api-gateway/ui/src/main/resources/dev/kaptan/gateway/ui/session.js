import { cell } from "./cell.js";

const KEY = "kaptan.token";

/**
 * Who uses the page. `state` is "starting", "out" or "in"; `waits` tells that the server does not answer,
 * `reason` says why somebody is out, `user` is who is in.
 */
export const session = cell({ state: "starting" });

/** Kept in the tab's own storage: it survives a reload, but not the tab, and is in no cookie. */
export const token = {
  get: () => sessionStorage.getItem(KEY),
  set: value => (value ? sessionStorage.setItem(KEY, value) : sessionStorage.removeItem(KEY)),
};

export const leave = reason => {
  token.set(null);
  session.set({ state: "out", reason });
};
