// The signed-in user's unapplied edits, by the API path of their object. The browser may write sessionStorage to disk, so it
// never gets a Secret. A page from a link without TLS uses the server's memory instead, because the next link has another origin.
import { handover, uploadDrafts } from "./resume.js";
import { createStore } from "./store.js";
import { isLinkOnly } from "./token.js";

/** @typedef {{base: string, text: string}} Draft The object when the edit began, and the user's version of it. */

const SECRET = /^\/api\/v1\/namespaces\/[^/]+\/secrets\//;
const RETRY_DELAY_MS = 2000;

export const drafts = createStore({});

let storageKey = "";
let uploading = false;

/**
 * The paths whose last change a reload would lose.
 * @type {Set<string>}
 */
const unsaved = new Set();

handover.drafts = drafts.get;

addEventListener("beforeunload", event => [...unsaved].some(path => drafts.get()[path]) && !handover.hasBegun && event.preventDefault());

const saveInBrowser = () => {
  const storable = Object.entries(drafts.get()).filter(([path]) => !SECRET.test(path));
  try {
    sessionStorage.setItem(storageKey, JSON.stringify(Object.fromEntries(storable)));
    storable.forEach(([path]) => unsaved.delete(path));
  } catch {
    // The storage is full, so leaving the page needs a confirmation.
  }
};

const saveOnServer = async () => {
  if (uploading) {
    return;
  }
  uploading = true;
  while (unsaved.size) {
    const sent = drafts.get();
    const paths = [...unsaved];
    if (await uploadDrafts(Object.fromEntries(paths.map(path => [path, sent[path] ?? null])))) {
      paths.filter(path => drafts.get()[path] === sent[path]).forEach(path => unsaved.delete(path));
    } else {
      await new Promise(resolve => setTimeout(resolve, RETRY_DELAY_MS));
    }
  }
  uploading = false;
};

/**
 * @param {string} path
 * @param {Draft | undefined} draft undefined discards it
 */
export const setDraft = (path, draft) => {
  drafts.set(Object.fromEntries(Object.entries({ ...drafts.get(), [path]: draft }).filter(([, each]) => each)));
  unsaved.add(path);
  (isLinkOnly ? saveOnServer : saveInBrowser)();
};

/**
 * Loads the drafts of a user who has signed in. Those of the previous user are not shown to another.
 * @param {string} username
 * @param {object} onServer
 */
export const loadDrafts = (username, onServer) => {
  const key = `kaptan.drafts.${username}`;
  if (key !== storageKey) {
    storageKey = key;
    unsaved.clear();
    drafts.set(isLinkOnly ? onServer : JSON.parse(sessionStorage.getItem(key) ?? "{}"));
  }
};
