// The Pods of a workload as they were at an earlier revision, as `kubectl rollout undo --to-revision` brings them back.
import { useEffect, useState } from "preact/hooks";

import { json, withQuery } from "./api.js";
import { Dialog } from "./dialog.js";
import { html } from "./markup.js";
import { Question } from "./question.js";
import { age } from "./time.js";
import { t } from "./words.js";

const REVISION = "deployment.kubernetes.io/revision";
const CAUSE = "kubernetes.io/change-cause";

/** Those that keep their revisions as ControllerRevisions; a Deployment has its ReplicaSets. */
const RECORDED = new Set(["apps/statefulsets", "apps/daemonsets"]);

export const ROLLED_BACK = new Set(["apps/deployments", ...RECORDED]);

const numberOf = ({ metadata, revision }) => revision ?? Number(metadata.annotations?.[REVISION] ?? 0);

const templateOf = kept => (kept.data ?? kept).spec.template;

/** Earlier revisions of a workload, the latest first. */
const earlierOf = async (kind, path, { metadata, spec }) => {
  const labels = Object.entries(spec.selector.matchLabels ?? {}).map(pair => pair.join("="));
  const place = path.replace(/\/[^/]*\/[^/]*$/, RECORDED.has(kind.id) ? "/controllerrevisions" : "/replicasets");
  const { items } = await json(withQuery(place, { labelSelector: labels.join(",") }));
  const own = items.filter(kept => kept.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid)).sort((a, b) => numberOf(b) - numberOf(a));
  return own.slice(1);
};

const restore = (kind, path, uid, kept) => {
  const template = structuredClone(templateOf(kept));
  delete template.$patch;
  delete template.metadata?.labels?.["pod-template-hash"];
  const body = [
    { op: "test", path: "/metadata/uid", value: uid },
    { op: "replace", path: "/spec/template", value: template },
  ];
  return json(path, { method: "PATCH", type: "application/json-patch+json", body });
};

const describe = kept => {
  const images = templateOf(kept).spec.containers.map(({ image }) => image);
  return [`${numberOf(kept)}: ${images.join(", ")}`, age(kept.metadata.creationTimestamp), kept.metadata.annotations?.[CAUSE]].filter(Boolean).join(" · ");
};

export const RollBack = ({ kind, object, path, close }) => {
  const { name, uid } = object.metadata;
  const [earlier, show] = useState(null);
  const [failure, fail] = useState("");
  useEffect(() => {
    earlierOf(kind, path, object).then(show, failed => fail(failed.message));
  }, []);
  if (!earlier?.length) {
    return html`<${Dialog} title=${t("Roll back")} close=${close}>
      <p class=${failure ? "notice bad" : ""}>${failure || (earlier ? t("There is no earlier revision.") : t("Loading…"))}</p>
      <div class="bar"><button onClick=${close}>${t("Close")}</button></div>
    <//>`;
  }
  const action = {
    title: t("Roll back"),
    text: t("{0} gets its Pods back as they were at this revision:", name),
    choices: earlier.map(describe),
    run: chosen => restore(kind, path, uid, earlier[Number(chosen)]),
  };
  return html`<${Question} action=${action} close=${close} />`;
};
