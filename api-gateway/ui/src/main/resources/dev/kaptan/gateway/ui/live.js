// Lists that keep themselves up to date: a list, then a watch from its version on.
import { useEffect, useState } from "preact/hooks";

import { ApiError, isRefusal, json, lines, withQuery } from "./api.js";
import { cell } from "./cell.js";
import { keyOf } from "./kinds.js";
import { pause } from "./time.js";

const TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";

/** A few rows are there at once and tell how many there are; the others follow in large pages. */
const FIRST_PAGE = 100;
const PAGE = 1000;
const FIRST_PAUSE = 500;
const LONGEST_PAUSE = 10_000;

/** The server sends a bookmark a minute: a watch that is silent for longer is dead. */
const SILENCE = 150_000;

/** Lists stay for a moment after their last reader, who may only be changing pages. */
const LINGER = 10_000;

/** Browsers open six connections to a server without HTTP/2, which watches would use up. */
const MAY_WATCH = location.protocol === "https:";

const broken = new Set();

/** Options of a list of whole objects instead of the rows of a Table. */
export const WHOLE = { table: false, watch: true };

/** Whether the server cannot be reached at the moment. */
export const disconnected = cell(false);

/** A row of a Table has `cells` and an object with metadata; entries of other lists are whole objects. */
const entryOf = item => (item.cells ? item : { object: item });

class Live {
  entries = new Map();
  columns = [];
  /** While not all entries have come in: how many there are. */
  total = 0;
  /** "loading", "partly" while further pages come in, "ready" or "refused". */
  state = "loading";
  failure = null;
  followers = new Set();
  #version = null;
  /** The pages that have come in of a list that is not complete. */
  #begun = null;
  #drawn = 0;

  constructor(path, query, { table, watch }) {
    this.path = path;
    this.query = query;
    this.accept = table ? TABLE : "application/json";
    this.watched = watch && MAY_WATCH;
  }

  start() {
    this.abort = new AbortController();
    this.#run(this.abort.signal);
  }

  stop() {
    this.abort.abort();
    this.#connected(true);
  }

  async #run(signal) {
    let wait = FIRST_PAUSE;
    while (!signal.aborted) {
      const start = performance.now();
      let asked = 0;
      try {
        await this.#follow(signal);
      } catch (failure) {
        if (signal.aborted) {
          return;
        }
        this.#failed(failure);
        asked = failure.wait ?? 0;
      }
      // What ends soon after its start is tried less and less often.
      const lasted = performance.now() - start;
      wait = lasted > LONGEST_PAUSE ? FIRST_PAUSE : Math.min(2 * wait, LONGEST_PAUSE);
      const left = Math.max(wait - lasted, asked);
      if (left > 0) {
        await pause(left, signal);
      }
    }
  }

  async #follow(signal) {
    if (this.#version === null) {
      await this.#list(signal);
    }
    if (this.watched) {
      await this.#watch(signal);
    } else {
      this.#version = null;
    }
  }

  #failed(failure) {
    if (!isRefusal(failure)) {
      this.#connected(failure.code === 429);
      return;
    }
    // The version is too old, or the list is refused: either way the next step is a new list.
    this.#version = null;
    // As client-go's pager does it: a list in pages that has expired once would expire again.
    this.#begun = failure.code === 410 && this.#begun?.next ? { fresh: new Map(), whole: true } : null;
    if (failure.code !== 410) {
      this.state = "refused";
      this.failure = failure;
      this.#changed();
    }
  }

  #connected(yes) {
    if (yes) {
      broken.delete(this);
    } else {
      broken.add(this);
    }
    disconnected.set(broken.size > 0);
  }

  /** After a failure it goes on with the page that is missing: a long list would else never end on a bad line or a busy server. */
  async #list(signal) {
    const { fresh } = (this.#begun ??= { fresh: new Map() });
    let page;
    do {
      const { next, whole } = this.#begun;
      const limit = next ? PAGE : FIRST_PAGE;
      const query = { ...this.query, limit: whole ? undefined : limit, continue: next };
      page = await json(withQuery(this.path, query), { accept: this.accept, signal });
      this.#connected(true);
      this.columns = page.columnDefinitions?.length ? page.columnDefinitions : this.columns;
      for (const item of page.rows ?? page.items ?? []) {
        const entry = entryOf(item);
        fresh.set(keyOf(entry.object), entry);
      }
      this.#begun.next = page.metadata.continue;
      if (this.state !== "ready") {
        this.entries = fresh;
        this.total = fresh.size + (page.metadata.remainingItemCount ?? 0);
        this.state = "partly";
        this.#changed();
      }
    } while (page.metadata.continue);
    this.#begun = null;
    this.#version = page.metadata.resourceVersion;
    this.entries = fresh;
    this.state = "ready";
    this.failure = null;
    this.#changed();
  }

  async #watch(signal) {
    const silence = new AbortController();
    let timer;
    const heard = () => {
      clearTimeout(timer);
      timer = setTimeout(() => silence.abort(new Error("silence")), SILENCE);
    };
    const query = { ...this.query, watch: 1, allowWatchBookmarks: true, resourceVersion: this.#version };
    const options = { accept: this.accept, signal: AbortSignal.any([signal, silence.signal]), opened: () => this.#connected(true) };
    heard();
    try {
      for await (const events of lines(withQuery(this.path, query), options)) {
        heard();
        events.filter(Boolean).forEach(event => this.#apply(JSON.parse(event)));
        this.#changed();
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
      this.entries.set(keyOf(entry.object), entry);
    }
  }

  /** Followers hear of many changes once a frame. */
  #changed() {
    if (!this.#drawn) {
      this.#drawn = requestAnimationFrame(() => {
        this.#drawn = 0;
        this.followers.forEach(follower => follower());
      });
    }
  }
}

const open = new Map();

const hold = (path, query, options) => {
  const key = JSON.stringify([path, query, options]);
  let live = open.get(key);
  if (!live) {
    live = new Live(path, query, options);
    open.set(key, live);
    live.start();
  }
  return [key, live];
};

const release = (key, live) =>
  setTimeout(() => {
    if (live.followers.size === 0 && open.get(key) === live) {
      open.delete(key);
      live.stop();
    }
  }, LINGER);

/** Ends all lists: the next user may see other things. */
export const forgetLists = () => {
  open.forEach(live => live.stop());
  open.clear();
};

const NONE = { entries: [], total: 0, columns: [], state: "loading", failure: null };

/**
 * Follows a list: `entries`, of which there are `total` once all have come in, `columns` of a Table, `state` and `failure`. Without a path nothing is
 * asked. Options: `table` for the API's Table, `watch` whether the kind can be watched.
 */
export const useLive = (path, query = {}, options = { table: true, watch: true }) => {
  const [seen, see] = useState(NONE);
  const key = JSON.stringify([path, query, options]);
  useEffect(() => {
    see(NONE);
    if (!path) {
      return undefined;
    }
    const [held, live] = hold(path, query, options);
    const look = () => {
      const { columns, state, failure } = live;
      const entries = [...live.entries.values()];
      see({ entries, total: state === "partly" ? live.total : entries.length, columns, state, failure });
    };
    live.followers.add(look);
    if (live.state !== "loading") {
      look();
    }
    return () => {
      live.followers.delete(look);
      release(held, live);
    };
  }, [key]);
  return seen;
};
