import { createStore } from "./store.js";

const KEY = "kaptan.token";

/**
 * The sign-in state: `state` is "starting", "out" or "in". `retrying` means that the server is unreachable,
 * `reason` says why the user was signed out, and `user` is the signed-in user.
 */
export const session = createStore({ state: "starting" });

/** Kept in sessionStorage, which survives a reload but not the tab. Swagger UI reads it too. It is never a cookie. */
export const token = {
  get: () => sessionStorage.getItem(KEY),
  set: value => (value ? sessionStorage.setItem(KEY, value) : sessionStorage.removeItem(KEY)),
};

export const endSession = reason => {
  token.set(null);
  session.set({ state: "out", reason });
};
