// Keeps the login of a sign-in link across a restart of the server, whose tokens end with its process (ADR 29).
// Without TLS, another user may have the port meanwhile. So the key is never sent or stored, and the page goes on at a new
// origin, to which that user has no connection, once the server has proved that it has the port again.
import { loadCodeEditor } from "./lazy.js";
import { persistentValues } from "./store.js";
import { loadTerminal } from "./terminal.js";
import { isLinkOnly, token } from "./token.js";

const ENDPOINT = new URL("session", import.meta.url);
const STORED = "kaptan.key";
const NONCE_BYTES = 12;

/** @type {{bearer: string, key: string} | null} */
let secret = JSON.parse(sessionStorage.getItem(STORED) ?? "null");

/** @param {typeof secret} next */
const remember = next => {
  secret = next;
  if (next && !isLinkOnly) {
    sessionStorage.setItem(STORED, JSON.stringify(next));
  } else {
    sessionStorage.removeItem(STORED);
  }
};

export const forgetKey = () => remember(null);

// A page of the same origin could reach this one once the browser restores it from its history.
addEventListener("pagehide", () => isLinkOnly && forgetKey());

/**
 * Gets the key of the current token, if that is from a link. Returns the drafts that the server keeps for the user.
 * @returns {Promise<object>}
 */
export const prepareResumption = async () => {
  const bearer = token.get();
  if (!bearer?.startsWith("kaptan-ui-") || !crypto.subtle) {
    return {};
  }
  if (isLinkOnly) {
    // A script that is loaded later may come from another process on the port, and could read the key.
    await Promise.all([loadTerminal(), loadCodeEditor()]);
  }
  const response = await fetch(ENDPOINT, { headers: { Authorization: `Bearer ${bearer}` } });
  if (!response.ok) {
    return {};
  }
  const { key, drafts } = await response.json();
  remember({ bearer, key });
  return drafts;
};

/**
 * Sends drafts encrypted. Returns the server's reply, or null if the login was rejected or the reply is not the server's.
 * @param {string} method
 * @param {object} drafts
 * @throws {TypeError} if a retry may succeed
 */
const exchange = async (method, drafts) => {
  if (!secret || secret.bearer !== token.get()) {
    return null;
  }
  const headers = { Authorization: `Bearer ${secret.bearer}` };
  const key = await crypto.subtle.importKey("raw", Uint8Array.from(atob(secret.key), each => each.charCodeAt(0)), "AES-GCM", false, ["encrypt", "decrypt"]);
  const iv = crypto.getRandomValues(new Uint8Array(NONCE_BYTES));
  const sealed = await crypto.subtle.encrypt({ name: "AES-GCM", iv }, key, new TextEncoder().encode(JSON.stringify(drafts)));
  const response = await fetch(ENDPOINT, { method, headers, body: new Blob([iv, sealed]) });
  if (response.status >= 500) {
    throw new TypeError(`HTTP ${response.status}`);
  }
  const reply = await response.arrayBuffer();
  return crypto.subtle.decrypt({ name: "AES-GCM", iv: reply.slice(0, NONCE_BYTES), additionalData: iv }, key, reply.slice(NONCE_BYTES)).then(
    bytes => new TextDecoder().decode(bytes),
    () => null,
  );
};

/**
 * Saves drafts in the server's memory, and removes those that are null. Returns whether the token's own server has done so.
 * @param {object} drafts
 */
export const uploadDrafts = async drafts => (await exchange("PATCH", drafts).catch(() => null)) !== null;

/** Returns false if the page may be talking to another program, which could pose as a shell. */
export const isOwnServer = async () => !isLinkOnly || uploadDrafts({});

/** What a page takes along to its new origin. drafts.js sets `drafts`. */
export const handover = { drafts: () => ({}), hasBegun: false };

/** @param {string} code */
const moveToNewOrigin = code => {
  const address = new URL(location.href);
  address.hostname = `kaptan-${crypto.getRandomValues(new BigUint64Array(1))[0].toString(16).padStart(16, "0")}.localhost`;
  address.hash = String(new URLSearchParams({ code, page: location.hash, ...persistentValues() }));
  handover.hasBegun = true;
  location.replace(address);
  return new Promise(() => {});
};

const resumeOnce = async () => {
  const rejected = token.get();
  const code = await exchange("PUT", isLinkOnly ? handover.drafts() : {});
  if (!code || token.get() !== rejected) {
    return;
  }
  if (isLinkOnly) {
    await moveToNewOrigin(code);
  }
  const response = await fetch(ENDPOINT, { method: "POST", headers: { Authorization: `Bearer ${code}` } });
  const renewed = response.ok && (await response.json()).token;
  if (renewed && token.get() === rejected) {
    token.set(renewed);
    await prepareResumption();
  }
};

/** @type {Promise<void> | undefined} */
let resumption;

/** Replaces a token that the server has rejected, if its login is still valid. Requests share one attempt. */
export const resume = () => (resumption ??= resumeOnce().finally(() => (resumption = undefined)));
