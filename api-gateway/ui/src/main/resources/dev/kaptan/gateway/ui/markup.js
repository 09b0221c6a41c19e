import htm from "htm";
import { h } from "preact";

/** Markup of templates. What is put into them is text, whatever it looks like. */
export const html = htm.bind(h);
