// Shared informers: each lists a resource, then watches it from the list's resource version.
import { useEffect, useState } from "preact/hooks";

import { ApiError, isRejection, json, lines, withQuery } from "./api.js";
import { keyOf } from "./kinds.js";
import { createStore } from "./store.js";
import { sleep } from "./time.js";

const TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";

/** A small first page renders quickly and reports the total. Larger pages follow. */
const FIRST_PAGE_SIZE = 100;
const PAGE_SIZE = 1000;
const LONG_LIST = 2000;
const ENTRIES_PER_MS = 50;
const MIN_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 5000;

/** The server sends a bookmark every minute, so a watch that is silent for longer is dead. */
const WATCH_TIMEOUT_MS = 150_000;

/** An informer outlives its last listener briefly, because the next page may need it. */
const LINGER_MS = 10_000;

/** Browsers abort requests when a network interface changes, as it does for each new Pod. The first retry succeeds then. */
const DISCONNECTED_AFTER_MS = 2500;

const unreachable = new Set();
let disconnectedTimer = 0;

/** Options for listing full objects instead of Table rows. */
export const FULL_OBJECTS = { table: false, watch: true };

/** Whether the server is currently unreachable. */
export const disconnected = createStore(false);

/** A Table row has `cells` and an object with only metadata. Other entries have the full object. */
const entryOf = item => {
  const entry = item.cells ? item : { object: item };
  return Object.assign(entry, { key: keyOf(entry.object), receivedAt: Date.now() });
};

class Informer {
  entries = new Map();
  columns = [];
  /** The total number of entries while pages are still loading. */
  total = 0;
  /** "loading", "partial" while more pages are loading, "ready" or "rejected". */
  state = "loading";
  error = null;
  listeners = new Set();
  #version = null;
  /** The pages received so far of an incomplete list. */
  #partialList = null;
  #notifying = false;

  constructor(path, query, { table, watch }) {
    this.path = path;
    this.query = query;
    this.accept = table ? TABLE : "application/json";
    this.watched = watch;
  }

  start() {
    this.abort = new AbortController();
    this.#run(this.abort.signal);
  }

  stop() {
    this.abort.abort();
    this.#setConnected(true);
  }

  async #run(signal) {
    let backoff = MIN_BACKOFF_MS;
    while (!signal.aborted) {
      const start = performance.now();
      let retryAfter = 0;
      try {
        await this.#listAndWatch(signal);
      } catch (error) {
        if (signal.aborted) {
          return;
        }
        this.#handleError(error);
        retryAfter = error.retryAfterMs ?? 0;
      }
      // Backs off while attempts end quickly.
      const elapsed = performance.now() - start;
      backoff = elapsed > MAX_BACKOFF_MS ? MIN_BACKOFF_MS : Math.min(2 * backoff, MAX_BACKOFF_MS);
      const delay = Math.max(backoff - elapsed, retryAfter);
      if (delay > 0) {
        await sleep(delay, signal);
      }
    }
  }

  async #listAndWatch(signal) {
    if (this.#version === null) {
      await this.#list(signal);
    }
    if (this.watched) {
      await this.#watch(signal);
    } else {
      this.#version = null;
    }
  }

  #handleError(error) {
    if (!isRejection(error)) {
      this.#setConnected(error.code === 429);
      return;
    }
    // The resource version has expired or the request was rejected. Either way, list again.
    this.#version = null;
    // As in client-go's pager: a paginated list that expired once would expire again.
    this.#partialList = error.code === 410 && this.#partialList?.next ? { received: new Map(), unpaginated: true } : null;
    if (error.code !== 410) {
      this.state = "rejected";
      this.error = error;
      this.#notify();
    }
  }

  #setConnected(isConnected) {
    if (isConnected) {
      unreachable.delete(this);
    } else {
      unreachable.add(this);
    }
    if (unreachable.size) {
      disconnectedTimer ||= setTimeout(() => disconnected.set(true), DISCONNECTED_AFTER_MS);
    } else {
      clearTimeout(disconnectedTimer);
      disconnectedTimer = 0;
      disconnected.set(false);
    }
  }

  /** Resumes at the failed page, or a long list might never finish on a bad network or a busy server. */
  async #list(signal) {
    const { received } = (this.#partialList ??= { received: new Map() });
    let page;
    do {
      const { next, unpaginated } = this.#partialList;
      const limit = next ? PAGE_SIZE : FIRST_PAGE_SIZE;
      const query = { ...this.query, limit: unpaginated ? undefined : limit, continue: next };
      page = await json(withQuery(this.path, query), { accept: this.accept, signal });
      this.#setConnected(true);
      this.columns = page.columnDefinitions?.length ? page.columnDefinitions : this.columns;
      for (const item of page.rows ?? page.items ?? []) {
        const entry = entryOf(item);
        received.set(entry.key, entry);
      }
      this.#partialList.next = page.metadata.continue;
      if (this.state !== "ready") {
        this.entries = received;
        this.total = received.size + (page.metadata.remainingItemCount ?? 0);
        this.state = "partial";
        this.#notify();
      }
    } while (page.metadata.continue);
    this.#partialList = null;
    this.#version = page.metadata.resourceVersion;
    this.entries = received;
    this.state = "ready";
    this.error = null;
    this.#notify();
  }

  async #watch(signal) {
    const timeout = new AbortController();
    let timer;
    const resetTimeout = () => {
      clearTimeout(timer);
      timer = setTimeout(() => timeout.abort(new Error("the watch timed out")), WATCH_TIMEOUT_MS);
    };
    const query = { ...this.query, watch: 1, allowWatchBookmarks: true, resourceVersion: this.#version };
    const options = { accept: this.accept, signal: AbortSignal.any([signal, timeout.signal]), onOpen: () => this.#setConnected(true) };
    resetTimeout();
    try {
      for await (const events of lines(withQuery(this.path, query), options)) {
        resetTimeout();
        events.filter(Boolean).forEach(event => this.#apply(JSON.parse(event)));
        this.#notify();
      }
    } finally {
      clearTimeout(timer);
    }
  }

  #apply({ type, object }) {
    if (type === "ERROR") {
      throw new ApiError(object);
    }
    const entry = object.kind === "Table" ? object.rows?.[0] : { object };
    const version = entry?.object?.metadata.resourceVersion ?? object.metadata?.resourceVersion;
    this.#version = version || this.#version;
    if (type === "BOOKMARK") {
      return;
    }
    if (type === "DELETED") {
      this.entries.delete(keyOf(entry.object));
    } else {
      this.entries.set(keyOf(entry.object), entryOf(entry.cells ? entry : object));
    }
  }

  /** Notifies listeners at most once per frame. Rendering visits every entry, so a long list waits longer. */
  #notify() {
    if (!this.#notifying) {
      this.#notifying = true;
      const render = () =>
        requestAnimationFrame(() => {
          this.#notifying = false;
          this.listeners.forEach(listener => listener());
        });
      if (this.entries.size > LONG_LIST) {
        setTimeout(render, this.entries.size / ENTRIES_PER_MS);
      } else {
        render();
      }
    }
  }
}

const informers = new Map();

const acquire = (path, query, options) => {
  const key = JSON.stringify([path, query, options]);
  let informer = informers.get(key);
  if (!informer) {
    informer = new Informer(path, query, options);
    informers.set(key, informer);
    informer.start();
  }
  return [key, informer];
};

const release = (key, informer) =>
  setTimeout(() => {
    if (informer.listeners.size === 0 && informers.get(key) === informer) {
      informers.delete(key);
      informer.stop();
    }
  }, LINGER_MS);

/** Stops all informers, because the next user may have other permissions. */
export const stopLists = () => {
  informers.forEach(informer => informer.stop());
  informers.clear();
};

const EMPTY = { entries: [], total: 0, columns: [], state: "loading", error: null };

/**
 * Lists and watches a path, if one is given. Returns `entries`, their `total`, a Table's `columns`, `state` and `error`.
 * The `table` option requests the API's Table, and `watch` says whether the kind supports watches.
 */
export const useList = (path, query = {}, options = { table: true, watch: true }) => {
  const [snapshot, setSnapshot] = useState(EMPTY);
  const key = JSON.stringify([path, query, options]);
  useEffect(() => {
    setSnapshot(EMPTY);
    if (!path) {
      return undefined;
    }
    const [acquiredKey, informer] = acquire(path, query, options);
    const update = () => {
      const { columns, state, error } = informer;
      const entries = [...informer.entries.values()];
      setSnapshot({ entries, total: state === "partial" ? informer.total : entries.length, columns, state, error });
    };
    informer.listeners.add(update);
    if (informer.state !== "loading") {
      update();
    }
    return () => {
      informer.listeners.delete(update);
      release(acquiredKey, informer);
    };
  }, [key]);
  return snapshot;
};
