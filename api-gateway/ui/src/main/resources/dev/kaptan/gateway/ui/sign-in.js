import { useState } from "preact/hooks";

import { ApiError, isRefusal, json } from "./api.js";
import { discover } from "./kinds.js";
import { html } from "./markup.js";
import { leave, session, token } from "./session.js";
import { t } from "./words.js";

const whoAmI = async () => {
  const review = { apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview" };
  const answer = await json("/apis/authentication.k8s.io/v1/selfsubjectreviews", { method: "POST", body: review });
  return answer.status.userInfo;
};

const AGAIN = 1000;

/**
 * Signs in with a token, or without one where the connection says who its user is. A server that does not answer
 * is asked again: it has said nothing about the token.
 */
const signIn = async secret => {
  token.set(secret);
  try {
    // The first screen needs both; later looks make up for a failure of the second.
    const [user] = await Promise.all([whoAmI(), discover().catch(() => {})]);
    session.set({ state: "in", user });
  } catch (failure) {
    if (isRefusal(failure)) {
      leave(token.get() ? "unknown" : undefined);
      return;
    }
    session.set({ state: "starting", waits: true });
    // Another link may have been opened meanwhile.
    setTimeout(() => session.get().waits && token.get() === secret && signIn(secret), Math.max(AGAIN, failure.wait ?? 0));
  }
};

const CODE = /^#code=([\w-]+)$/;

/** Whether the address is a link that signs its reader in. */
export const isInvited = () => CODE.test(location.hash);

/** A code works once and stands behind the #, which browsers send nowhere. */
const redeemCode = async () => {
  const [, code] = CODE.exec(location.hash);
  history.replaceState(null, "", "#/");
  leave();
  try {
    token.set((await json("session", { method: "POST", secret: code })).token);
    return true;
  } catch (failure) {
    leave(failure instanceof ApiError ? "used" : "unreachable");
    return false;
  }
};

export const begin = async () => {
  if (!isInvited() || (await redeemCode())) {
    await signIn(token.get());
  }
};

export const signOut = async () => {
  const secret = token.get();
  leave();
  if (secret) {
    await json("session", { method: "DELETE", secret }).catch(() => {});
  }
};

const reasons = {
  expired: () => t("Your sign-in has expired."),
  unknown: () => t("The server does not know this token, or it has expired."),
  used: () => t("This link has been used already, or it is too old. ./kaptan ui prints a new one."),
  unreachable: () => t("The server does not answer."),
};

const COMMANDS = `kubectl create serviceaccount me
kubectl create clusterrolebinding me --clusterrole=view --serviceaccount=default:me
kubectl create token me`;

export const SignIn = ({ reason }) => {
  const [typed, type] = useState("");
  const submit = event => {
    event.preventDefault();
    type("");
    signIn(typed.trim());
  };
  return html`<main class="sign-in">
    <img src="icon.svg" alt="" width="56" height="56" />
    <h1>Kaptan</h1>
    ${reasons[reason] && html`<p class="notice bad" role="alert">${reasons[reason]()}</p>`}
    <form onSubmit=${submit}>
      <label for="token">${t("Token")}</label>
      <input id="token" type="password" autocomplete="off" required autofocus value=${typed} onInput=${event => type(event.target.value)} />
      <button class="main">${t("Sign in")}</button>
    </form>
    <p class="quiet">${t("./kaptan ui prints a link that signs you in. On any other cluster, kubectl makes a token:")}</p>
    <pre class="quiet">${COMMANDS}</pre>
  </main>`;
};
