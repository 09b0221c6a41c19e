import { useState } from "preact/hooks";

import { messageOf } from "./api.js";
import { Dialog } from "./dialog.js";
import { html } from "./html.js";
import { t } from "./i18n.js";

/**
 * Confirms an action that has a `title`, a `text`, `danger` and `run`. `input` holds the attributes of an input field,
 * `choices` the options of a select, `option` the label of a checkbox, and `names` the objects to list. `run` receives the
 * input's value or the option's index, a progress callback, a signal that aborts on cancel, and whether the checkbox
 * is checked. Its errors are shown in the dialog.
 */
export const ConfirmDialog = ({ action, close }) => {
  const { title, text, danger, input, choices, option, names, run } = action;
  const [checked, setChecked] = useState(false);
  const [value, setValue] = useState(input?.value ?? 0);
  const [progress, setProgress] = useState("");
  const [error, setError] = useState(null);
  const [busy, setBusy] = useState(false);
  const [abort] = useState(() => new AbortController());
  const cancel = () => {
    abort.abort();
    close();
  };
  const submit = async event => {
    event.preventDefault();
    setBusy(true);
    setError(null);
    try {
      await run(value, setProgress, abort.signal, checked);
      if (!abort.signal.aborted) {
        close();
      }
    } catch (caught) {
      setError(messageOf(caught));
      setBusy(false);
    }
  };
  return html`<${Dialog} title=${title} close=${cancel}>
    <form onSubmit=${submit}>
      ${names && html`<p class="code lines names" tabindex="0">${names.join("\n")}</p>`}
      <p>${text}</p>
      ${input && html`<input required autofocus autocomplete="off" aria-label=${text} ...${input} value=${value} onInput=${event => setValue(event.target.value)} />`}
      ${choices &&
      html`<select autofocus aria-label=${text} value=${value} onChange=${event => setValue(event.target.value)}>
        ${choices.map((choice, index) => html`<option value=${index}>${choice}</option>`)}
      </select>`}
      ${option && html`<label><input type="checkbox" checked=${checked} onChange=${event => setChecked(event.target.checked)} /> ${option}</label>`}
      ${progress && html`<p class="muted" role="status">${progress}</p>`} ${error && html`<p class="notice bad lines" role="alert">${error}</p>`}
      <div class="bar">
        <button class=${danger ? "danger" : "main"} disabled=${busy}>${title}</button>
        <button type="button" autofocus=${danger} onClick=${cancel}>${t("Cancel")}</button>
      </div>
    </form>
  <//>`;
};
