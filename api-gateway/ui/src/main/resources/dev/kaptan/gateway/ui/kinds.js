// What the cluster serves, by discovery, and the ways to it.
import { exactly, json } from "./api.js";
import { cell } from "./cell.js";

const ACCEPT = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json";

/** All kinds that can be listed, by id such as "apps/deployments" or "core/pods". */
export const kinds = cell(new Map());

const kindOf = (group, version, resource) => ({
  id: `${group || "core"}/${resource.resource}`,
  group,
  plural: resource.resource,
  name: resource.responseKind.kind,
  apiVersion: group ? `${group}/${version}` : version,
  base: group ? `/apis/${group}/${version}` : `/api/${version}`,
  namespaced: resource.scope === "Namespaced",
  // Extension servers name resources that take none, such as KubeVirt's "version".
  verbs: resource.verbs ?? [],
  shortNames: resource.shortNames ?? [],
  scales: (resource.subresources ?? []).some(({ subresource }) => subresource === "scale"),
});

/** The kinds of discovery's documents; one counts in the first version that has it, which its group prefers. */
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

/** Reads them again. */
export const discover = async () => {
  const found = kindsOf(await Promise.all(["/api", "/apis"].map(path => json(path, { accept: ACCEPT }))));
  if (JSON.stringify([...found]) !== JSON.stringify([...kinds.get()])) {
    kinds.set(found);
  }
};

/** The kind that an owner reference or an event means; undefined where it is not served. */
export const kindNamed = (apiVersion, name) => {
  const group = apiVersion?.includes("/") ? apiVersion.split("/")[0] : "";
  return [...kinds.get().values()].find(kind => kind.name === name && kind.group === group);
};

/** Whether its group is none of upstream's. */
export const isCustom = ({ group }) => group.includes(".") && !group.endsWith(".k8s.io");

/** Tells an object from the others of its kind. */
export const keyOf = ({ metadata }) => `${metadata.namespace ?? ""}/${metadata.name}`;

/** The same for all time; servers of others may give their objects no uid. */
export const idOf = object => object.metadata.uid ?? keyOf(object);

/** Where the API has a list, or an object where a name is given. */
export const pathOf = (kind, namespace, name) => {
  const scope = kind.namespaced && namespace ? `/namespaces/${encodeURIComponent(namespace)}` : "";
  return `${kind.base}${scope}/${kind.plural}${name ? `/${encodeURIComponent(name)}` : ""}`;
};

/** The path and the query for the events about an object. */
export const eventsOf = (kind, namespace, name) => [
  `/api/v1/namespaces/${encodeURIComponent(namespace || "default")}/events`,
  { fieldSelector: `involvedObject.kind=${kind.name},involvedObject.name=${exactly(name)}` },
];

const link = (...parts) => `#/${parts.map(part => encodeURIComponent(part)).join("/")}`;

export const listHref = kind => link("list", ...kind.id.split("/"));

/** The page of an object; `more` is a tab and what it takes. */
export const objectHref = (kind, namespace, name, ...more) =>
  link("object", ...kind.id.split("/"), namespace || "-", name, ...more);
