// Requests to the API server in the name of the signed-in user.
import { leave, session, token } from "./session.js";

/** An answer that is no success, in the server's words. */
export class ApiError extends Error {
  constructor({ code, reason, message, details }, retryAfter = details?.retryAfterSeconds) {
    super(message);
    this.code = code;
    /** Milliseconds that the server wants to have passed before the next request. */
    this.wait = 1000 * retryAfter || 0;
    this.reason = reason;
    this.causes = details?.causes?.map(cause => cause.message) ?? [];
  }
}

/** Whether asking again is in vain. It is not after a broken connection or an answer of a server in trouble. */
export const isRefusal = failure => failure instanceof ApiError && failure.code < 500 && failure.code !== 429;

const failure = async answer => {
  const text = await answer.text();
  const retryAfter = answer.headers.get("Retry-After") ?? undefined;
  try {
    return new ApiError({ ...JSON.parse(text), code: answer.status }, retryAfter);
  } catch {
    return new ApiError({ code: answer.status, message: text.slice(0, 500) || `HTTP ${answer.status}` }, retryAfter);
  }
};

/** The answer to a request, whatever it is. `secret` takes the place of the user's token. */
export const send = (path, { method, body, type, accept, secret, signal, redirect, credentials } = {}) => {
  const headers = { Accept: accept ?? "application/json" };
  const bearer = secret ?? token.get();
  if (bearer) {
    headers.Authorization = `Bearer ${bearer}`;
  }
  if (body !== undefined) {
    headers["Content-Type"] = type ?? "application/json";
  }
  return fetch(path, { method, body, headers, signal, redirect, credentials });
};

/** The same; throws an ApiError for anything but a success. */
export const request = async (path, options) => {
  const answer = await send(path, options);
  if (answer.ok) {
    return answer;
  }
  if (answer.status === 401 && session.get().state === "in") {
    leave("expired");
  }
  throw await failure(answer);
};

/** The same with JSON in both directions. */
export const json = async (path, { body, ...options } = {}) => {
  const text = body === undefined ? undefined : JSON.stringify(body);
  return (await request(path, { ...options, body: text })).json();
};

/** YAML of an object. Failures are asked for again as JSON, which is easier to read. */
export const yaml = async (path, options = {}) => {
  try {
    return await (await request(path, { ...options, accept: "application/yaml" })).text();
  } catch (failed) {
    if (failed instanceof ApiError) {
      await request(path, options);
    }
    throw failed;
  }
};

/** Yields the lines of an answer while it comes in, all that have come at a time. */
export async function* lines(path, { opened, ...options }) {
  const answer = await request(path, options);
  opened?.();
  const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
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

/** A value in a field selector, where names such as those of ClusterRoles may hold what separates. */
export const exactly = value => value.replace(/[\\,=]/g, "\\$&");

/** Path with those parameters that have a value. */
export const withQuery = (path, parameters) => {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== "" && value !== null);
  return given.length ? `${path}?${new URLSearchParams(given)}` : path;
};
