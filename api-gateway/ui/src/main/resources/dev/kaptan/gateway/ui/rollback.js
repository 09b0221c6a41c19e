// Rolls a workload back to an earlier revision, like `kubectl rollout undo --to-revision`.
import { useEffect, useState } from "preact/hooks";

import { json, messageOf, withQuery } from "./api.js";
import { ConfirmDialog } from "./confirm-dialog.js";
import { Dialog } from "./dialog.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { readUnlessPaused } from "./operations.js";
import { age } from "./time.js";

const REVISION = "deployment.kubernetes.io/revision";
const CAUSE = "kubernetes.io/change-cause";

/** A Deployment keeps these annotations, and gets all others from the revision, such as its change cause. */
const OWN_ANNOTATIONS = new Set([
  REVISION,
  "deployment.kubernetes.io/revision-history",
  "deployment.kubernetes.io/desired-replicas",
  "deployment.kubernetes.io/max-replicas",
  "deprecated.deployment.rollback.to",
  "kubectl.kubernetes.io/last-applied-configuration",
]);

/** These kinds store revisions as ControllerRevisions. A Deployment uses its ReplicaSets. */
const CONTROLLER_REVISION_KINDS = new Set(["apps/statefulsets", "apps/daemonsets"]);

export const ROLLBACK_KINDS = new Set(["apps/deployments", ...CONTROLLER_REVISION_KINDS]);

export const revisionResource = kind => (CONTROLLER_REVISION_KINDS.has(kind.id) ? "controllerrevisions" : "replicasets");

const revisionNumber = ({ metadata, revision }) => revision ?? Number(metadata.annotations?.[REVISION] ?? 0);

const templateOf = stored => (stored.data ?? stored).spec.template;

/** Returns a workload's earlier revisions, newest first. */
const earlierRevisions = async (kind, path, { metadata, spec }) => {
  const labels = Object.entries(spec.selector.matchLabels ?? {}).map(pair => pair.join("="));
  const listPath = path.replace(/\/[^/]*\/[^/]*$/, `/${revisionResource(kind)}`);
  const { items } = await json(withQuery(listPath, { labelSelector: labels.join(",") }));
  const owned = items.filter(stored => stored.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid)).sort((a, b) => revisionNumber(b) - revisionNumber(a));
  return owned.slice(1);
};

const restoredAnnotations = (deployment, replicaSet) => {
  const select = ({ metadata }, isOwn) => Object.entries(metadata.annotations ?? {}).filter(([key]) => OWN_ANNOTATIONS.has(key) === isOwn);
  return Object.fromEntries([...select(deployment, true), ...select(replicaSet, false)]);
};

const restore = async (kind, path, uid, stored) => {
  const workload = await readUnlessPaused(path);
  const template = structuredClone(templateOf(stored));
  delete template.$patch;
  delete template.metadata?.labels?.["pod-template-hash"];
  const body = [
    { op: "test", path: "/metadata/uid", value: uid },
    { op: "replace", path: "/spec/template", value: template },
    ...(CONTROLLER_REVISION_KINDS.has(kind.id) ? [] : [{ op: "add", path: "/metadata/annotations", value: restoredAnnotations(workload, stored) }]),
  ];
  return json(path, { method: "PATCH", type: "application/json-patch+json", body });
};

const describe = stored => {
  const images = templateOf(stored).spec.containers.map(({ image }) => image);
  return [`${revisionNumber(stored)}: ${images.join(", ")}`, age(stored.metadata.creationTimestamp), stored.metadata.annotations?.[CAUSE]].filter(Boolean).join(" · ");
};

export const Rollback = ({ kind, object, path, close }) => {
  const { name, uid } = object.metadata;
  const [earlier, setEarlier] = useState(null);
  const [error, setError] = useState("");
  useEffect(() => {
    earlierRevisions(kind, path, object).then(setEarlier, caught => setError(messageOf(caught)));
  }, []);
  if (!earlier?.length) {
    return html`<${Dialog} title=${t("Roll back")} close=${close}>
      <p class=${error ? "notice bad" : ""}>${error || (earlier ? t("There is no earlier revision.") : t("Loading…"))}</p>
      <div class="bar"><button onClick=${close}>${t("Close")}</button></div>
    <//>`;
  }
  const action = {
    title: t("Roll back"),
    text: t("Roll {0} back to this revision:", name),
    choices: earlier.map(describe),
    run: index => restore(kind, path, uid, earlier[Number(index)]),
  };
  return html`<${ConfirmDialog} action=${action} close=${close} />`;
};
