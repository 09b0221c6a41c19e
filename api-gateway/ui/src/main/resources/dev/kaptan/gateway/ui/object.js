// The page of one object: its problems, conditions, Events and owned objects, and further tabs.
import { Actions } from "./actions.js";
import { escapeFieldValue } from "./api.js";
import { columnsOf, severityOf } from "./columns.js";
import { conditionsOf, explain, timeOf } from "./diagnosis.js";
import { drafts } from "./drafts.js";
import { GRAPH_KINDS } from "./graph.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { FULL_OBJECTS, useList } from "./informer.js";
import { eventsOf, findKind, isCustom, isEvent, kinds, listHref, objectHref, pathOf } from "./kinds.js";
import { titleOf } from "./list.js";
import { PodLog, WorkloadLog } from "./logs.js";
import { ObjectMap } from "./map.js";
import { useMetrics } from "./metrics.js";
import { usePermissions } from "./permissions.js";
import { Ports, portsOf } from "./ports.js";
import { Shell } from "./shell.js";
import { Table } from "./table.js";
import { age, useRefresh } from "./time.js";
import { Editor, Yaml } from "./yaml.js";

/** The kinds to search for an object's dependents. */
const OWNED = {
  "apps/deployments": ["apps/replicasets"],
  "batch/cronjobs": ["batch/jobs"],
};
const OWNED_BY_CUSTOM_RESOURCES = ["apps/deployments", "apps/statefulsets", "apps/daemonsets", "batch/jobs", "batch/cronjobs", "core/pods", "core/services", "core/configmaps", "core/secrets", "core/persistentvolumeclaims"];

const OPERATORS = {
  In: ({ key, values }) => `${key} in (${values.join(",")})`,
  NotIn: ({ key, values }) => `${key} notin (${values.join(",")})`,
  Exists: ({ key }) => key,
  DoesNotExist: ({ key }) => `!${key}`,
};

const equals = labels => Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`);

/** Returns the query for the Pods of a workload, Service or node, or undefined if it has none. */
const podsOf = (kind, { metadata, spec }) => {
  if (kind.id === "core/nodes") {
    return { fieldSelector: `spec.nodeName=${metadata.name}` };
  }
  const selector = spec?.selector;
  if (kind.id === "core/pods" || typeof selector !== "object" || selector === null) {
    return undefined;
  }
  const { matchLabels, matchExpressions } = selector;
  // Custom resources may have other kinds of selectors.
  if (matchExpressions && !(Array.isArray(matchExpressions) && matchExpressions.every(each => OPERATORS[each?.operator]))) {
    return undefined;
  }
  const labels = matchLabels || matchExpressions ? [...equals(matchLabels), ...(matchExpressions ?? []).map(each => OPERATORS[each.operator](each))] : equals(selector);
  const known = ["apps", "batch", ""].includes(kind.group) || matchLabels;
  return known && labels.length ? { labelSelector: labels.join(",") } : undefined;
};

const Section = ({ title, children }) => html`<section><h2>${title}</h2>${children}</section>`;

const Objects = ({ title, kind, namespace, query, predicate }) => {
  const list = useList(kind && pathOf(kind, namespace), query);
  const usage = useMetrics(kind?.id === "core/pods" ? "pods" : undefined, namespace);
  const entries = predicate ? list.entries.filter(predicate) : list.entries;
  if (!entries.length) {
    return null;
  }
  const columns = columnsOf(kind, list.columns, { namespaces: !namespace, usage });
  return html`<${Section} title=${title ?? titleOf(kind)}>
    <${Table} columns=${columns} entries=${entries} hrefOf=${({ object: { metadata } }) => objectHref(kind, metadata.namespace, metadata.name)} />
  <//>`;
};

const Owned = ({ kind, object }) => {
  const served = kinds.use();
  const { uid, namespace } = object.metadata;
  const isOwned = ({ object: { metadata } }) => metadata.ownerReferences?.some(owner => owner.uid === uid);
  const ids = OWNED[kind.id] ?? (isCustom(kind) ? OWNED_BY_CUSTOM_RESOURCES : []);
  const pods = podsOf(kind, object);
  return html`${pods && html`<${Objects} kind=${served.get("core/pods")} namespace=${namespace} query=${pods} />`}
  ${ids.map(id => html`<${Objects} key=${id} kind=${served.get(id)} namespace=${namespace} predicate=${isOwned} />`)}`;
};

const Conditions = ({ conditions }) => html`<${Section} title=${t("Conditions")}>
  <table class="plain">
    <tbody>
      ${conditions.map(
        ({ type, status, reason, message, lastTransitionTime }) => html`<tr key=${type}>
          <th scope="row">${type}</th>
          <td>${status}</td>
          <td class="muted">${age(lastTransitionTime)}</td>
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
          <td class="muted"><time datetime=${timeOf(event)}>${age(timeOf(event))}</time></td>
          <th scope="row"><span class=${event.type === "Warning" ? "state wait" : ""}>${event.reason}</span></th>
          <td>${event.message}${(event.series?.count ?? event.count) > 1 && html` <span class="muted">×${event.series?.count ?? event.count}</span>`}</td>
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
            <td><span class=${`state ${severityOf(stateOf(status))}`}>${stateOf(status)}</span></td>
            <td class="muted">${status.restartCount > 0 && t("restarted {0} times", status.restartCount)}</td>
            <td><a href=${objectHref(kind, namespace, name, "logs", status.name)}>${t("Logs")}</a></td>
            <td>${status.image}</td>
          </tr>`,
        )}
      </tbody>
    </table>
  <//>`;
};

const Reference = ({ apiVersion, kind, name, namespace }) => {
  const target = findKind(apiVersion, kind);
  return target ? html`<a href=${objectHref(target, target.namespaced ? namespace : "", name)}>${kind} ${name}</a>` : `${kind} ${name}`;
};

const Properties = ({ object }) => {
  const { metadata, spec, status } = object;
  const property = (title, value) => value && html`<div><dt>${title}</dt><dd>${value}</dd></div>`;
  const owners = metadata.ownerReferences?.map(owner => html`<${Reference} ...${owner} namespace=${metadata.namespace} /> `);
  return html`<dl class="properties">
    ${property(t("Age"), age(metadata.creationTimestamp))} ${property(t("Owner"), owners)}
    ${property(t("Node"), typeof spec?.nodeName === "string" && html`<${Reference} apiVersion="v1" kind="Node" name=${spec.nodeName} />`)}
    ${property(t("Address"), typeof status?.podIP === "string" ? status.podIP : typeof spec?.clusterIP === "string" && spec.clusterIP)}
    ${property(t("Labels"), metadata.labels && equals(metadata.labels).map(label => html`<code>${label}</code> `))}
  </dl>`;
};

/** The two APIs of Events have different names for the same fields. */
const EventDetails = ({ event }) => {
  const subject = event.involvedObject ?? event.regarding;
  const count = event.series?.count ?? event.count ?? event.deprecatedCount;
  return html`<p class=${`notice ${event.type === "Warning" ? "wait" : ""}`}>
    <b>${event.reason}</b> ${event.message ?? event.note}${count > 1 && html` <span class="muted">×${count}</span>`}${" "}
    ${subject?.name && html`<${Reference} ...${subject} />`}
  </p>`;
};

const Summary = ({ kind, object, events }) => {
  const problems = explain(kind, object, events);
  const conditions = conditionsOf(object);
  const { namespace, name } = object.metadata;
  return html`${problems.map(
      problem => html`<p key=${problem.reason} class=${`notice ${problem.severity}`}>
        <b>${problem.reason}</b> ${problem.text}${" "}
        ${problem.more && html`<a href=${objectHref(kind, namespace, name, ...problem.more)}>${t("Logs")}</a>`}
      </p>`,
    )}
    ${isEvent(kind) && html`<${EventDetails} event=${object} />`}
    <${Properties} object=${object} />
    ${kind.id === "core/pods" && html`<${Containers} kind=${kind} pod=${object} />`}
    ${portsOf(kind, object).length > 0 && html`<${Section} title=${t("Ports")}><${Ports} kind=${kind} object=${object} /><//>`}
    <${Owned} kind=${kind} object=${object} />
    ${conditions.length > 0 && html`<${Conditions} conditions=${conditions} />`}
    ${events.length > 0 && html`<${Events} events=${events} />`}`;
};

const useEvents = (kind, namespace, name) => {
  const list = useList(...eventsOf(kind, namespace, name), FULL_OBJECTS);
  return list.entries.map(({ object }) => object).sort((a, b) => timeOf(a).localeCompare(timeOf(b)));
};

const ObjectTabs = ({ kind, object, events, tab, more }) => {
  const { namespace, name, resourceVersion } = object.metadata;
  const path = pathOf(kind, namespace, name);
  const [canEdit, canExec] = usePermissions(kind, object.metadata, [{ verb: "update" }, { verb: "create", subresource: "exec" }]);
  const isPod = kind.id === "core/pods";
  const hasDraft = path in drafts.use();
  const pods = kind.id === "core/nodes" ? undefined : podsOf(kind, object);
  const isMapped = kind.namespaced && (GRAPH_KINDS.includes(kind.id) || isCustom(kind));
  const tabs = { "": t("Summary"), ...(isMapped && { map: t("Map") }), yaml: hasDraft ? t("YAML (draft)") : "YAML", ...((isPod || pods) && { logs: t("Logs") }), ...(isPod && canExec && { shell: t("Shell") }) };
  const body = {
    "": () => html`<${Summary} kind=${kind} object=${object} events=${events} />`,
    map: () => html`<${ObjectMap} namespace=${namespace} uid=${object.metadata.uid} />`,
    yaml: () => html`<${Yaml} path=${path} version=${resourceVersion} canEdit=${canEdit} />`,
    logs: () =>
      isPod
        ? html`<${PodLog} key=${more.join()} pod=${object} path=${path} container=${more[0]} previous=${more[1] === "previous"} />`
        : html`<${WorkloadLog} namespace=${namespace} query=${pods} />`,
    shell: () =>
      canExec === false
        ? html`<p class="notice wait" role="alert">${t("You do not have permission to open a shell in this Pod.")}</p>`
        : html`<${Shell} pod=${object} path=${path} />`,
  };
  const links = Object.entries(tabs).map(
    ([id, title]) => html`<a href=${objectHref(kind, namespace, name, ...(id ? [id] : []))} aria-current=${id === tab ? "page" : undefined}>${title}</a>`,
  );
  return html`<header class="bar"><nav class="tabs">${links}</nav><${Actions} kind=${kind} object=${object} /></header>${(body[tab] ?? body[""])()}`;
};

export const ObjectPage = ({ kind, namespace, name, tab = "", more }) => {
  useRefresh(5000);
  const list = useList(pathOf(kind, namespace), { fieldSelector: `metadata.name=${escapeFieldValue(name)}` }, FULL_OBJECTS);
  const events = useEvents(kind, namespace, name);
  const object = list.entries[0]?.object;
  const path = pathOf(kind, namespace, name);
  const draft = drafts.use()[path];
  const missing = {
    loading: () => html`<p class="muted" aria-busy="true">${t("Loading…")}</p>`,
    rejected: () => html`<p class="notice bad" role="alert">${list.error.message}</p>`,
    ready: () => html`<p class="notice">${t("{0} {1} was not found.", kind.name, name)}</p>`,
  };
  return html`<div class="page object">
    <p class="muted"><a href=${listHref(kind)}>${titleOf(kind)}</a>${namespace && ` · ${namespace}`}</p>
    <h1>${name}</h1>
    ${object
      ? html`<${ObjectTabs} kind=${kind} object=${object} events=${events} tab=${tab} more=${more} />`
      : (missing[list.state] ?? missing.loading)()}
    ${!object && draft && (list.state === "ready" || list.state === "rejected") && html`<${Editor} path=${path} draft=${draft} />`}
  </div>`;
};
