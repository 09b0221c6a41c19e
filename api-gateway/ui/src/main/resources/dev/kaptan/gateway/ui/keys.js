// What keys send to a program, as xterm's do.

const LETTERS = { ArrowUp: "A", ArrowDown: "B", ArrowRight: "C", ArrowLeft: "D", End: "F", Home: "H" };
const FUNCTIONS = { F1: "P", F2: "Q", F3: "R", F4: "S" };
const NUMBERS = { Insert: 2, Delete: 3, PageUp: 5, PageDown: 6, F5: 15, F6: 17, F7: 18, F8: 19, F9: 20, F10: 21, F11: 23, F12: 24 };
const PLAIN = { Enter: "\r", Tab: "\t", Escape: "\x1b", Backspace: "\x7f" };

/** With Ctrl, beside the letters. */
const CONTROLS = { " ": "\0", "@": "\0", "[": "\x1b", "\\": "\x1c", "]": "\x1d", "^": "\x1e", 6: "\x1e", _: "\x1f", "/": "\x1f", "?": "\x7f" };

/** On the Mac, Option types characters as AltGr does elsewhere. */
export const IS_MAC = globalThis.navigator?.platform.startsWith("Mac");

/** The Latin letter of a key, on keyboards that have others, too. */
const letterOf = ({ key, code }) => (/^[a-z]$/i.test(key) ? key : /^Key([A-Z])$/.exec(code)?.[1])?.toLowerCase();

const control = event => {
  if (event.shiftKey && letterOf(event)) {
    return undefined; // such as Ctrl-Shift-C, which browsers use
  }
  const letter = letterOf(event);
  return letter ? String.fromCharCode(letter.charCodeAt(0) - 96) : CONTROLS[event.key];
};

const named = ({ key, shiftKey, altKey, ctrlKey }, { cursorKeys }) => {
  const held = 1 + (shiftKey ? 1 : 0) + (altKey ? 2 : 0) + (ctrlKey ? 4 : 0);
  const letter = LETTERS[key] ?? FUNCTIONS[key];
  if (letter) {
    return held > 1 ? `\x1b[1;${held}${letter}` : `\x1b${cursorKeys || FUNCTIONS[key] ? "O" : "["}${letter}`;
  }
  if (NUMBERS[key]) {
    return `\x1b[${NUMBERS[key]}${held > 1 ? `;${held}` : ""}~`;
  }
  if (key === "Tab" && shiftKey) {
    return "\x1b[Z";
  }
  const plain = key === "Backspace" && ctrlKey ? "\b" : PLAIN[key];
  return plain && (altKey ? `\x1b${plain}` : plain);
};

/** What a key sends, by the screen's modes; undefined if the browser makes text of it, or keeps it for itself. */
export const sentBy = (event, modes) => {
  if (event.metaKey || event.isComposing || event.getModifierState?.("AltGraph")) {
    return undefined;
  }
  if (event.key.length > 1) {
    return named(event, modes);
  }
  if (event.altKey && !IS_MAC) {
    const text = event.ctrlKey ? control(event) : event.key;
    return text && `\x1b${text}`;
  }
  return event.ctrlKey ? control(event) : undefined;
};

/** What a pasted text sends. Escape characters in it could end the paste before its end and type commands. */
export const pasted = (text, { brackets }) => {
  const typed = text.replace(/\r?\n/g, "\r").replace(/[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]/g, "");
  return brackets ? `\x1b[200~${typed}\x1b[201~` : typed;
};
