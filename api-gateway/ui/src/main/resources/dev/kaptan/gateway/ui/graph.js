// What belongs to what in a namespace, and what reaches its Pods. Pure: it reads objects, never the API.
import { explain } from "./trouble.js";
import { t } from "./words.js";

const PODS = "core/pods";
const JOBS = "batch/jobs";
const CLAIMS = "core/persistentvolumeclaims";
const SERVICES = "core/services";
const SLICES = "discovery.k8s.io/endpointslices";
const INGRESSES = "networking.k8s.io/ingresses";
const ROUTES = "gateway.networking.k8s.io/httproutes";
const SETS = "apps/replicasets";
const STATEFUL = "apps/statefulsets";
const OWNERS = ["apps/deployments", STATEFUL, "apps/daemonsets", "batch/cronjobs", SETS, JOBS, "core/replicationcontrollers"];

/** The kinds that a map is made of. */
export const MAPPED = [...OWNERS, PODS, CLAIMS, SERVICES, SLICES, INGRESSES, ROUTES];

const fraction = (some, all) => `${some ?? 0}/${all ?? 0}`;
const ofReplicas = ({ spec, status }) => fraction(status?.readyReplicas, spec.replicas);

const phaseOf = ({ metadata, status }) => {
  if (metadata.deletionTimestamp) {
    return "Terminating";
  }
  const ready = status.conditions?.some(({ type, status: is }) => type === "Ready" && is === "True");
  return { Running: ready ? "Running" : "Starting", Succeeded: "Completed" }[status.phase] ?? status.phase;
};

/** What is worth a word where nothing is wrong. */
const NOTES = {
  "apps/deployments": ofReplicas,
  [STATEFUL]: ofReplicas,
  "apps/daemonsets": ({ status }) => fraction(status?.numberReady, status?.desiredNumberScheduled),
  "batch/cronjobs": ({ spec }) => spec.schedule,
  [SETS]: ofReplicas,
  [JOBS]: ({ spec, status }) => fraction(status?.succeeded, spec.completions ?? spec.parallelism),
  "core/replicationcontrollers": ofReplicas,
  [PODS]: phaseOf,
  [CLAIMS]: ({ status }) => status?.phase,
  [SERVICES]: ({ spec }) => spec.type,
  [INGRESSES]: ({ spec }) => spec.rules?.find(({ host }) => host)?.host,
  [ROUTES]: ({ spec }) => spec?.hostnames?.[0],
};
const PHASES = { Running: "good", Bound: "good", Completed: "plain" };

const stateOf = (id, object, events) => {
  const troubles = explain({ id }, object, events);
  const worst = troubles.find(({ tone }) => tone === "bad") ?? troubles[0];
  const note = NOTES[id](object) ?? "";
  const tone = id === PODS || id === CLAIMS ? (PHASES[note] ?? "wait") : "plain";
  return worst ? { state: worst.vague ? note : worst.reason, tone: worst.tone, why: worst.text } : { state: note, tone, why: "" };
};

const controllerOf = ({ metadata }) => metadata.ownerReferences?.find(({ controller }) => controller);

/** The card at the left end of the line of owners. */
export const rootOf = card => (card.parent ? rootOf(card.parent) : card);

const cardOf = (id, objects, state, key = objects[0].metadata.uid) => ({ key, id, objects, name: objects[0].metadata.name, ...state, children: [], links: [] });

/** An owner of a kind that the map does not list, as its reference tells of it. */
const strangerOf = owner => ({ key: owner.uid, owner, objects: [], name: owner.name, state: "", tone: "plain", why: "", children: [], links: [] });

const isComplete = ({ id, objects }) =>
  id === JOBS && objects[0].status?.conditions?.some(({ type, status }) => type === "Complete" && status === "True");

const isIdle = ({ id, objects, children }) => id === SETS && objects[0].spec.replicas === 0 && !children.length;

/** The trees of owners, with Pods of one owner in the same state on one card; and all cards by uid. */
const grow = (lists, describe) => {
  const cards = new Map();
  const keep = card => {
    card.objects.forEach(({ metadata }) => cards.set(metadata.uid, card));
    return card;
  };
  const owned = OWNERS.flatMap(id => lists[id].map(object => keep(cardOf(id, [object], describe(id, object)))));
  const pods = lists[PODS].map(pod => ({ pod, state: describe(PODS, pod) }));
  const alike = ({ pod, state }) => `${controllerOf(pod)?.uid ?? pod.metadata.uid}/${state.state}`;
  for (const [key, group] of Map.groupBy(pods, alike)) {
    owned.push(keep(cardOf(PODS, group.map(({ pod }) => pod), group[0].state, key)));
  }
  const strangers = new Map();
  for (const card of owned) {
    const owner = controllerOf(card.objects[0]);
    if (owner && !cards.has(owner.uid)) {
      strangers.set(owner.uid, strangerOf(owner));
      cards.set(owner.uid, strangers.get(owner.uid));
    }
    const parent = cards.get(owner?.uid);
    // Nothing keeps objects from owning each other in a circle.
    if (parent && rootOf(parent) !== card) {
      card.parent = parent;
      parent.children.push(card);
      if (isComplete(parent)) {
        Object.assign(card, { tone: "plain", why: "" });
      }
    }
  }
  const all = [...owned, ...strangers.values()];
  all.forEach(card => {
    card.children = card.children.filter(child => !isIdle(child));
  });
  return { cards, trees: all.filter(card => !card.parent) };
};

const claimsOf = ({ metadata, spec }) =>
  (spec.volumes ?? []).map(({ name, persistentVolumeClaim, ephemeral }) => persistentVolumeClaim?.claimName ?? (ephemeral && `${metadata.name}-${name}`));

/** The StatefulSet that made a claim, which outlives the Pods of the set. */
const makerOf = (claim, sets) =>
  sets.find(({ metadata, spec }) =>
    spec.volumeClaimTemplates?.some(template => {
      const start = `${template.metadata?.name}-${metadata.name}-`;
      return claim.metadata.name.startsWith(start) && /^\d+$/.test(claim.metadata.name.slice(start.length));
    }),
  );

/** Claims of the same Pods in the same state share a card, too. */
const claimCards = (lists, describe, cards) => {
  const used = lists[PODS].flatMap(pod => claimsOf(pod).map(name => ({ name, card: cards.get(pod.metadata.uid) })));
  const users = Map.groupBy(used, ({ name }) => name);
  const claims = lists[CLAIMS].map(claim => {
    const maker = cards.get(makerOf(claim, lists[STATEFUL])?.metadata.uid);
    const own = users.get(claim.metadata.name)?.map(({ card }) => card) ?? [maker].filter(Boolean);
    return { claim, state: describe(CLAIMS, claim), own: [...new Set(own)] };
  });
  const alike = ({ claim, state, own }) => [...(own.length ? own.map(({ key }) => key) : [claim.metadata.uid]), "claims", state.state].join("/");
  return [...Map.groupBy(claims, alike)].map(([key, group]) => {
    const card = cardOf(CLAIMS, group.map(({ claim }) => claim), group[0].state, key);
    card.links = group[0].own.map(to => ({ to, uses: true }));
    return card;
  });
};

/** A Service reaches the Pods that its EndpointSlices name; `weak` are links to Pods that are not ready. */
const serviceCards = (lists, describe, cards) => {
  const slices = Map.groupBy(lists[SLICES], ({ metadata }) => metadata.labels?.["kubernetes.io/service-name"]);
  return lists[SERVICES].map(service => {
    const own = slices.get(service.metadata.name) ?? [];
    const card = cardOf(SERVICES, [service], describe(SERVICES, service));
    const ready = new Map();
    for (const { targetRef, conditions } of own.flatMap(({ endpoints }) => endpoints ?? [])) {
      const pods = cards.get(targetRef?.uid);
      if (pods) {
        ready.set(pods, ready.get(pods) || conditions?.ready !== false);
      }
    }
    card.links = [...ready].map(([to, is]) => ({ to, weak: !is }));
    const [empty] = own.some(({ endpoints }) => endpoints?.length) ? [] : own.flatMap(slice => explain({ id: SLICES }, slice, []));
    return empty ? Object.assign(card, { state: empty.reason, tone: empty.tone, why: empty.text }) : card;
  });
};

const ofIngress = ({ spec }) =>
  [spec.defaultBackend, ...(spec.rules ?? []).flatMap(({ http }) => (http?.paths ?? []).map(({ backend }) => backend))].map(backend => backend?.service?.name);

const ofRoute = ({ spec }) =>
  (spec?.rules ?? [])
    .flatMap(({ backendRefs }) => backendRefs ?? [])
    .filter(({ kind = "Service", namespace }) => kind === "Service" && !namespace)
    .map(({ name }) => name);

const routeCards = (id, backends, lists, describe, { named, seen }) =>
  lists[id].map(route => {
    const card = cardOf(id, [route], describe(id, route));
    const names = [...new Set(backends(route))].filter(Boolean);
    card.links = names.filter(name => named.has(name)).map(name => ({ to: named.get(name) }));
    const missing = seen && names.find(name => !named.has(name));
    return missing ? Object.assign(card, { state: "NoService", tone: "bad", why: t("It leads to the Service {0}, which is not there.", missing) }) : card;
  });

/**
 * The map of whole objects by kind, of which those that the user may not see are left out: `trees` of owners, `beside` them Services and claims, and `routes`
 * that lead to Services. A card stands for one object or several in the same state; it has a `state`,
 * its `tone`, the reason `why`, and `links` to other cards.
 */
export const graphOf = (found, warnings) => {
  const lists = Object.fromEntries(MAPPED.map(id => [id, found[id] ?? []]));
  const told = Map.groupBy(warnings, ({ involvedObject }) => involvedObject?.uid);
  const describe = (id, object) => stateOf(id, object, told.get(object.metadata.uid) ?? []);
  const { cards, trees } = grow(lists, describe);
  const services = serviceCards(lists, describe, cards);
  const known = { named: new Map(services.map(card => [card.name, card])), seen: Boolean(found[SERVICES]) };
  return {
    trees,
    beside: [...services, ...claimCards(lists, describe, cards)],
    routes: [...routeCards(INGRESSES, ofIngress, lists, describe, known), ...routeCards(ROUTES, ofRoute, lists, describe, known)],
  };
};

const holds = (card, uid) => card.key === uid || card.objects.some(({ metadata }) => metadata.uid === uid) || card.children.some(child => holds(child, uid));

/** The part of a map that leads to an object, or that the object leads to. */
export const around = ({ trees, beside, routes }, uid) => {
  const start = [...trees, ...beside, ...routes].filter(card => holds(card, uid));
  const onward = new Set(start);
  for (const card of [...routes, ...beside].filter(each => onward.has(each))) {
    card.links.forEach(({ to }) => onward.add(rootOf(to)));
  }
  const near = new Set(start);
  for (const card of [...beside, ...routes]) {
    if (card.links.some(({ to }) => near.has(rootOf(to)))) {
      near.add(card);
    }
  }
  const kept = card => onward.has(card) || near.has(card);
  return { trees: trees.filter(kept), beside: beside.filter(kept), routes: routes.filter(kept) };
};
