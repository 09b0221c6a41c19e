// An object as YAML, and its change: edited, tried by the server, compared, then applied.
import { useEffect, useState } from "preact/hooks";

import { request, withQuery, yaml } from "./api.js";
import { changes } from "./diff.js";
import { html } from "./markup.js";
import { t } from "./words.js";

const MOST_COLOURED = 3000;

/** Records of who owns which field are for the server. */
const withoutManagedFields = text => text.replace(/^ {2}managedFields:\n(?: {2}(?:-| ).*\n)*/m, "");

const Coloured = ({ text }) => {
  const all = text.split("\n");
  if (all.length > MOST_COLOURED) {
    return text;
  }
  return all.map(line => {
    const [, indent, key, rest] = /^(\s*(?:- )*)([\w./-]+:)(?=\s|$)(.*)$/.exec(line) ?? [];
    return key ? html`${indent}<b>${key}</b>${rest}${"\n"}` : `${line}\n`;
  });
};

const Changes = ({ lines }) => html`<pre class="code diff">${lines.map(
  line => (line ? html`<span class=${{ "+": "added", "-": "removed" }[line.sign] ?? ""}>${line.sign} ${line.text}${"\n"}</span>` : html`<span class="quiet">⋯${"\n"}</span>`),
)}</pre>`;

/** `version` tells when to read the object again; nobody's text is taken away while it is edited. */
export const Yaml = ({ path, version, mayEdit }) => {
  const [text, setText] = useState("");
  const [draft, setDraft] = useState(null);
  const [compared, compare] = useState(null);
  const [failure, fail] = useState(null);
  useEffect(() => {
    const abort = new AbortController();
    yaml(path, { signal: abort.signal }).then(
      read => setText(withoutManagedFields(read)),
      failed => abort.signal.aborted || fail(failed.message),
    );
    return () => abort.abort();
  }, [path, version]);

  const put = (query, ask) => ask(withQuery(path, { fieldValidation: "Strict", ...query }), { method: "PUT", body: draft, type: "application/yaml" });
  const attempt = async step => {
    fail(null);
    try {
      await step();
    } catch (failed) {
      fail(failed.message);
    }
  };
  const preview = () =>
    attempt(async () => compare(changes(text, withoutManagedFields(await put({ dryRun: "All" }, yaml)))));
  const apply = () =>
    attempt(async () => {
      await put({}, request);
      setDraft(null);
      compare(null);
    });
  const leave = () => {
    setDraft(null);
    compare(null);
    fail(null);
  };

  const buttons = () => {
    if (draft === null) {
      return mayEdit && html`<button onClick=${() => setDraft(text)}>${t("Edit")}</button>`;
    }
    return html`${compared
        ? html`<button class="main" disabled=${!compared.length} onClick=${apply}>${t("Apply")}</button>
            <button onClick=${() => compare(null)}>${t("Go on editing")}</button>`
        : html`<button class="main" onClick=${preview}>${t("Show changes")}</button>`}
      <button onClick=${leave}>${t("Cancel")}</button>`;
  };
  const body = () => {
    if (draft === null) {
      return html`<pre class="code"><${Coloured} text=${text} /></pre>`;
    }
    if (!compared) {
      return html`<textarea class="code" spellcheck="false" aria-label="YAML" value=${draft} onInput=${event => setDraft(event.target.value)}></textarea>`;
    }
    return compared.length ? html`<${Changes} lines=${compared} />` : html`<p class="quiet">${t("The server would change nothing.")}</p>`;
  };
  return html`<div class="yaml">
    <div class="bar">${buttons()}</div>
    ${failure && html`<p class="notice bad" role="alert">${failure}</p>`} ${body()}
  </div>`;
};
