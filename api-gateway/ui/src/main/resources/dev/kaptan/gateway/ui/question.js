import { useState } from "preact/hooks";

import { Dialog } from "./dialog.js";
import { html } from "./markup.js";
import { t } from "./words.js";

/**
 * Asks before something is done: `title`, `text`, `danger`, and `run`. An `input` has the attributes of a
 * field whose value is handed to `run`, with a function that says how far it is and a signal that aborts when
 * the user leaves. `choices` are texts, of which `run` gets the place of the chosen one. What `run` throws is shown.
 */
export const Question = ({ action, close }) => {
  const { title, text, danger, input, choices, run } = action;
  const [value, setValue] = useState(input?.value ?? 0);
  const [said, say] = useState("");
  const [failure, fail] = useState(null);
  const [busy, setBusy] = useState(false);
  const [abort] = useState(() => new AbortController());
  const leave = () => {
    abort.abort();
    close();
  };
  const submit = async event => {
    event.preventDefault();
    setBusy(true);
    fail(null);
    try {
      await run(value, say, abort.signal);
      if (!abort.signal.aborted) {
        close();
      }
    } catch (failed) {
      fail(failed.message);
      setBusy(false);
    }
  };
  return html`<${Dialog} title=${title} close=${leave}>
    <form onSubmit=${submit}>
      <p>${text}</p>
      ${input && html`<input required autofocus autocomplete="off" aria-label=${text} ...${input} value=${value} onInput=${event => setValue(event.target.value)} />`}
      ${choices &&
      html`<select autofocus aria-label=${text} value=${value} onChange=${event => setValue(event.target.value)}>
        ${choices.map((choice, index) => html`<option value=${index}>${choice}</option>`)}
      </select>`}
      ${said && html`<p class="quiet" role="status">${said}</p>`} ${failure && html`<p class="notice bad lines" role="alert">${failure}</p>`}
      <div class="bar">
        <button class=${danger ? "danger" : "main"} disabled=${busy}>${title}</button>
        <button type="button" autofocus=${danger} onClick=${leave}>${t("Cancel")}</button>
      </div>
    </form>
  <//>`;
};
