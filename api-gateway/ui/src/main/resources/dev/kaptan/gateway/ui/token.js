// The user's bearer token, and single sign-on, which obtains and renews one. Swagger UI uses this module too.
// Everything is in sessionStorage, which survives a reload but not the tab. Nothing is a cookie, so other sites cannot use it.
const TOKEN = "kaptan.token";
const SESSION = "kaptan.session";
const PENDING = "kaptan.login";

const RENEW_BEFORE_SECONDS = 30;

const read = key => JSON.parse(sessionStorage.getItem(key));
const endpoint = name => new URL(`oauth2/${name}`, import.meta.url);

/** The server's reason why single sign-on failed. */
export class LoginError extends Error {}

const post = async (name, form) => {
  const response = await fetch(endpoint(name), { method: "POST", body: new URLSearchParams(form) });
  const body = await response.json();
  if (!response.ok) {
    throw new LoginError(body.message);
  }
  return body;
};

const save = ({ token: idToken, expiresIn, session }) => {
  const renewAt = Date.now() + 1000 * Math.max(expiresIn / 2, expiresIn - RENEW_BEFORE_SECONDS);
  sessionStorage.setItem(TOKEN, idToken);
  sessionStorage.setItem(SESSION, JSON.stringify({ session, renewAt }));
};

/** A failure leaves the old token, which works until it expires. */
const renew = async ({ session }) => {
  const isCurrent = () => read(SESSION)?.session === session;
  try {
    const renewed = await post("refresh", { session });
    if (isCurrent()) {
      save(renewed);
    }
  } catch (error) {
    if (!(error instanceof LoginError)) {
      throw error;
    }
    if (isCurrent()) {
      sessionStorage.setItem(SESSION, JSON.stringify({ ...read(SESSION), failure: error.message }));
    }
  }
};

/** Requests share one renewal, because a refresh token may work only once. */
let renewal;

/** Whether the page came from a sign-in link without TLS. It asks for no token, because another program may have the port by now. */
export const isLinkOnly = location.protocol === "http:" && /^kaptan-[\da-f]+\.localhost$/.test(location.hostname);

export const token = {
  get: () => sessionStorage.getItem(TOKEN),
  set: value => {
    if (value !== token.get()) {
      sessionStorage.removeItem(SESSION);
    }
    return value ? sessionStorage.setItem(TOKEN, value) : sessionStorage.removeItem(TOKEN);
  },
  /** Like get, but first renews a token of single sign-on that is about to expire. */
  fresh: async () => {
    const current = read(SESSION);
    if (current && current.renewAt <= Date.now()) {
      await (renewal ??= renew(current).finally(() => (renewal = undefined)));
    }
    return token.get();
  },
  /** Why the token could not be renewed, if that was tried. */
  failure: () => read(SESSION)?.failure,
};

/** Returns the identity provider's name or else its host, or nothing without single sign-on. */
export const providerName = async () => {
  const { issuer, name } = await (await fetch(endpoint("provider"))).json();
  return issuer && (name ?? URL.parse?.(issuer)?.host ?? issuer);
};

/** Goes to the provider, which returns to the web UI. */
export const startLogin = async () => {
  const { location: provider, request } = await post("authorization/oidc");
  sessionStorage.setItem(PENDING, JSON.stringify({ request, page: location.href }));
  location.assign(provider);
};

export const isLoginResponse = () => new URLSearchParams(location.search).has("state");

/** Exchanges the provider's response for a token, and returns the address at which the login began. */
export const completeLogin = async () => {
  const { request = "", page } = read(PENDING) ?? {};
  const form = new URLSearchParams(location.search);
  form.set("request", request);
  sessionStorage.removeItem(PENDING);
  history.replaceState(null, "", location.pathname);
  save(await post("code", form));
  return new URL(page);
};

/** Forgets the token, and ends its session on the server or at the provider. Returns whether the browser leaves the page. */
export const logOut = async () => {
  const [bearer, current] = [token.get(), read(SESSION)];
  token.set(null);
  if (current) {
    location.assign((await post("logout", { session: current.session })).location);
  } else if (bearer) {
    await fetch(new URL("session", import.meta.url), { method: "DELETE", headers: { Authorization: `Bearer ${bearer}` } });
  }
  return Boolean(current);
};
