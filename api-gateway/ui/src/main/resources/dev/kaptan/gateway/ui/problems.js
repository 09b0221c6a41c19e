// Finds candidates for problems in the API's Table rows, and fetches only those objects in full.
import { useEffect, useState } from "preact/hooks";

import { isRejection, json, withQuery } from "./api.js";
import { explain, ownerOf } from "./diagnosis.js";
import { useList } from "./informer.js";
import { eventsOf, findKind, kinds, pathOf } from "./kinds.js";

const MAX_CANDIDATES = 60;
const MAX_PER_OWNER = 3;
const CONCURRENCY = 6;
const RETRY_DELAY_MS = 1000;

const cellOf = (list, name) => {
  const index = list.columns.findIndex(column => column.name === name);
  return entry => String(entry.cells[index] ?? "");
};

const incomplete = fraction => {
  const [readyCount, all] = fraction.split("/").map(Number);
  return readyCount < all;
};

const byReady = list => {
  const ready = cellOf(list, "Ready");
  return entry => incomplete(ready(entry));
};

const byStatus = pattern => list => {
  const status = cellOf(list, "Status");
  return entry => pattern.test(status(entry));
};

/** Matches a restart in the last ten minutes, such as "3 (2m ago)". */
const RECENT_RESTART = /\((\d+s|\dm(\d+s)?) ago\)/;

const podFilter = list => {
  const [ready, status, restarts] = ["Ready", "Status", "Restarts"].map(name => cellOf(list, name));
  return entry =>
    !/^(Completed|Succeeded)$/.test(status(entry)) &&
    (status(entry) !== "Running" || incomplete(ready(entry)) || RECENT_RESTART.test(restarts(entry)));
};

/** For each kind, builds a predicate that selects the candidates from a list's rows. */
const ROW_FILTERS = {
  "core/nodes": byStatus(/NotReady|Unknown/),
  "core/pods": podFilter,
  "apps/deployments": byReady,
  "apps/statefulsets": byReady,
  "apps/daemonsets": list => {
    const [desired, ready] = ["Desired", "Ready"].map(name => cellOf(list, name));
    return entry => Number(ready(entry)) < Number(desired(entry));
  },
  "batch/jobs": byStatus(/Failed/),
  "core/persistentvolumeclaims": byStatus(/Pending|Lost/),
  "core/namespaces": byStatus(/Terminating/),
  "discovery.k8s.io/endpointslices": list => {
    const endpoints = cellOf(list, "Endpoints");
    return entry => endpoints(entry) === "<unset>";
  },
  "apiregistration.k8s.io/apiservices": list => {
    const available = cellOf(list, "Available");
    return entry => available(entry).startsWith("False");
  },
};

/** The server lists the few Pods that are not running much faster than thousands that are. */
const NOT_RUNNING = { fieldSelector: "status.phase!=Running,status.phase!=Succeeded" };
const UNWATCHED = { table: true, watch: false };

/** Returns the list of Pods or, until it has loaded, the Pods that are not running. */
const usePods = (kind, namespace, all) => {
  const found = useList(kind && all.state !== "ready" && pathOf(kind, namespace), NOT_RUNNING, UNWATCHED);
  return all.state === "ready" || !found.columns.length ? all : found;
};

const nameOf = ({ kind, entry }) => `${kind.id}/${entry.object.metadata.namespace}/${entry.object.metadata.name}`;
const versionOf = ({ entry }) => `${entry.object.metadata.uid}@${entry.object.metadata.resourceVersion}`;

const read = async ({ kind, entry }, signal) => {
  const { namespace, name } = entry.object.metadata;
  const [events, query] = eventsOf(kind, namespace, name);
  const [object, found] = await Promise.all([
    json(pathOf(kind, namespace, name), { signal }),
    json(withQuery(events, { ...query, limit: 100 }), { signal }).catch(() => ({ items: [] })),
  ]);
  return { kind, object, events: found.items };
};

/** Fetches candidates and their Events with limited concurrency, and calls `onChange` after each batch. */
class DetailLoader {
  #cache = new Map();
  #inFlight = new Set();
  #queue = [];
  #workers = 0;
  #abort = new AbortController();

  constructor(onChange) {
    this.onChange = onChange;
  }

  stop = () => this.#abort.abort();

  has = candidate => this.#cache.has(nameOf(candidate));

  isForbidden = candidate => this.#cache.get(nameOf(candidate))?.isForbidden;

  detail = candidate => this.#cache.get(nameOf(candidate))?.detail;

  enqueue(candidates) {
    const isNew = candidate =>
      this.#cache.get(nameOf(candidate))?.version !== versionOf(candidate) && !this.#inFlight.has(versionOf(candidate));
    this.#queue = candidates.filter(isNew);
    for (let free = Math.min(CONCURRENCY - this.#workers, this.#queue.length); free > 0; free--) {
      this.#work();
    }
  }

  async #work() {
    this.#workers++;
    let delay = 0;
    for (let candidate = this.#queue.shift(); candidate && !delay; candidate = this.#queue.shift()) {
      delay = (await this.#read(candidate)) ? 0 : RETRY_DELAY_MS;
    }
    this.#workers--;
    setTimeout(() => this.#abort.signal.aborted || this.onChange(), delay);
  }

  /** A deleted object is cached without details. After a network error, nothing is cached. */
  async #read(candidate) {
    const version = versionOf(candidate);
    this.#inFlight.add(version);
    try {
      this.#cache.set(nameOf(candidate), { version, detail: await read(candidate, this.#abort.signal) });
      return true;
    } catch (error) {
      const gone = isRejection(error);
      if (gone) {
        this.#cache.set(nameOf(candidate), { version, detail: null, isForbidden: error.code === 403 });
      }
      return gone;
    } finally {
      this.#inFlight.delete(version);
    }
  }
}

const useDetails = candidates => {
  const [, rerender] = useState(0);
  const [loader] = useState(() => new DetailLoader(() => rerender(count => count + 1)));
  useEffect(() => loader.enqueue(candidates));
  useEffect(() => loader.stop, []);
  return { complete: candidates.every(loader.has), details: candidates.map(loader.detail).filter(Boolean), forbidden: candidates.filter(loader.isForbidden).length };
};

const controllerOf = ({ object }) => object.metadata.ownerReferences?.find(({ controller }) => controller)?.uid;

/** Pods that failed before their Job succeeded are not a problem. */
const ownedByCompleteJob = jobs => {
  const status = cellOf(jobs, "Status");
  const complete = new Set(jobs.entries.filter(job => status(job) === "Complete").map(({ object }) => object.metadata.uid));
  return ({ entry }) => complete.has(controllerOf(entry));
};

/** Takes a few candidates per owner, so that one large workload does not hide other problems. */
const sample = candidates => {
  const owners = new Map();
  for (const candidate of candidates) {
    const owner = controllerOf(candidate.entry) ?? candidate.entry.object.metadata.uid;
    const sampled = owners.get(owner) ?? [];
    owners.set(owner, sampled);
    if (sampled.length < MAX_PER_OWNER) {
      sampled.push(candidate);
    }
  }
  return [...owners.values()].flat().slice(0, MAX_CANDIDATES);
};

const GROUPED_BY_OWNER = new Set(["core/pods", "discovery.k8s.io/endpointslices"]);

/** Groups problems by workload, and merges those of its Pods that have the same reason. */
const grouped = details => {
  const groups = new Map();
  for (const { kind, object, events } of details) {
    const { namespace, name } = object.metadata;
    const owner = GROUPED_BY_OWNER.has(kind.id) ? ownerOf(object) : undefined;
    const subject = owner ? { kind: findKind(owner.apiVersion, owner.kind), name: owner.name } : { kind, name };
    const key = `${subject.kind?.id ?? owner.kind}/${namespace}/${subject.name}`;
    for (const problem of explain(kind, object, events)) {
      const group = groups.get(key) ?? { key, ...subject, namespace, lines: new Map() };
      groups.set(key, group);
      const line = group.lines.get(problem.reason) ?? { ...problem, since: problem.since ?? object.metadata.creationTimestamp, objects: [] };
      group.lines.set(problem.reason, line);
      line.objects.push({ kind, name });
    }
  }
  return [...groups.values()].map(group => {
    const lines = [...group.lines.values()];
    const specific = lines.filter(line => !line.generic);
    return { ...group, lines: specific.length ? specific : lines };
  });
};

const weight = group => (group.lines.some(({ severity }) => severity === "bad") ? 0 : 1);
const latest = group => group.lines.reduce((last, { since = "" }) => (since > last ? since : last), "");

/**
 * Returns the problems, most severe and newest first. `complete` says whether everything has loaded,
 * `more` is the number of candidates that were skipped or may not be read, and `lists` holds the watched lists by kind.
 */
export const useProblems = namespace => {
  const served = kinds.use();
  const lists = Object.fromEntries(
    Object.keys(ROW_FILTERS).map(id => {
      const kind = served.get(id);
      return [id, useList(kind && pathOf(kind, namespace))];
    }),
  );
  const pods = usePods(served.get("core/pods"), namespace, lists["core/pods"]);
  const isIgnored = ownedByCompleteJob(lists["batch/jobs"]);
  const candidates = Object.entries({ ...lists, "core/pods": pods })
    .flatMap(([id, list]) => {
      const kind = served.get(id);
      return list.columns.length ? list.entries.filter(ROW_FILTERS[id](list)).map(entry => ({ kind, entry })) : [];
    })
    .filter(candidate => !isIgnored(candidate));
  const read = sample(candidates);
  const { complete, details, forbidden } = useDetails(read);
  const groups = grouped(details).sort((a, b) => weight(a) - weight(b) || latest(b).localeCompare(latest(a)));
  const loaded = Object.entries(lists).every(([id, { state }]) => !served.has(id) || state === "ready" || state === "rejected");
  return { groups, complete: complete && loaded && served.size > 0, more: candidates.length - read.length + forbidden, lists };
};
