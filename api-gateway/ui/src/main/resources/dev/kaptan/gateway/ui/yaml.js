// Shows an object as YAML. An edit is dry-run on the server and shown as a diff before it is applied.
import { useEffect, useState } from "preact/hooks";

import { request, withQuery, yaml } from "./api.js";
import { changes } from "./diff.js";
import { html } from "./html.js";
import { t } from "./i18n.js";

const MAX_HIGHLIGHTED_LINES = 3000;

/** Like kubectl, hides managedFields. */
const withoutManagedFields = text => text.replace(/^ {2}managedFields:\n(?: {2}(?:-| ).*\n)*/m, "");

const Highlighted = ({ text }) => {
  const all = text.split("\n");
  if (all.length > MAX_HIGHLIGHTED_LINES) {
    return text;
  }
  return all.map(line => {
    const [, indent, key, rest] = /^(\s*(?:- )*)([\w./-]+:)(?=\s|$)(.*)$/.exec(line) ?? [];
    return key ? html`${indent}<b>${key}</b>${rest}${"\n"}` : `${line}\n`;
  });
};

const Changes = ({ lines }) => html`<pre class="code diff">${lines.map(
  line => (line ? html`<span class=${{ "+": "added", "-": "removed" }[line.sign] ?? ""}>${line.sign} ${line.text}${"\n"}</span>` : html`<span class="muted">⋯${"\n"}</span>`),
)}</pre>`;

/** Reloads the object when `version` changes, but never replaces a draft. */
export const Yaml = ({ path, version, canEdit }) => {
  const [text, setText] = useState("");
  const [draft, setDraft] = useState(null);
  const [diff, setDiff] = useState(null);
  const [error, setError] = useState(null);
  useEffect(() => {
    const abort = new AbortController();
    yaml(path, { signal: abort.signal }).then(
      read => setText(withoutManagedFields(read)),
      caught => abort.signal.aborted || setError(caught.message),
    );
    return () => abort.abort();
  }, [path, version]);

  const put = (query, send) => send(withQuery(path, { fieldValidation: "Strict", ...query }), { method: "PUT", body: draft, type: "application/yaml" });
  const attempt = async step => {
    setError(null);
    try {
      await step();
    } catch (caught) {
      setError(caught.message);
    }
  };
  const preview = () =>
    attempt(async () => setDiff(changes(text, withoutManagedFields(await put({ dryRun: "All" }, yaml)))));
  const apply = () =>
    attempt(async () => {
      await put({}, request);
      setDraft(null);
      setDiff(null);
    });
  const cancel = () => {
    setDraft(null);
    setDiff(null);
    setError(null);
  };

  const buttons = () => {
    if (draft === null) {
      return canEdit && html`<button onClick=${() => setDraft(text)}>${t("Edit")}</button>`;
    }
    return html`${diff
        ? html`<button class="main" disabled=${!diff.length} onClick=${apply}>${t("Apply")}</button>
            <button onClick=${() => setDiff(null)}>${t("Continue editing")}</button>`
        : html`<button class="main" onClick=${preview}>${t("Show changes")}</button>`}
      <button onClick=${cancel}>${t("Cancel")}</button>`;
  };
  const body = () => {
    if (draft === null) {
      return html`<pre class="code"><${Highlighted} text=${text} /></pre>`;
    }
    if (!diff) {
      return html`<textarea class="code" spellcheck="false" aria-label="YAML" value=${draft} onInput=${event => setDraft(event.target.value)}></textarea>`;
    }
    return diff.length ? html`<${Changes} lines=${diff} />` : html`<p class="muted">${t("No changes.")}</p>`;
  };
  return html`<div class="yaml">
    <div class="bar">${buttons()}</div>
    ${error && html`<p class="notice bad" role="alert">${error}</p>`} ${body()}
  </div>`;
};
