// Shows an object as YAML. An edit is dry-run on the server and shown as a diff before it is applied.
import { useEffect, useLayoutEffect, useState } from "preact/hooks";

import { messageOf, yaml } from "./api.js";
import { ConfirmDialog } from "./confirm-dialog.js";
import { drafts, setDraft } from "./drafts.js";
import { apply, editable, preview } from "./edit.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { codeEditor, loadCodeEditor } from "./lazy.js";
import { withMetadata } from "./merge.js";

const MAX_HIGHLIGHTED_LINES = 3000;

/** Like kubectl, hides managedFields. */
const withoutManagedFields = text => withMetadata(text, { managedFields: undefined }) ?? text;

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

const Conflicts = ({ conflicts, mine: withMine, theirs: withTheirs, choose }) => html`<p class="notice wait" role="alert">${t("Someone else has changed the same fields. Choose which values go into your draft.")}</p>
  <div class="bar">
    <button id="mine" onClick=${() => choose(withMine)}>${t("Keep my values")}</button>
    <button id="theirs" onClick=${() => choose(withTheirs)}>${t("Take the cluster's values")}</button>
  </div>
  ${conflicts.map(
    ({ path, mine, theirs }) => html`<section class="conflict">
      <h2>${path}</h2>
      <figure><figcaption>${t("Your draft")}</figcaption><pre class="code mine">${mine ?? t("(removed)")}</pre></figure>
      <figure><figcaption>${t("In the cluster")}</figcaption><pre class="code theirs">${theirs ?? t("(removed)")}</pre></figure>
    </section>`,
  )}`;

/** Edits a draft. `outcome` is the preview of its current text, or its conflicts. */
export const Editor = ({ path, draft }) => {
  const [result, setResult] = useState({});
  const [busy, setBusy] = useState(false);
  const [discarding, setDiscarding] = useState(false);
  const { CodeEditor } = codeEditor.use();
  useLayoutEffect(() => void loadCodeEditor().catch(caught => setResult({ draft, error: messageOf(caught) })), []);
  const { outcome, error, isNew } = result.draft === draft ? result : {};
  const attempt = async (of, step) => {
    setBusy(true);
    setResult({ draft: of, ...(await step().catch(caught => ({ error: messageOf(caught) }))) });
    setBusy(false);
  };
  const show = of => attempt(of, async () => ({ outcome: await preview(path, of) }));
  const choose = chosen => {
    setDraft(path, chosen);
    show(chosen);
  };
  const discard = () => setDraft(path, undefined);
  const submit = () =>
    attempt(draft, async () => {
      const next = await apply(path, draft, outcome);
      if (!next) {
        discard();
      }
      return { outcome: next, isNew: Boolean(next?.lines) };
    });
  const confirmation = { title: t("Discard"), text: t("Discards your changes. This cannot be undone."), danger: true, run: discard };
  // Apply never takes the place of the button that has led to it, so a double click applies nothing.
  return html`<div class="yaml">
    <div class="bar">
      <button id="preview" class=${outcome ? "" : "main"} disabled=${busy || Boolean(outcome)} onClick=${() => show(draft)}>${t("Show changes")}</button>
      ${outcome?.lines && html`<button id="apply" class="main" disabled=${busy || !outcome.lines.length} onClick=${submit}>${t("Apply")}</button>`}
      ${outcome && html`<button id="continue" disabled=${busy} onClick=${() => setResult({})}>${t("Continue editing")}</button>`}
      <button id="discard" class="last" disabled=${busy} onClick=${() => (draft.text === draft.base ? discard() : setDiscarding(true))}>${t("Discard")}</button>
    </div>
    ${error && html`<p class="notice bad" role="alert">${error}</p>`}
    ${isNew && html`<p class="notice wait" role="alert">${t("Nothing was applied, because the object has changed. Review the changes again.")}</p>`}
    ${outcome?.conflicts && html`<${Conflicts} ...${outcome} choose=${choose} />`}
    ${outcome?.lines && (outcome.lines.length ? html`<${Changes} lines=${outcome.lines} />` : html`<p class="muted">${t("No changes.")}</p>`)}
    ${CodeEditor && html`<${CodeEditor} key=${path} text=${draft.text} hidden=${Boolean(outcome)} onInput=${text => setDraft(path, { ...draft, text })} />`}
    ${discarding && html`<${ConfirmDialog} action=${confirmation} close=${() => setDiscarding(false)} />`}
  </div>`;
};

/** Reloads the object when `version` changes. */
const Viewer = ({ path, version, canEdit }) => {
  const [text, setText] = useState("");
  const [error, setError] = useState(null);
  useEffect(() => {
    const abort = new AbortController();
    yaml(path, { signal: abort.signal }).then(
      read => {
        setText(withoutManagedFields(read));
        setError(null);
      },
      caught => abort.signal.aborted || setError(messageOf(caught)),
    );
    return () => abort.abort();
  }, [path, version]);
  const edit = () => loadCodeEditor().then(() => setDraft(path, { base: editable(text), text: editable(text) }), caught => setError(messageOf(caught)));
  return html`<div class="yaml">
    <div class="bar">${canEdit && text && html`<button id="edit" onClick=${edit}>${t("Edit")}</button>`}</div>
    ${error && html`<p class="notice bad" role="alert">${error}</p>`}
    <pre class="code"><${Highlighted} text=${text} /></pre>
  </div>`;
};

export const Yaml = ({ path, version, canEdit }) => {
  const draft = drafts.use()[path];
  return draft ? html`<${Editor} path=${path} draft=${draft} />` : html`<${Viewer} path=${path} version=${version} canEdit=${canEdit} />`;
};
