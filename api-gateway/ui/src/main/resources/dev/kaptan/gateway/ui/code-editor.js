// Sets up CodeMirror (https://codemirror.net) for YAML. It is in a shadow root, where it needs no <style> element, which the
// Content Security Policy forbids.
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { search, searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { useLayoutEffect, useRef } from "preact/hooks";

import { html } from "./html.js";
import { t } from "./i18n.js";

const THEME = EditorView.theme({
  "&": { height: "100%" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { font: "inherit" },
  ".cm-content": { caretColor: "var(--text)", padding: "0.9rem 0" },
  ".cm-gutters": { background: "var(--raised)", border: "0", color: "var(--muted)" },
  ".cm-panels": { background: "var(--raised)", borderColor: "var(--line)", color: "inherit" },
  ".cm-button, .cm-textfield": { background: "var(--surface)", borderColor: "var(--line)", color: "inherit", fontSize: "inherit" },
  ".cm-panel.cm-search [name=close]": { color: "inherit" },
  ".cm-button[name=select]": { display: "none" }, // needs several cursors
  ".cm-searchMatch": { background: "var(--wait-background)" },
  ".cm-searchMatch-selected": { outline: "1px solid var(--wait)" },
});

const HIGHLIGHTS = HighlightStyle.define([
  { tag: tags.propertyName, color: "var(--accent)" },
  { tag: tags.comment, color: "var(--muted)" },
]);

const searchPhrases = () => ({
  Find: t("Find"),
  Replace: t("Replacement"),
  next: t("Next"),
  previous: t("Previous"),
  "match case": t("Match case"),
  regexp: t("Regular expression"),
  "by word": t("Whole words"),
  replace: t("Replace"),
  "replace all": t("Replace all"),
  close: t("Close"),
});

/** @param {{text: string, hidden: boolean, onInput: (text: string) => void}} props */
export const CodeEditor = ({ text, hidden, onInput }) => {
  const host = useRef();
  const view = useRef();
  const latest = useRef();
  latest.current = { text, onInput };

  /** @param {{docChanged: boolean, state: {doc: object}}} update */
  const report = ({ docChanged, state }) => docChanged && String(state.doc) !== latest.current.text && latest.current.onInput(String(state.doc));

  useLayoutEffect(() => {
    view.current = new EditorView({
      doc: text,
      parent: host.current.attachShadow({ mode: "open" }),
      extensions: [
        THEME,
        yaml(),
        syntaxHighlighting(HIGHLIGHTS),
        lineNumbers(),
        highlightSpecialChars(),
        history(),
        search({ top: true }), // the browser's search sees only the lines on the screen
        keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap]),
        EditorState.phrases.of(searchPhrases()),
        EditorView.contentAttributes.of({ "aria-label": "YAML" }),
        EditorView.updateListener.of(report),
      ],
    });
    return () => view.current.destroy();
  }, []);

  useLayoutEffect(() => {
    const { doc } = view.current.state;
    if (String(doc) !== text) {
      view.current.dispatch({ changes: { from: 0, to: doc.length, insert: text } });
    }
  }, [text]);

  useLayoutEffect(() => view.current.focus(), [hidden]);

  return html`<div ref=${host} class="code editor" hidden=${hidden}></div>`;
};
