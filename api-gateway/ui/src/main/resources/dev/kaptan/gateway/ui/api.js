// Requests to the API server with the signed-in user's credentials.
import { t } from "./i18n.js";
import { resume } from "./resume.js";
import { endSession, session } from "./session.js";
import { token } from "./token.js";

/** An error response, with the server's Status. */
export class ApiError extends Error {
  constructor({ code, reason, message, details }, retryAfter = details?.retryAfterSeconds) {
    super(message);
    this.code = code;
    /** How long the server asks the client to wait before a retry. */
    this.retryAfterMs = 1000 * retryAfter || 0;
    this.reason = reason;
    this.causes = details?.causes?.map(cause => cause.message) ?? [];
  }
}

/** Whether a retry is pointless. It is not after a network error, a 429 or a 5xx. */
export const isRejection = error => error instanceof ApiError && error.code < 500 && error.code !== 429;

/** Browsers describe a network error in their own words, such as "Failed to fetch". */
export const messageOf = error => (error instanceof TypeError ? t("Cannot reach the server. Try again when the connection is back.") : error.message);

const errorOf = async response => {
  const text = await response.text();
  const retryAfter = response.headers.get("Retry-After") ?? undefined;
  try {
    return new ApiError({ ...JSON.parse(text), code: response.status }, retryAfter);
  } catch {
    return new ApiError({ code: response.status, message: text.slice(0, 500) || `HTTP ${response.status}` }, retryAfter);
  }
};

/** Returns the response whatever its status. `bearerToken` overrides the user's token. */
export const send = async (path, { method, body, type, accept, bearerToken, signal, redirect, credentials } = {}) => {
  const headers = { Accept: accept ?? "application/json" };
  const bearer = bearerToken ?? (await token.fresh());
  if (bearer) {
    headers.Authorization = `Bearer ${bearer}`;
  }
  if (body !== undefined) {
    headers["Content-Type"] = type ?? "application/json";
  }
  return fetch(path, { method, body, headers, signal, redirect, credentials, cache: "no-store" });
};

/** Like send, but throws an ApiError for an error response. Repeats the request if its token can be replaced. */
export const request = async (path, options) => {
  const sent = token.get();
  const response = await send(path, options);
  if (response.ok) {
    return response;
  }
  if (response.status === 401 && !options?.bearerToken) {
    if (token.get() === sent) {
      await resume();
    }
    if (token.get() && token.get() !== sent) {
      return request(path, options);
    }
    if (session.get().state === "in") {
      endSession("expired");
    }
  }
  throw await errorOf(response);
};

/** Like request, with JSON in both directions. */
export const json = async (path, { body, ...options } = {}) => {
  const text = body === undefined ? undefined : JSON.stringify(body);
  return (await request(path, { ...options, body: text })).json();
};

/** Returns the response as YAML. A failed request, which must change nothing, is repeated to get its Status as JSON. */
export const yaml = async (path, options = {}) => {
  try {
    return await (await request(path, { ...options, accept: "application/yaml" })).text();
  } catch (error) {
    if (error instanceof ApiError) {
      await request(path, options);
    }
    throw error;
  }
};

const base64url = text => btoa(text).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");

/** Browsers cannot set WebSocket headers, so the token is sent as a subprotocol, which the server never echoes. */
export const openSocket = (path, ...protocols) => {
  const address = new URL(path, location.href);
  address.protocol = address.protocol.replace("http", "ws");
  const bearer = token.get() ? [`base64url.bearer.authorization.k8s.io.${base64url(token.get())}`] : [];
  return Object.assign(new WebSocket(address, [...protocols, ...bearer]), { binaryType: "arraybuffer" });
};

/** Returns a watch or a log as a stream of bytes, like the body of a plain request. */
const socketBody = async (path, options) => {
  const { accept, signal } = options;
  signal.throwIfAborted();
  const socket = openSocket(path, "binary.k8s.io", `base64url.accept.kaptan.dev.${base64url(accept)}`);
  const close = () => socket.close();
  signal.addEventListener("abort", close);
  const body = new ReadableStream({
    start: stream => {
      // A text message is one event of a watch.
      socket.onmessage = ({ data }) => stream.enqueue(typeof data === "string" ? new TextEncoder().encode(`${data}\n`) : data);
      socket.onclose = ({ wasClean }) => {
        signal.removeEventListener("abort", close);
        return wasClean && !signal.aborted ? stream.close() : stream.error(signal.reason ?? new TypeError("the connection was lost"));
      };
    },
    cancel: () => Object.assign(socket, { onmessage: null, onclose: null }).close(),
  });
  const opened = await new Promise(resolve => Object.assign(socket, { onopen: () => resolve(true), onerror: () => resolve(false) }));
  // Browsers hide why a WebSocket was rejected. A plain request fails for the same reason, or replaces it.
  return opened ? body : (await request(path, options)).body;
};

/**
 * Yields the lines of a streaming response, in batches as they arrive. Without TLS, browsers have no HTTP/2 and only
 * six connections per server, which streams would exhaust. WebSockets do not count.
 */
export async function* lines(path, { onOpen, ...options }) {
  const body = location.protocol === "https:" ? (await request(path, options)).body : await socketBody(path, options);
  onOpen?.();
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) {
        break;
      }
      const parts = (rest + value).split("\n");
      rest = parts.pop();
      yield parts;
    }
    if (rest) {
      yield [rest];
    }
  } finally {
    reader.cancel().catch(() => {});
  }
}

/** Escapes a value for a field selector. Names of ClusterRoles, for example, may contain separators. */
export const escapeFieldValue = value => value.replace(/[\\,=]/g, "\\$&");

/** Appends the parameters that have a value to the path. */
export const withQuery = (path, parameters) => {
  const defined = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== "" && value !== null);
  return defined.length ? `${path}?${new URLSearchParams(defined)}` : path;
};
