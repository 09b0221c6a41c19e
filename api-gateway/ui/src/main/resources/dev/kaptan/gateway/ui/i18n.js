import { persistentStore } from "./store.js";
import turkish from "./turkish.js";

export const language = persistentStore("kaptan.language", navigator.language.startsWith("tr") ? "tr" : "en");

/** Translates a message and fills in {0}, {1} and so on. */
export const t = (text, ...values) => {
  const translated = language.get() === "tr" ? (turkish[text] ?? text) : text;
  return translated.replace(/\{(\d)\}/g, (_, index) => String(values[index] ?? ""));
};
