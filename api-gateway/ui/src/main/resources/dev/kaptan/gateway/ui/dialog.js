import { useEffect, useRef } from "preact/hooks";

import { html } from "./html.js";

/** A modal dialog. Escape closes it. */
export const Dialog = ({ title, close, children }) => {
  const box = useRef();
  useEffect(() => box.current.showModal(), []);
  return html`<dialog ref=${box} onClose=${close} aria-label=${title}>
    <h2>${title}</h2>
    ${children}
  </dialog>`;
};
