// Loads the code editor when it is needed, because it is larger than the rest of the web UI.
import { createStore } from "./store.js";

/** The exports of code-editor.js, once it is loaded. */
export const codeEditor = createStore({});

export const loadCodeEditor = () => import("./code-editor.js").then(codeEditor.set);
