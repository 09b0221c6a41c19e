// Builds the graph of a namespace's owners, Pods, Services and routes. It never calls the API.
import { explain } from "./diagnosis.js";
import { t } from "./i18n.js";

const PODS = "core/pods";
const JOBS = "batch/jobs";
const CLAIMS = "core/persistentvolumeclaims";
const SERVICES = "core/services";
const SLICES = "discovery.k8s.io/endpointslices";
const INGRESSES = "networking.k8s.io/ingresses";
const ROUTES = "gateway.networking.k8s.io/httproutes";
const REPLICA_SETS = "apps/replicasets";
const STATEFUL_SETS = "apps/statefulsets";
const OWNERS = ["apps/deployments", STATEFUL_SETS, "apps/daemonsets", "batch/cronjobs", REPLICA_SETS, JOBS, "core/replicationcontrollers"];

/** The kinds that appear on the map. */
export const GRAPH_KINDS = [...OWNERS, PODS, CLAIMS, SERVICES, SLICES, INGRESSES, ROUTES];

const fraction = (some, all) => `${some ?? 0}/${all ?? 0}`;
const readyReplicas = ({ spec, status }) => fraction(status?.readyReplicas, spec.replicas);

const phaseOf = ({ metadata, status }) => {
  if (metadata.deletionTimestamp) {
    return "Terminating";
  }
  const ready = status.conditions?.some(({ type, status: is }) => type === "Ready" && is === "True");
  return { Running: ready ? "Running" : "Starting", Succeeded: "Completed" }[status.phase] ?? status.phase;
};

/** The state that a card shows when its object has no problem. */
const SUMMARIES = {
  "apps/deployments": readyReplicas,
  [STATEFUL_SETS]: readyReplicas,
  "apps/daemonsets": ({ status }) => fraction(status?.numberReady, status?.desiredNumberScheduled),
  "batch/cronjobs": ({ spec }) => spec.schedule,
  [REPLICA_SETS]: readyReplicas,
  [JOBS]: ({ spec, status }) => fraction(status?.succeeded, spec.completions ?? spec.parallelism),
  "core/replicationcontrollers": readyReplicas,
  [PODS]: phaseOf,
  [CLAIMS]: ({ status }) => status?.phase,
  [SERVICES]: ({ spec }) => spec.type,
  [INGRESSES]: ({ spec }) => spec.rules?.find(({ host }) => host)?.host,
  [ROUTES]: ({ spec }) => spec?.hostnames?.[0],
};
const PHASES = { Running: "good", Bound: "good", Completed: "plain" };

const stateOf = (id, object, events) => {
  const problems = explain({ id }, object, events);
  const worst = problems.find(({ severity }) => severity === "bad") ?? problems[0];
  const summary = SUMMARIES[id](object) ?? "";
  const severity = id === PODS || id === CLAIMS ? (PHASES[summary] ?? "wait") : "plain";
  return worst ? { state: worst.generic ? summary : worst.reason, severity: worst.severity, message: worst.text } : { state: summary, severity, message: "" };
};

const controllerOf = ({ metadata }) => metadata.ownerReferences?.find(({ controller }) => controller);

/** Returns the top-level owner's card. */
export const rootOf = card => (card.parent ? rootOf(card.parent) : card);

const cardOf = (id, objects, state, key = objects[0].metadata.uid) => ({ key, id, objects, name: objects[0].metadata.name, ...state, children: [], links: [] });

/** A card for an owner of another kind, built from the owner reference. */
const externalOwnerCard = owner => ({ key: owner.uid, owner, objects: [], name: owner.name, state: "", severity: "plain", message: "", children: [], links: [] });

const isComplete = ({ id, objects }) =>
  id === JOBS && objects[0].status?.conditions?.some(({ type, status }) => type === "Complete" && status === "True");

const isEmptyReplicaSet = ({ id, objects, children }) => id === REPLICA_SETS && objects[0].spec.replicas === 0 && !children.length;

/** Builds the owner trees, and an index of cards by UID. Pods with the same owner and state share a card. */
const buildOwnerTrees = (lists, describe) => {
  const cards = new Map();
  const register = card => {
    card.objects.forEach(({ metadata }) => cards.set(metadata.uid, card));
    return card;
  };
  const owned = OWNERS.flatMap(id => lists[id].map(object => register(cardOf(id, [object], describe(id, object)))));
  const pods = lists[PODS].map(pod => ({ pod, state: describe(PODS, pod) }));
  const groupKey = ({ pod, state }) => `${controllerOf(pod)?.uid ?? pod.metadata.uid}/${state.state}`;
  for (const [key, group] of Map.groupBy(pods, groupKey)) {
    owned.push(register(cardOf(PODS, group.map(({ pod }) => pod), group[0].state, key)));
  }
  const externalOwners = new Map();
  for (const card of owned) {
    const owner = controllerOf(card.objects[0]);
    if (owner && !cards.has(owner.uid)) {
      externalOwners.set(owner.uid, externalOwnerCard(owner));
      cards.set(owner.uid, externalOwners.get(owner.uid));
    }
    const parent = cards.get(owner?.uid);
    // Owner references can form a cycle.
    if (parent && rootOf(parent) !== card) {
      card.parent = parent;
      parent.children.push(card);
      if (isComplete(parent)) {
        Object.assign(card, { severity: "plain", message: "" });
      }
    }
  }
  const all = [...owned, ...externalOwners.values()];
  all.forEach(card => {
    card.children = card.children.filter(child => !isEmptyReplicaSet(child));
  });
  return { cards, trees: all.filter(card => !card.parent) };
};

const claimsOf = ({ metadata, spec }) =>
  (spec.volumes ?? []).map(({ name, persistentVolumeClaim, ephemeral }) => persistentVolumeClaim?.claimName ?? (ephemeral && `${metadata.name}-${name}`));

/** Finds the StatefulSet that created a PersistentVolumeClaim, which outlives its Pod. */
const statefulSetOf = (claim, sets) =>
  sets.find(({ metadata, spec }) =>
    spec.volumeClaimTemplates?.some(template => {
      const start = `${template.metadata?.name}-${metadata.name}-`;
      return claim.metadata.name.startsWith(start) && /^\d+$/.test(claim.metadata.name.slice(start.length));
    }),
  );

/** PersistentVolumeClaims with the same Pods and state share a card. */
const claimCards = (lists, describe, cards) => {
  const used = lists[PODS].flatMap(pod => claimsOf(pod).map(name => ({ name, card: cards.get(pod.metadata.uid) })));
  const users = Map.groupBy(used, ({ name }) => name);
  const claims = lists[CLAIMS].map(claim => {
    const statefulSet = cards.get(statefulSetOf(claim, lists[STATEFUL_SETS])?.metadata.uid);
    const consumers = users.get(claim.metadata.name)?.map(({ card }) => card) ?? [statefulSet].filter(Boolean);
    return { claim, state: describe(CLAIMS, claim), consumers: [...new Set(consumers)] };
  });
  const groupKey = ({ claim, state, consumers }) => [...(consumers.length ? consumers.map(({ key }) => key) : [claim.metadata.uid]), "claims", state.state].join("/");
  return [...Map.groupBy(claims, groupKey)].map(([key, group]) => {
    const card = cardOf(CLAIMS, group.map(({ claim }) => claim), group[0].state, key);
    card.links = group[0].consumers.map(to => ({ to, uses: true }));
    return card;
  });
};

/** A Service links to the Pods in its EndpointSlices. Links to Pods that are not ready are `weak`. */
const serviceCards = (lists, describe, cards) => {
  const slices = Map.groupBy(lists[SLICES], ({ metadata }) => metadata.labels?.["kubernetes.io/service-name"]);
  return lists[SERVICES].map(service => {
    const serviceSlices = slices.get(service.metadata.name) ?? [];
    const card = cardOf(SERVICES, [service], describe(SERVICES, service));
    const ready = new Map();
    for (const { targetRef, conditions } of serviceSlices.flatMap(({ endpoints }) => endpoints ?? [])) {
      const pods = cards.get(targetRef?.uid);
      if (pods) {
        ready.set(pods, ready.get(pods) || conditions?.ready !== false);
      }
    }
    card.links = [...ready].map(([to, is]) => ({ to, weak: !is }));
    const [empty] = serviceSlices.some(({ endpoints }) => endpoints?.length) ? [] : serviceSlices.flatMap(slice => explain({ id: SLICES }, slice, []));
    return empty ? Object.assign(card, { state: empty.reason, severity: empty.severity, message: empty.text }) : card;
  });
};

const ingressBackends = ({ spec }) =>
  [spec.defaultBackend, ...(spec.rules ?? []).flatMap(({ http }) => (http?.paths ?? []).map(({ backend }) => backend))].map(backend => backend?.service?.name);

const routeBackends = ({ spec }) =>
  (spec?.rules ?? [])
    .flatMap(({ backendRefs }) => backendRefs ?? [])
    .filter(({ kind = "Service", namespace }) => kind === "Service" && !namespace)
    .map(({ name }) => name);

const routeCards = (id, backends, lists, describe, { servicesByName, servicesVisible }) =>
  lists[id].map(route => {
    const card = cardOf(id, [route], describe(id, route));
    const names = [...new Set(backends(route))].filter(Boolean);
    card.links = names.filter(name => servicesByName.has(name)).map(name => ({ to: servicesByName.get(name) }));
    const missing = servicesVisible && names.find(name => !servicesByName.has(name));
    return missing ? Object.assign(card, { state: "NoService", severity: "bad", message: t("The backend Service {0} does not exist.", missing) }) : card;
  });

/**
 * Builds the graph from full objects by kind; kinds that the user cannot list are absent. Returns the owner `trees`,
 * the `related` Services and PersistentVolumeClaims, and the `routes` to Services. A card represents one or more
 * objects in the same state, and has a `state`, a `severity`, a `message` and `links` to other cards.
 */
export const graphOf = (found, warnings) => {
  const lists = Object.fromEntries(GRAPH_KINDS.map(id => [id, found[id] ?? []]));
  const warningsByUid = Map.groupBy(warnings, ({ involvedObject }) => involvedObject?.uid);
  const describe = (id, object) => stateOf(id, object, warningsByUid.get(object.metadata.uid) ?? []);
  const { cards, trees } = buildOwnerTrees(lists, describe);
  const services = serviceCards(lists, describe, cards);
  const known = { servicesByName: new Map(services.map(card => [card.name, card])), servicesVisible: Boolean(found[SERVICES]) };
  return {
    trees,
    related: [...services, ...claimCards(lists, describe, cards)],
    routes: [...routeCards(INGRESSES, ingressBackends, lists, describe, known), ...routeCards(ROUTES, routeBackends, lists, describe, known)],
  };
};

const contains = (card, uid) => card.key === uid || card.objects.some(({ metadata }) => metadata.uid === uid) || card.children.some(child => contains(child, uid));

/** Returns the part of the graph that is upstream or downstream of an object. */
export const subgraphAround = ({ trees, related, routes }, uid) => {
  const start = [...trees, ...related, ...routes].filter(card => contains(card, uid));
  const downstream = new Set(start);
  for (const card of [...routes, ...related].filter(each => downstream.has(each))) {
    card.links.forEach(({ to }) => downstream.add(rootOf(to)));
  }
  const upstream = new Set(start);
  for (const card of [...related, ...routes]) {
    if (card.links.some(({ to }) => upstream.has(rootOf(to)))) {
      upstream.add(card);
    }
  }
  const isIncluded = card => downstream.has(card) || upstream.has(card);
  return { trees: trees.filter(isIncluded), related: related.filter(isIncluded), routes: routes.filter(isIncluded) };
};
