// The ports of an object: how to reach them from one's own machine, and what they answer.
import { useState } from "preact/hooks";

import { send } from "./api.js";
import { pathOf } from "./kinds.js";
import { html } from "./markup.js";
import { useRights } from "./rights.js";
import { token } from "./session.js";
import { t } from "./words.js";

const MOST = 4000;
const PRIVILEGED = 1024;

/** The kinds that `kubectl port-forward` takes, with the way to their Pods' containers. */
const CONTAINERS = {
  "core/pods": ({ spec }) => spec.containers,
  "apps/deployments": ({ spec }) => spec.template.spec.containers,
  "apps/statefulsets": ({ spec }) => spec.template.spec.containers,
};

/** Ports over TCP: `kubectl port-forward` knows no others. */
export const portsOf = (kind, object) => {
  const ofContainers = () => (CONTAINERS[kind.id]?.(object) ?? []).flatMap(({ ports }) => ports ?? []).map(({ containerPort, ...port }) => ({ ...port, port: containerPort }));
  const all = kind.id === "core/services" && object.spec.type !== "ExternalName" ? (object.spec.ports ?? []) : ofContainers();
  return all.filter(({ protocol = "TCP" }) => protocol === "TCP");
};

const isSecure = ({ port, name, appProtocol }) => port === 443 || port === 8443 || /^https/.test(appProtocol ?? name ?? "");

/** A port of one's own machine, which only administrators may open below 1024. */
const localOf = ({ port }) => (port < PRIVILEGED ? port + 8000 : port);

const Line = ({ text }) => {
  const [copied, setCopied] = useState(false);
  const copy = async () => {
    await navigator.clipboard.writeText(text);
    setCopied(true);
  };
  return html`<p class="copied"><code>${text}</code> ${navigator.clipboard && html`<button onClick=${copy}>${copied ? t("Copied") : t("Copy")}</button>`}</p>`;
};

const beginningOf = async (answer, show) => {
  const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (let part = await reader.read(); !part.done && text.length < MOST; part = await reader.read()) {
    text += part.value;
    show(text.slice(0, MOST));
  }
  reader.cancel().catch(() => {});
};

/** What stands there is text for the user, never a page: it would share the address of this one, and act as its user. */
const Answer = ({ path }) => {
  const [answer, show] = useState(null);
  const ask = async () => {
    show(t("Loading…"));
    try {
      // A redirection could lead to anything that the user may read, and a 401 could make the browser ask for a password.
      const found = await send(path, { accept: "*/*", redirect: "manual", credentials: token.get() ? "omit" : undefined });
      const head = found.type === "opaqueredirect" ? t("It leads to another page.") : `${found.status} ${found.headers.get("Content-Type") ?? ""}`;
      show(head);
      if (found.body) {
        await beginningOf(found, text => show(`${head}\n\n${text}`));
      }
    } catch (failure) {
      show(failure.message);
    }
  };
  return html`<button onClick=${ask}>${t("Show its answer")}</button> ${answer !== null && html`<pre class="code answer">${answer}</pre>`}`;
};

export const Ports = ({ kind, object }) => {
  const { namespace, name } = object.metadata;
  const [mayAsk] = useRights(kind, object.metadata, [{ verb: "get", subresource: "proxy" }]);
  const proxied = (kind.id === "core/pods" || kind.id === "core/services") && mayAsk;
  const short = { "core/pods": "pod", "core/services": "service", "apps/deployments": "deployment", "apps/statefulsets": "statefulset" }[kind.id];
  return html`<dl class="ports">
    ${portsOf(kind, object).map(port => {
      const scheme = isSecure(port) ? "https" : "http";
      const target = pathOf(kind, namespace, `${scheme}:${name}:${port.port}`);
      return html`<div key=${port.port}>
        <dt>${port.port} <span class="quiet">${port.name}</span></dt>
        <dd>
          <${Line} text=${`kubectl port-forward -n ${namespace} ${short}/${name} ${localOf(port)}:${port.port}`} />
          <${Line} text=${`curl ${scheme === "https" ? "-k " : ""}${scheme}://127.0.0.1:${localOf(port)}/`} />
          ${proxied && html`<${Answer} path=${`${target}/proxy/`} />`}
        </dd>
      </div>`;
    })}
  </dl>`;
};
