// A terminal in a box of the page: a screen, and the keys and sizes that its program gets.
import { IS_MAC, pasted, sentBy } from "./keys.js";
import { paperOf, selectedText } from "./paper.js";
import { Screen } from "./screen.js";
import { Reader } from "./sequences.js";

const SETTLED = 100;
const LEAST = [10, 3];
const MOST = [500, 200];
const DIGITS = 50;

/** Pixels of a turning wheel that stand for a line. */
const LINE = 30;

const canvas = document.createElement("canvas").getContext("2d");

/** The colour as "#rrggbb", whatever the style sheet says. */
const plainColour = colour => {
  canvas.fillStyle = colour;
  return canvas.fillStyle;
};

/** Browsers make text of keys only for what can be written in: it also takes what is pasted, and accents as they come. */
const inputFor = name => {
  const input = document.createElement("textarea");
  input.setAttribute("aria-label", name);
  for (const attribute of ["autocomplete", "autocorrect", "autocapitalize", "spellcheck"]) {
    input.setAttribute(attribute, attribute === "spellcheck" ? "false" : "off");
  }
  return input;
};

/**
 * `send` takes what is typed and what the terminal answers, `resized` its columns and rows. `left` is called when
 * the user wants to leave it by keyboard.
 */
export const openTerminal = (box, { name, send, resized, left }) => {
  const screen = new Screen(80, 24);
  const paper = paperOf(box, screen);
  const input = inputFor(name);
  const style = getComputedStyle(box);
  const reader = new Reader(screen, text => send(text, true), () => [style.color, style.backgroundColor].map(plainColour));
  const ending = new AbortController();
  let turned = 0;
  let settling = 0;
  paper.now.append(input);

  const type = text => {
    if (paper.isSelected()) {
      getSelection().removeAllRanges();
    }
    paper.follow();
    send(text);
  };

  const flush = event => {
    if (!event.isComposing && input.value) {
      type(input.value.replace(/\n/g, "\r"));
      input.value = "";
    }
  };

  const press = event => {
    const { key, ctrlKey, shiftKey } = event;
    event.stopPropagation(); // the page has keys of its own
    if (ctrlKey && key === "Enter") {
      event.preventDefault();
      left();
    } else if (shiftKey && (key === "PageUp" || key === "PageDown")) {
      event.preventDefault();
      box.scrollBy(0, (key === "PageUp" ? -1 : 1) * box.clientHeight);
    } else if (!belongsToBrowser(event)) {
      const text = sentBy(event, screen.modes);
      if (text) {
        event.preventDefault();
        type(text);
      } else if (key.length === 1 && !ctrlKey && !event.metaKey) {
        input.focus({ preventScroll: true });
      }
    }
  };

  /** Copying what is selected, and pasting; the Mac has another key for them. */
  const belongsToBrowser = ({ key, ctrlKey, shiftKey, altKey }) =>
    (ctrlKey && !altKey && !IS_MAC && (/^v$/i.test(key) || (/^c$/i.test(key) && paper.isSelected()))) || (shiftKey && key === "Insert");

  const paste = event => {
    event.preventDefault();
    type(pasted(event.clipboardData.getData("text/plain"), screen.modes));
  };

  const copy = event => {
    if (paper.isSelected()) {
      event.preventDefault();
      event.clipboardData.setData("text/plain", selectedText(getSelection()));
      getSelection().removeAllRanges();
    }
  };

  /** Programs with a screen of their own scroll by arrow keys. */
  const turn = event => {
    if (screen.alternate && !event.ctrlKey) {
      event.preventDefault();
      turned += event.deltaMode ? event.deltaY * LINE : event.deltaY;
      const lines = Math.trunc(turned / LINE);
      turned -= lines * LINE;
      const key = sentBy({ key: lines < 0 ? "ArrowUp" : "ArrowDown" }, screen.modes);
      if (lines) {
        send(key.repeat(Math.min(Math.abs(lines), screen.rows)));
      }
    }
  };

  const probe = document.createElement("span");
  probe.className = "probe";
  probe.textContent = "0".repeat(DIGITS);
  paper.now.append(probe);

  const fit = () => {
    const { width, height } = probe.getBoundingClientRect();
    const room = [box.clientWidth - parseFloat(style.paddingLeft) * 2, box.clientHeight - parseFloat(style.paddingTop) * 2];
    const cells = [Math.floor((room[0] * DIGITS) / width), Math.floor(room[1] / height)];
    if (width && height && room[0] > 0) {
      const [columns, rows] = cells.map((count, index) => Math.max(LEAST[index], Math.min(count, MOST[index])));
      if (columns !== screen.columns || rows !== screen.rows) {
        screen.resize(columns, rows);
        paper.draw();
        resized(columns, rows);
      }
    }
  };

  const observer = new ResizeObserver(() => {
    clearTimeout(settling);
    settling = setTimeout(fit, SETTLED);
  });

  const listen = (target, listeners) =>
    Object.entries(listeners).forEach(([event, listener]) => target.addEventListener(event, listener, { signal: ending.signal, passive: false }));
  listen(input, { input: flush, compositionend: () => flush({}) });
  listen(box, { keydown: press, paste, copy, wheel: turn, mouseup: () => paper.isSelected() || input.focus({ preventScroll: true }) });
  fit();
  observer.observe(box);
  if (!document.activeElement?.matches("select")) {
    input.focus({ preventScroll: true });
  }

  return {
    size: () => [screen.columns, screen.rows],
    write: text => {
      reader.write(text);
      paper.draw();
    },
    end: () => {
      ending.abort();
      observer.disconnect();
      clearTimeout(settling);
      paper.end();
      box.replaceChildren();
    },
  };
};
