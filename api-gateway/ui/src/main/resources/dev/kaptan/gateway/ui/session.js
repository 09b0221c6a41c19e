import { forgetKey } from "./resume.js";
import { createStore } from "./store.js";
import { token } from "./token.js";

/**
 * The sign-in state: `state` is "starting", "out" or "in". `retrying` means that the server is unreachable,
 * `reason` or the server's `message` says why the user was signed out or a link did not work, and `user` is the signed-in user.
 */
export const session = createStore({ state: "starting" });

export const endSession = (reason, message = token.failure()) => {
  token.set(null);
  forgetKey();
  session.set({ state: "out", reason, message });
};
