// Finds objects in trouble by the rows of the API's tables, and reads only those in full.
import { useEffect, useState } from "preact/hooks";

import { isRefusal, json, withQuery } from "./api.js";
import { eventsOf, kindNamed, kinds, pathOf } from "./kinds.js";
import { useLive } from "./live.js";
import { explain, ownerOf } from "./trouble.js";

const MOST = 60;
const MOST_OF_AN_OWNER = 3;
const AT_A_TIME = 6;
const AGAIN = 1000;

const cellOf = (live, name) => {
  const index = live.columns.findIndex(column => column.name === name);
  return entry => String(entry.cells[index] ?? "");
};

const incomplete = fraction => {
  const [some, all] = fraction.split("/").map(Number);
  return some < all;
};

const byReady = live => {
  const ready = cellOf(live, "Ready");
  return entry => incomplete(ready(entry));
};

const byStatus = pattern => live => {
  const status = cellOf(live, "Status");
  return entry => pattern.test(status(entry));
};

/** Ready, but started again within the last minutes: "3 (2m ago)". */
const JUST_AGAIN = /\((\d+s|\dm(\d+s)?) ago\)/;

const podSuspicion = live => {
  const [ready, status, restarts] = ["Ready", "Status", "Restarts"].map(name => cellOf(live, name));
  return entry =>
    !/^(Completed|Succeeded)$/.test(status(entry)) &&
    (status(entry) !== "Running" || incomplete(ready(entry)) || JUST_AGAIN.test(restarts(entry)));
};

/** By kind, what makes a function that tells suspicious rows from a list. */
const SUSPICIONS = {
  "core/nodes": byStatus(/NotReady|Unknown/),
  "core/pods": podSuspicion,
  "apps/deployments": byReady,
  "apps/statefulsets": byReady,
  "apps/daemonsets": live => {
    const [wanted, ready] = ["Desired", "Ready"].map(name => cellOf(live, name));
    return entry => Number(ready(entry)) < Number(wanted(entry));
  },
  "batch/jobs": byStatus(/Failed/),
  "core/persistentvolumeclaims": byStatus(/Pending|Lost/),
  "core/namespaces": byStatus(/Terminating/),
  "discovery.k8s.io/endpointslices": live => {
    const endpoints = cellOf(live, "Endpoints");
    return entry => endpoints(entry) === "<unset>";
  },
  "apiregistration.k8s.io/apiservices": live => {
    const available = cellOf(live, "Available");
    return entry => available(entry).startsWith("False");
  },
};

/** Which Pods do not run, the server tells much sooner than it lists thousands that do. */
const NOT_RUNNING = { fieldSelector: "status.phase!=Running,status.phase!=Succeeded" };
const UNWATCHED = { table: true, watch: false };

/** The list of Pods; until it is complete, those that do not run. */
const usePods = (kind, namespace, all) => {
  const found = useLive(kind && all.state !== "ready" && pathOf(kind, namespace), NOT_RUNNING, UNWATCHED);
  return all.state === "ready" || !found.columns.length ? all : found;
};

const nameOf = ({ kind, entry }) => `${kind.id}/${entry.object.metadata.namespace}/${entry.object.metadata.name}`;
const versionOf = ({ entry }) => `${entry.object.metadata.uid}@${entry.object.metadata.resourceVersion}`;

const read = async ({ kind, entry }, signal) => {
  const { namespace, name } = entry.object.metadata;
  const [events, about] = eventsOf(kind, namespace, name);
  const [object, found] = await Promise.all([
    json(pathOf(kind, namespace, name), { signal }),
    json(withQuery(events, { ...about, limit: 100 }), { signal }).catch(() => ({ items: [] })),
  ]);
  return { kind, object, events: found.items };
};

/** Reads suspects, a few at a time, while others come and go; `changed` hears of what was read. */
class Reader {
  #known = new Map();
  #reading = new Set();
  #queue = [];
  #busy = 0;
  #abort = new AbortController();

  constructor(changed) {
    this.changed = changed;
  }

  stop = () => this.#abort.abort();

  knows = suspect => this.#known.has(nameOf(suspect));

  detail = suspect => this.#known.get(nameOf(suspect))?.detail;

  want(suspects) {
    const isNew = suspect =>
      this.#known.get(nameOf(suspect))?.version !== versionOf(suspect) && !this.#reading.has(versionOf(suspect));
    this.#queue = suspects.filter(isNew);
    for (let free = Math.min(AT_A_TIME - this.#busy, this.#queue.length); free > 0; free--) {
      this.#work();
    }
  }

  async #work() {
    this.#busy++;
    let wait = 0;
    for (let suspect = this.#queue.shift(); suspect && !wait; suspect = this.#queue.shift()) {
      wait = (await this.#read(suspect)) ? 0 : AGAIN;
    }
    this.#busy--;
    setTimeout(() => this.#abort.signal.aborted || this.changed(), wait);
  }

  /** An object that has gone has no detail; a connection that breaks says nothing about the object. */
  async #read(suspect) {
    const version = versionOf(suspect);
    this.#reading.add(version);
    try {
      this.#known.set(nameOf(suspect), { version, detail: await read(suspect, this.#abort.signal) });
      return true;
    } catch (failure) {
      const gone = isRefusal(failure);
      if (gone) {
        this.#known.set(nameOf(suspect), { version, detail: null });
      }
      return gone;
    } finally {
      this.#reading.delete(version);
    }
  }
}

const useDetails = suspects => {
  const [, draw] = useState(0);
  const [reader] = useState(() => new Reader(() => draw(count => count + 1)));
  useEffect(() => reader.want(suspects));
  useEffect(() => reader.stop, []);
  return { complete: suspects.every(reader.knows), details: suspects.map(reader.detail).filter(Boolean) };
};

const controllerOf = ({ object }) => object.metadata.ownerReferences?.find(({ controller }) => controller)?.uid;

/** Pods that failed before their Job succeeded are no trouble. */
const outlived = jobs => {
  const status = cellOf(jobs, "Status");
  const complete = new Set(jobs.entries.filter(job => status(job) === "Complete").map(({ object }) => object.metadata.uid));
  return ({ entry }) => complete.has(controllerOf(entry));
};

/** Thousands of Pods of one workload must not hide what else is broken: of each owner a few will do. */
const chosen = suspects => {
  const owners = new Map();
  for (const suspect of suspects) {
    const owner = controllerOf(suspect.entry) ?? suspect.entry.object.metadata.uid;
    const few = owners.get(owner) ?? [];
    owners.set(owner, few);
    if (few.length < MOST_OF_AN_OWNER) {
      few.push(suspect);
    }
  }
  return [...owners.values()].flat().slice(0, MOST);
};

const KNOWN_BY_OWNER = new Set(["core/pods", "discovery.k8s.io/endpointslices"]);

/** Puts troubles of the same workload together, and of its Pods those with the same reason. */
const grouped = details => {
  const groups = new Map();
  for (const { kind, object, events } of details) {
    const { namespace, name } = object.metadata;
    const owner = KNOWN_BY_OWNER.has(kind.id) ? ownerOf(object) : undefined;
    const subject = owner ? { kind: kindNamed(owner.apiVersion, owner.kind), name: owner.name } : { kind, name };
    const key = `${subject.kind?.id ?? owner.kind}/${namespace}/${subject.name}`;
    for (const trouble of explain(kind, object, events)) {
      const group = groups.get(key) ?? { key, ...subject, namespace, lines: new Map() };
      groups.set(key, group);
      const line = group.lines.get(trouble.reason) ?? { ...trouble, since: trouble.since ?? object.metadata.creationTimestamp, objects: [] };
      group.lines.set(trouble.reason, line);
      line.objects.push({ kind, name });
    }
  }
  return [...groups.values()].map(group => {
    const lines = [...group.lines.values()];
    const clear = lines.filter(line => !line.vague);
    return { ...group, lines: clear.length ? clear : lines };
  });
};

const weight = group => (group.lines.some(({ tone }) => tone === "bad") ? 0 : 1);
const latest = group => group.lines.reduce((last, { since = "" }) => (since > last ? since : last), "");

/**
 * What is broken, worst and newest first. `complete` tells whether everything was looked at,
 * `more` how many suspicious objects were not looked at, `lists` the watched lists by kind.
 */
export const useTroubles = namespace => {
  const served = kinds.use();
  const lists = Object.fromEntries(
    Object.keys(SUSPICIONS).map(id => {
      const kind = served.get(id);
      return [id, useLive(kind && pathOf(kind, namespace))];
    }),
  );
  const pods = usePods(served.get("core/pods"), namespace, lists["core/pods"]);
  const forgiven = outlived(lists["batch/jobs"]);
  const suspects = Object.entries({ ...lists, "core/pods": pods })
    .flatMap(([id, live]) => {
      const kind = served.get(id);
      return live.columns.length ? live.entries.filter(SUSPICIONS[id](live)).map(entry => ({ kind, entry })) : [];
    })
    .filter(suspect => !forgiven(suspect));
  const read = chosen(suspects);
  const { complete, details } = useDetails(read);
  const groups = grouped(details).sort((a, b) => weight(a) - weight(b) || latest(b).localeCompare(latest(a)));
  const looked = Object.entries(lists).every(([id, { state }]) => !served.has(id) || state === "ready" || state === "refused");
  return { groups, complete: complete && looked && served.size > 0, more: suspects.length - read.length, lists };
};
