import { kept } from "./cell.js";
import turkish from "./turkish.js";

export const language = kept("kaptan.language", navigator.language.startsWith("tr") ? "tr" : "en");

/** A text in the user's language, with values for {0}, {1} and so on. */
export const t = (text, ...values) => {
  const translated = language.get() === "tr" ? (turkish[text] ?? text) : text;
  return translated.replace(/\{(\d)\}/g, (_, index) => String(values[index] ?? ""));
};
