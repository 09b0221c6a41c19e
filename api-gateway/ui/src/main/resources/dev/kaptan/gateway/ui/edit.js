// Turns a draft into an update of the object as it is now, and applies only what the user has seen.
import { ApiError, request, withQuery, yaml } from "./api.js";
import { changes } from "./diff.js";
import { merge, metadataField, withMetadata } from "./merge.js";

/** @typedef {import("./drafts.js").Draft} Draft */
/** @typedef {{sign: string, text: string} | null} Line */
/** @typedef {{body: string, lines: Line[]}} Preview */
/** @typedef {{conflicts: import("./merge.js").Conflict[], mine: Draft, theirs: Draft}} Conflicts With a draft for each choice. */

/** How often to start again because the object has changed meanwhile. */
const MAX_ATTEMPTS = 10;

/**
 * Removes the fields that change with every update.
 * @param {string} text
 */
export const editable = text => withMetadata(text, { managedFields: undefined, resourceVersion: undefined, generation: undefined }) ?? text;

/**
 * @template T
 * @param {(path: string, options: object) => Promise<T>} send
 * @param {string} path
 * @param {string} body
 * @param {"All"} [dryRun]
 */
const put = (send, path, body, dryRun) => send(withQuery(path, { fieldValidation: "Strict", dryRun }), { method: "PUT", body, type: "application/yaml" });

/** @param {unknown} error */
const isOutdated = error => error instanceof ApiError && error.code === 409;

/**
 * Returns the user's text as the server writes it.
 * @param {string} path
 * @param {string} text
 * @param {string | undefined} resourceVersion
 */
const normalized = async (path, text, resourceVersion) => {
  // Custom resources need a version even in a dry run, also if they are in flow style or JSON.
  const body = withMetadata(text, { resourceVersion }) ?? text.replace(/(\bmetadata"?\s*:\s*\{)/, `$1"resourceVersion": ${resourceVersion}, `);
  return editable(await put(yaml, path, body, "All"));
};

/**
 * @param {string} path
 * @param {Draft} draft
 * @returns {Promise<Preview | Conflicts>}
 */
const previewOnce = async (path, { base, text }) => {
  const current = await yaml(path);
  const resourceVersion = metadataField(current, "resourceVersion");
  const sides = { base, mine: editable(text), theirs: editable(current) };
  if (metadataField(text, "name") === undefined) {
    sides.mine = await normalized(path, text, resourceVersion);
  } else if (merge(sides).conflicts.length) {
    // A pasted manifest differs in its format, and lacks the defaults and the status.
    sides.mine = await normalized(path, text, resourceVersion).catch(error => (error.code === 422 ? sides.mine : Promise.reject(error)));
  }
  const merged = merge(sides);
  if (merged.conflicts.length) {
    return { conflicts: merged.conflicts, mine: { base: sides.theirs, text: merged.text }, theirs: { base: sides.theirs, text: merge(sides, "theirs").text } };
  }
  const body = withMetadata(merged.text, { resourceVersion });
  if (body === undefined) {
    throw new Error(`${path} has no metadata`);
  }
  return { body, lines: changes(sides.theirs, editable(await put(yaml, path, body, "All"))) };
};

/**
 * @template T
 * @param {() => Promise<T>} attempt
 * @returns {Promise<T>}
 */
const retrying = async attempt => {
  for (let left = MAX_ATTEMPTS - 1; ; left--) {
    try {
      return await attempt();
    } catch (error) {
      if (!left || !isOutdated(error)) {
        throw error;
      }
    }
  }
};

/**
 * Returns what a draft would change, according to a dry run, or the fields that someone else has changed too.
 * @param {string} path
 * @param {Draft} draft
 */
export const preview = (path, draft) => retrying(() => previewOnce(path, draft));

/** @param {Preview} shown */
const changedLines = ({ lines }) => JSON.stringify(lines.filter(line => line && line.sign !== " "));

/**
 * Applies a preview. If the object has changed so that the draft now has another effect, returns the new preview instead.
 * @param {string} path
 * @param {Draft} draft
 * @param {Preview} shown
 */
export const apply = (path, draft, shown) => {
  let attempts = 0;
  return retrying(async () => {
    const next = attempts++ ? await previewOnce(path, draft) : shown;
    if ("conflicts" in next || changedLines(next) !== changedLines(shown)) {
      return next;
    }
    await put(request, path, next.body);
    return null;
  });
};
