// One object: what is wrong with it, its conditions, its events, what it owns, and more by tabs.
import { Actions } from "./actions.js";
import { exactly } from "./api.js";
import { columnsOf, toneOf } from "./columns.js";
import { MAPPED } from "./graph.js";
import { Grid } from "./grid.js";
import { eventsOf, isCustom, kindNamed, kinds, listHref, objectHref, pathOf } from "./kinds.js";
import { titleOf } from "./list.js";
import { useLive, WHOLE } from "./live.js";
import { PodLog, WorkloadLog } from "./logs.js";
import { MapAround } from "./map.js";
import { html } from "./markup.js";
import { useMetrics } from "./metrics.js";
import { Ports, portsOf } from "./ports.js";
import { useRights } from "./rights.js";
import { Shell } from "./shell.js";
import { age, useClock } from "./time.js";
import { conditionsOf, explain, timeOf } from "./trouble.js";
import { t } from "./words.js";
import { Yaml } from "./yaml.js";


/** Where to look for what an object owns. */
const OWNED = {
  "apps/deployments": ["apps/replicasets"],
  "batch/cronjobs": ["batch/jobs"],
};
const OWNED_BY_OTHERS = ["apps/deployments", "apps/statefulsets", "apps/daemonsets", "batch/jobs", "batch/cronjobs", "core/pods", "core/services", "core/configmaps", "core/secrets", "core/persistentvolumeclaims"];

const OPERATORS = {
  In: ({ key, values }) => `${key} in (${values.join(",")})`,
  NotIn: ({ key, values }) => `${key} notin (${values.join(",")})`,
  Exists: ({ key }) => key,
  DoesNotExist: ({ key }) => `!${key}`,
};

const equals = labels => Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`);

/** The query for the Pods of a workload, Service or node; undefined where there is none. */
const podsOf = (kind, { metadata, spec }) => {
  if (kind.id === "core/nodes") {
    return { fieldSelector: `spec.nodeName=${metadata.name}` };
  }
  const selector = spec?.selector;
  if (kind.id === "core/pods" || typeof selector !== "object" || selector === null) {
    return undefined;
  }
  const { matchLabels, matchExpressions } = selector;
  // Custom resources may select by other means.
  if (matchExpressions && !(Array.isArray(matchExpressions) && matchExpressions.every(each => OPERATORS[each?.operator]))) {
    return undefined;
  }
  const labels = matchLabels || matchExpressions ? [...equals(matchLabels), ...(matchExpressions ?? []).map(each => OPERATORS[each.operator](each))] : equals(selector);
  const known = ["apps", "batch", ""].includes(kind.group) || matchLabels;
  return known && labels.length ? { labelSelector: labels.join(",") } : undefined;
};

const Section = ({ title, children }) => html`<section><h2>${title}</h2>${children}</section>`;

const Objects = ({ title, kind, namespace, query, keep }) => {
  const live = useLive(kind && pathOf(kind, namespace), query);
  const usage = useMetrics(kind?.id === "core/pods" ? "pods" : undefined, namespace);
  const entries = keep ? live.entries.filter(keep) : live.entries;
  if (!entries.length) {
    return null;
  }
  const columns = columnsOf(live.columns, { namespaces: !namespace, usage });
  return html`<${Section} title=${title ?? titleOf(kind)}>
    <${Grid} columns=${columns} entries=${entries} hrefOf=${({ object: { metadata } }) => objectHref(kind, metadata.namespace, metadata.name)} />
  <//>`;
};

const Owned = ({ kind, object }) => {
  const served = kinds.use();
  const { uid, namespace } = object.metadata;
  const own = ({ object: { metadata } }) => metadata.ownerReferences?.some(owner => owner.uid === uid);
  const ids = OWNED[kind.id] ?? (isCustom(kind) ? OWNED_BY_OTHERS : []);
  const pods = podsOf(kind, object);
  return html`${pods && html`<${Objects} kind=${served.get("core/pods")} namespace=${namespace} query=${pods} />`}
  ${ids.map(id => html`<${Objects} key=${id} kind=${served.get(id)} namespace=${namespace} keep=${own} />`)}`;
};

const Conditions = ({ conditions }) => html`<${Section} title=${t("Conditions")}>
  <table class="plain">
    <tbody>
      ${conditions.map(
        ({ type, status, reason, message, lastTransitionTime }) => html`<tr key=${type}>
          <th scope="row">${type}</th>
          <td>${status}</td>
          <td class="quiet">${age(lastTransitionTime)}</td>
          <td>${[reason, message].filter(Boolean).join(": ")}</td>
        </tr>`,
      )}
    </tbody>
  </table>
<//>`;

const Events = ({ events }) => html`<${Section} title=${t("Events")}>
  <table class="plain">
    <tbody>
      ${events.map(
        event => html`<tr key=${event.metadata.uid}>
          <td class="quiet"><time datetime=${timeOf(event)}>${age(timeOf(event))}</time></td>
          <th scope="row"><span class=${event.type === "Warning" ? "state wait" : ""}>${event.reason}</span></th>
          <td>${event.message}${(event.series?.count ?? event.count) > 1 && html` <span class="quiet">×${event.series?.count ?? event.count}</span>`}</td>
        </tr>`,
      )}
    </tbody>
  </table>
<//>`;

const stateOf = ({ state = {} }) => state.waiting?.reason ?? state.terminated?.reason ?? (state.running ? "Running" : "");

const Containers = ({ kind, pod }) => {
  const { namespace, name } = pod.metadata;
  const statuses = [...(pod.status.initContainerStatuses ?? []), ...(pod.status.containerStatuses ?? []), ...(pod.status.ephemeralContainerStatuses ?? [])];
  return html`<${Section} title=${t("Containers")}>
    <table class="plain">
      <tbody>
        ${statuses.map(
          status => html`<tr key=${status.name}>
            <th scope="row">${status.name}</th>
            <td><span class=${`state ${toneOf(stateOf(status))}`}>${stateOf(status)}</span></td>
            <td class="quiet">${status.restartCount > 0 && t("restarted {0} times", status.restartCount)}</td>
            <td><a href=${objectHref(kind, namespace, name, "logs", status.name)}>${t("Log")}</a></td>
            <td>${status.image}</td>
          </tr>`,
        )}
      </tbody>
    </table>
  <//>`;
};

const Reference = ({ apiVersion, kind, name, namespace }) => {
  const target = kindNamed(apiVersion, kind);
  return target ? html`<a href=${objectHref(target, target.namespaced ? namespace : "", name)}>${kind} ${name}</a>` : `${kind} ${name}`;
};

const Facts = ({ object }) => {
  const { metadata, spec, status } = object;
  const fact = (title, value) => value && html`<div><dt>${title}</dt><dd>${value}</dd></div>`;
  const owners = metadata.ownerReferences?.map(owner => html`<${Reference} ...${owner} namespace=${metadata.namespace} /> `);
  return html`<dl class="facts">
    ${fact(t("Age"), age(metadata.creationTimestamp))} ${fact(t("Owner"), owners)}
    ${fact(t("Node"), typeof spec?.nodeName === "string" && html`<${Reference} apiVersion="v1" kind="Node" name=${spec.nodeName} />`)}
    ${fact(t("Address"), typeof status?.podIP === "string" ? status.podIP : typeof spec?.clusterIP === "string" && spec.clusterIP)}
    ${fact(t("Labels"), metadata.labels && equals(metadata.labels).map(label => html`<code>${label}</code> `))}
  </dl>`;
};

const Summary = ({ kind, object, events }) => {
  const troubles = explain(kind, object, events);
  const conditions = conditionsOf(object);
  const { namespace, name } = object.metadata;
  return html`${troubles.map(
      trouble => html`<p key=${trouble.reason} class=${`notice ${trouble.tone}`}>
        <b>${trouble.reason}</b> ${trouble.text}${" "}
        ${trouble.more && html`<a href=${objectHref(kind, namespace, name, ...trouble.more)}>${t("Log")}</a>`}
      </p>`,
    )}
    <${Facts} object=${object} />
    ${kind.id === "core/pods" && html`<${Containers} kind=${kind} pod=${object} />`}
    ${portsOf(kind, object).length > 0 && html`<${Section} title=${t("Ports")}><${Ports} kind=${kind} object=${object} /><//>`}
    <${Owned} kind=${kind} object=${object} />
    ${conditions.length > 0 && html`<${Conditions} conditions=${conditions} />`}
    ${events.length > 0 && html`<${Events} events=${events} />`}`;
};

const useEvents = (kind, namespace, name) => {
  const live = useLive(...eventsOf(kind, namespace, name), WHOLE);
  return live.entries.map(({ object }) => object).sort((a, b) => timeOf(a).localeCompare(timeOf(b)));
};

const Whole = ({ kind, object, events, tab, more }) => {
  const { namespace, name, resourceVersion } = object.metadata;
  const path = pathOf(kind, namespace, name);
  const [mayEdit, mayRun] = useRights(kind, object.metadata, [{ verb: "update" }, { verb: "create", subresource: "exec" }]);
  const isPod = kind.id === "core/pods";
  const pods = kind.id === "core/nodes" ? undefined : podsOf(kind, object);
  const isMapped = kind.namespaced && (MAPPED.includes(kind.id) || isCustom(kind));
  const tabs = { "": t("Summary"), ...(isMapped && { map: t("Map") }), yaml: "YAML", ...((isPod || pods) && { logs: t("Log") }), ...(isPod && mayRun && { shell: t("Shell") }) };
  const body = {
    "": () => html`<${Summary} kind=${kind} object=${object} events=${events} />`,
    map: () => html`<${MapAround} namespace=${namespace} uid=${object.metadata.uid} />`,
    yaml: () => html`<${Yaml} path=${path} version=${resourceVersion} mayEdit=${mayEdit} />`,
    logs: () =>
      isPod
        ? html`<${PodLog} key=${more.join()} pod=${object} path=${path} container=${more[0]} previous=${more[1] === "previous"} />`
        : html`<${WorkloadLog} namespace=${namespace} query=${pods} />`,
    shell: () => html`<${Shell} pod=${object} path=${path} />`,
  };
  const links = Object.entries(tabs).map(
    ([id, title]) => html`<a href=${objectHref(kind, namespace, name, ...(id ? [id] : []))} aria-current=${id === tab ? "page" : undefined}>${title}</a>`,
  );
  return html`<header class="bar"><nav class="tabs">${links}</nav><${Actions} kind=${kind} object=${object} /></header>${(body[tab] ?? body[""])()}`;
};

export const ObjectPage = ({ kind, namespace, name, tab = "", more }) => {
  useClock();
  const live = useLive(pathOf(kind, namespace), { fieldSelector: `metadata.name=${exactly(name)}` }, WHOLE);
  const events = useEvents(kind, namespace, name);
  const object = live.entries[0]?.object;
  const missing = {
    loading: () => html`<p class="quiet" aria-busy="true">${t("Loading…")}</p>`,
    refused: () => html`<p class="notice bad" role="alert">${live.failure.message}</p>`,
    ready: () => html`<p class="notice">${t("{0} {1} is not there, or no longer.", kind.name, name)}</p>`,
  };
  return html`<div class="page object">
    <p class="quiet"><a href=${listHref(kind)}>${titleOf(kind)}</a>${namespace && ` · ${namespace}`}</p>
    <h1>${name}</h1>
    ${object
      ? html`<${Whole} kind=${kind} object=${object} events=${events} tab=${tab} more=${more} />`
      : (missing[live.state] ?? missing.loading)()}
  </div>`;
};
