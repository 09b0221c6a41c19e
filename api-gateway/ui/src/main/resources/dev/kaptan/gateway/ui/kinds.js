// The kinds that the cluster serves, from discovery, and their API paths and links.
import { escapeFieldValue, json } from "./api.js";
import { createStore } from "./store.js";

const ACCEPT = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json";

/** All listable kinds, by an ID such as "apps/deployments" or "core/pods". */
export const kinds = createStore(new Map());

const kindOf = (group, version, resource) => ({
  id: `${group || "core"}/${resource.resource}`,
  group,
  plural: resource.resource,
  name: resource.responseKind.kind,
  apiVersion: group ? `${group}/${version}` : version,
  base: group ? `/apis/${group}/${version}` : `/api/${version}`,
  namespaced: resource.scope === "Namespaced",
  // Extension servers may list resources without verbs, such as KubeVirt's "version".
  verbs: resource.verbs ?? [],
  shortNames: resource.shortNames ?? [],
  scalable: (resource.subresources ?? []).some(({ subresource }) => subresource === "scale"),
});

/** Returns the kinds in the discovery documents, each in the most preferred version that has it. */
export const kindsOf = documents => {
  const found = new Map();
  for (const { metadata, versions } of documents.flatMap(document => document.items)) {
    for (const { version, resources } of versions) {
      for (const resource of resources ?? []) {
        const kind = kindOf(metadata?.name ?? "", version, resource);
        if (!found.has(kind.id) && kind.verbs.includes("list")) {
          found.set(kind.id, kind);
        }
      }
    }
  }
  return found;
};

/** Refreshes `kinds` from the server. */
export const discover = async () => {
  const found = kindsOf(await Promise.all(["/api", "/apis"].map(path => json(path, { accept: ACCEPT }))));
  if (JSON.stringify([...found]) !== JSON.stringify([...kinds.get()])) {
    kinds.set(found);
  }
};

/** Finds the kind of an owner reference or an Event's object. Returns undefined if it is not served. */
export const findKind = (apiVersion, name) => {
  const group = apiVersion?.includes("/") ? apiVersion.split("/")[0] : "";
  return [...kinds.get().values()].find(kind => kind.name === name && kind.group === group);
};

/** Whether the kind's group is not a built-in one. */
export const isCustom = ({ group }) => group.includes(".") && !group.endsWith(".k8s.io");

export const isEvent = ({ id }) => id === "core/events" || id === "events.k8s.io/events";

/** Identifies an object within its kind. */
export const keyOf = ({ metadata }) => `${metadata.namespace ?? ""}/${metadata.name}`;

/** Returns the UID, or the key for objects of extension servers that set no UID. */
export const idOf = object => object.metadata.uid ?? keyOf(object);

/** Returns the API path of a list, or of an object if a name is given. */
export const pathOf = (kind, namespace, name) => {
  const scope = kind.namespaced && namespace ? `/namespaces/${encodeURIComponent(namespace)}` : "";
  return `${kind.base}${scope}/${kind.plural}${name ? `/${encodeURIComponent(name)}` : ""}`;
};

/** Returns the path and query for an object's Events. */
export const eventsOf = (kind, namespace, name) => [
  `/api/v1/namespaces/${encodeURIComponent(namespace || "default")}/events`,
  { fieldSelector: `involvedObject.kind=${kind.name},involvedObject.name=${escapeFieldValue(name)}` },
];

const link = (...parts) => `#/${parts.map(part => encodeURIComponent(part)).join("/")}`;

export const listHref = kind => link("list", ...kind.id.split("/"));

/** Returns the link to an object's page. `more` is a tab and its arguments. */
export const objectHref = (kind, namespace, name, ...more) =>
  link("object", ...kind.id.split("/"), namespace || "-", name, ...more);
