// An object's ports: how to reach them from the user's host, and their HTTP responses.
import { useState } from "preact/hooks";

import { messageOf, send } from "./api.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { pathOf } from "./kinds.js";
import { usePermissions } from "./permissions.js";
import { token } from "./token.js";

const MAX_RESPONSE_CHARS = 4000;
const FIRST_UNPRIVILEGED_PORT = 1024;

/** The kinds that `kubectl port-forward` accepts, each with an accessor for its containers. */
const CONTAINERS = {
  "core/pods": ({ spec }) => spec.containers,
  "apps/deployments": ({ spec }) => spec.template.spec.containers,
  "apps/statefulsets": ({ spec }) => spec.template.spec.containers,
};

/** Returns the TCP ports, because `kubectl port-forward` supports no others. */
export const portsOf = (kind, object) => {
  const ofContainers = () => (CONTAINERS[kind.id]?.(object) ?? []).flatMap(({ ports }) => ports ?? []).map(({ containerPort, ...port }) => ({ ...port, port: containerPort }));
  const all = kind.id === "core/services" && object.spec.type !== "ExternalName" ? (object.spec.ports ?? []) : ofContainers();
  return all.filter(({ protocol = "TCP" }) => protocol === "TCP");
};

const isSecure = ({ port, name, appProtocol }) => port === 443 || port === 8443 || /^https/.test(appProtocol ?? name ?? "");

/** Returns a local port that needs no privileges. */
const localPortOf = ({ port }) => (port < FIRST_UNPRIVILEGED_PORT ? port + 8000 : port);

const CopyableCommand = ({ text }) => {
  const [copied, setCopied] = useState(false);
  const copy = async () => {
    await navigator.clipboard.writeText(text);
    setCopied(true);
  };
  return html`<p class="copyable"><code>${text}</code> ${navigator.clipboard && html`<button onClick=${copy}>${copied ? t("Copied") : t("Copy")}</button>`}</p>`;
};

const readPrefix = async (response, show) => {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (let part = await reader.read(); !part.done && text.length < MAX_RESPONSE_CHARS; part = await reader.read()) {
    text += part.value;
    show(text.slice(0, MAX_RESPONSE_CHARS));
  }
  reader.cancel().catch(() => {});
};

/** Shows the response as text. As HTML it would share this origin and could act as the user. */
const ProxyResponse = ({ path }) => {
  const [response, show] = useState(null);
  const load = async () => {
    show(t("Loading…"));
    try {
      // A redirect could reach anything that the user can read, and a 401 could trigger a password prompt.
      const reply = await send(path, { accept: "*/*", redirect: "manual", credentials: token.get() ? "omit" : undefined });
      const head = reply.type === "opaqueredirect" ? t("The response is a redirect.") : `${reply.status} ${reply.headers.get("Content-Type") ?? ""}`;
      show(head);
      if (reply.body) {
        await readPrefix(reply, text => show(`${head}\n\n${text}`));
      }
    } catch (error) {
      show(messageOf(error));
    }
  };
  return html`<button onClick=${load}>${t("Show response")}</button> ${response !== null && html`<pre class="code response">${response}</pre>`}`;
};

export const Ports = ({ kind, object }) => {
  const { namespace, name } = object.metadata;
  const [canProxy] = usePermissions(kind, object.metadata, [{ verb: "get", subresource: "proxy" }]);
  const proxied = (kind.id === "core/pods" || kind.id === "core/services") && canProxy;
  const short = { "core/pods": "pod", "core/services": "service", "apps/deployments": "deployment", "apps/statefulsets": "statefulset" }[kind.id];
  return html`<dl class="ports">
    ${portsOf(kind, object).map(port => {
      const scheme = isSecure(port) ? "https" : "http";
      const target = pathOf(kind, namespace, `${scheme}:${name}:${port.port}`);
      return html`<div key=${port.port}>
        <dt>${port.port} <span class="muted">${port.name}</span></dt>
        <dd>
          <${CopyableCommand} text=${`kubectl port-forward -n ${namespace} ${short}/${name} ${localPortOf(port)}:${port.port}`} />
          <${CopyableCommand} text=${`curl ${scheme === "https" ? "-k " : ""}${scheme}://127.0.0.1:${localPortOf(port)}/`} />
          ${proxied && html`<${ProxyResponse} path=${`${target}/proxy/`} />`}
        </dd>
      </div>`;
    })}
  </dl>`;
};
