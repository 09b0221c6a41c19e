import { useEffect, useState } from "preact/hooks";

import { ApiError, isRejection, json } from "./api.js";
import { loadDrafts } from "./drafts.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { discover } from "./kinds.js";
import { prepareResumption } from "./resume.js";
import { endSession, session } from "./session.js";
import { setPersistentValues } from "./store.js";
import { completeLogin, isLinkOnly, isLoginResponse, LoginError, logOut, providerName, startLogin, token } from "./token.js";

const whoAmI = async () => {
  const review = { apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview" };
  const response = await json("/apis/authentication.k8s.io/v1/selfsubjectreviews", { method: "POST", body: review });
  return response.status.userInfo;
};

const RETRY_DELAY_MS = 1000;

/** Browsers cannot send other characters in a header. */
const SENDABLE = /^[\x20-\x7e\xa0-\xff]*$/;

/**
 * Signs in with a token, or with the connection's client certificate. Retries if the server is unreachable,
 * because that says nothing about the token.
 */
const signIn = async (bearerToken, reason) => {
  if (!SENDABLE.test(bearerToken ?? "")) {
    endSession("unknown");
    return;
  }
  token.set(bearerToken);
  try {
    // The overview needs both. A failed discovery is retried later.
    const [user, drafts] = await Promise.all([whoAmI(), prepareResumption(), discover().catch(() => {})]);
    loadDrafts(user.username, drafts);
    session.set({ state: "in", user, reason });
  } catch (error) {
    if (isRejection(error)) {
      endSession(reason ?? (token.get() ? "unknown" : undefined), token.get() && error.code === 400 ? error.message : undefined);
      return;
    }
    session.set({ state: "starting", retrying: true });
    // The user may have opened another sign-in link meanwhile.
    const tried = token.get();
    setTimeout(() => session.get().retrying && token.get() === tried && signIn(tried), Math.max(RETRY_DELAY_MS, error.retryAfterMs ?? 0));
  }
};

const CODE = /^#code=[\w-]+(&|$)/;

/** Whether the URL is a sign-in link. */
export const hasLoginCode = () => CODE.test(location.hash);

/**
 * The code works once, and is in the URL fragment, which browsers never send. resume.js adds the page and the settings.
 * If the link does not work, the tab stays signed in, and on the page that it showed.
 */
const redeemCode = async shown => {
  const link = new URLSearchParams(location.hash.slice(1));
  history.replaceState(null, "", shown);
  try {
    const issued = await json("session", { method: "POST", bearerToken: link.get("code") });
    endSession();
    setPersistentValues(link);
    history.replaceState(null, "", link.get("page")?.startsWith("#") ? link.get("page") : shown);
    await signIn(issued.token);
  } catch (error) {
    const reason = error instanceof ApiError ? "used" : "unreachable";
    await (token.get() ? signIn(token.get(), reason) : endSession(reason));
  }
};

const loginFailed = error => endSession("unreachable", error instanceof LoginError ? error.message : undefined);

/** Returns whether the login succeeded, and began in the web UI rather than in Swagger UI. */
const returnFromProvider = async () => {
  try {
    const page = await completeLogin();
    const here = page.pathname === location.pathname;
    location.replace(here ? page.hash || "#/" : page);
    return here;
  } catch (error) {
    loginFailed(error);
    return false;
  }
};

/** `shown` is the fragment of the page that the tab has shown so far. */
export const startSession = async (shown = "#/") => {
  if (hasLoginCode()) {
    await redeemCode(shown);
  } else if (!isLoginResponse() || (await returnFromProvider())) {
    await signIn(token.get());
  }
};

// resume.js forgets its key while the page is in the browser's history.
addEventListener("pageshow", ({ persisted }) => persisted && isLinkOnly && location.reload());

export const signOut = async () => {
  const ended = logOut();
  endSession();
  await ended.catch(error => error instanceof LoginError && !token.get() && loginFailed(error));
};

const reasons = {
  expired: () => t("Your session has expired."),
  unknown: () => t("The token is invalid or has expired."),
  used: () => t("This link has already been used or has expired. kaptan ui prints a new one."),
  unreachable: () => t("Cannot reach the server."),
};

/** Says that a link did not work in a tab that is signed in. */
export const LinkNotice = () => {
  const { reason, ...current } = session.use();
  return reason && html`<p class="notice wait banner" role="alert">
    ${reasons[reason]()} ${t("You are still signed in.")} <button onClick=${() => session.set(current)}>${t("Close")}</button>
  </p>`;
};

const COMMANDS = `kubectl create serviceaccount me
kubectl create clusterrolebinding me --clusterrole=view --serviceaccount=default:me
kubectl create token me`;

const Credentials = () => {
  const [input, setInput] = useState("");
  const [provider, setProvider] = useState();
  useEffect(() => {
    providerName().then(setProvider, () => {});
  }, []);
  const submit = event => {
    event.preventDefault();
    setInput("");
    signIn(input.trim());
  };
  return html`${provider && html`<button id="single-sign-on" class="main" onClick=${() => startLogin().catch(loginFailed)}>${t("Sign in with {0}", provider)}</button>`}
    <form onSubmit=${submit}>
      <label for="token">${t("Token")}</label>
      <input id="token" type="password" autocomplete="off" required autofocus value=${input} onInput=${event => setInput(event.target.value)} />
      <button class="main">${t("Sign in")}</button>
    </form>
    <p class="muted">${t("kaptan ui prints a sign-in link. You can also create a token with kubectl:")}</p>
    <pre class="muted">${COMMANDS}</pre>`;
};

export const SignIn = ({ reason, message = reasons[reason]?.() }) =>
  html`<main class="sign-in">
    <img src="icon.svg" alt="" width="56" height="56" />
    <h1>Kaptan</h1>
    ${message && html`<p class="notice bad" role="alert">${message}</p>`}
    ${isLinkOnly ? html`<p class="muted">${t("kaptan ui prints a new sign-in link.")}</p>` : html`<${Credentials} />`}
  </main>`;
