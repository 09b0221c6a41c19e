// Sets up xterm.js (https://xtermjs.org) for output from untrusted containers.
import { wcwidth } from "./width.js";

const SCROLLBACK_LINES = 2000;
const RESIZE_DELAY_MS = 100;
const SCROLLBAR_PX = 16;
const MAX_ANNOUNCED_CHARS = 2000;
const IS_MAC = navigator.platform.startsWith("Mac");
const ANSI_COLORS = ["Black", "Red", "Green", "Yellow", "Blue", "Magenta", "Cyan", "White"];

/** Final bytes of the control sequences for which xterm.js loops or allocates as often as the program asks. */
const REPEATED_SEQUENCES = "bILMSTZ";
const MAX_REPEATS = 1000;

// xterm.js assigns this one string to innerHTML. The browser rejects every other string.
globalThis.trustedTypes?.createPolicy("default", { createHTML: markup => (markup === "&nbsp;" ? markup : null) });

/** Loads xterm.js, which is larger than the rest of the web UI. Call it before openTerminal. */
export const loadTerminal = () => import("./xterm.js");

/** xterm.js draws on a canvas, so it needs the style sheet's colors resolved. */
const themeOf = container => {
  const probe = container.appendChild(document.createElement("span"));
  const color = variable => {
    probe.style.color = `var(--${variable})`;
    return `#${getComputedStyle(probe).color.match(/\d+/g).map(part => Number(part).toString(16).padStart(2, "0")).join("")}`;
  };
  const theme = { foreground: color("text"), background: color("surface"), cursor: color("accent"), cursorAccent: color("surface"), selection: `${color("accent")}55` };
  ANSI_COLORS.forEach((name, index) => Object.assign(theme, { [name.toLowerCase()]: color(`ansi-${index}`), [`bright${name}`]: color(`ansi-${index + 8}`) }));
  probe.remove();
  return theme;
};

/** Does what xterm.js's fit addon does, which is not part of the WebJar. */
const fit = (terminal, container) => {
  const screen = container.querySelector(".xterm-screen").getBoundingClientRect();
  const padding = 2 * parseFloat(getComputedStyle(container).paddingTop);
  if (screen.width && container.clientWidth) {
    const columns = ((container.clientWidth - padding - SCROLLBAR_PX) * terminal.cols) / screen.width;
    const rows = ((container.clientHeight - padding) * terminal.rows) / screen.height;
    terminal.resize(Math.max(10, Math.floor(columns)), Math.max(3, Math.floor(rows)));
  }
};

/** Leaves copy and paste to the browser. macOS uses Cmd for them. */
const isClipboardKey = (terminal, { key, ctrlKey, altKey }) =>
  ctrlKey && !altKey && !IS_MAC && (/^v$/i.test(key) || (/^c$/i.test(key) && terminal.hasSelection()));

const handleInput = (terminal, container, onEscape, signal) => {
  terminal.attachCustomKeyEventHandler(event => {
    event.stopPropagation(); // the web UI has its own shortcuts
    if (event.ctrlKey && event.key === "Enter") {
      event.preventDefault();
      onEscape();
      return false;
    }
    return !isClipboardKey(terminal, event);
  });
  // In screen reader mode, xterm.js would let Tab move the focus and Ctrl-R reload the page.
  terminal.onKey(({ domEvent }) => domEvent.preventDefault());
  // An escape character could end a bracketed paste early, and the shell would run the rest.
  const paste = event => {
    event.preventDefault();
    event.stopPropagation();
    terminal.paste(event.clipboardData.getData("text/plain").replace(/[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]/g, ""));
  };
  container.addEventListener("paste", paste, { capture: true, signal });
  // After a copy, the next Ctrl-C interrupts the program.
  container.addEventListener("copy", () => terminal.clearSelection(), { signal });
};

/** xterm.js limits the lines that a screen reader announces, but not their length. Long ones would freeze the tab. */
const limitAnnouncements = region =>
  new MutationObserver(() => {
    if (region.textContent.length > MAX_ANNOUNCED_CHARS) {
      region.textContent = region.textContent.slice(0, MAX_ANNOUNCED_CHARS);
    }
  }).observe(region, { childList: true });

/** Opens and returns an xterm.js Terminal that fills `container`. `onEscape` is called for Ctrl-Enter. */
export const openTerminal = (container, { label, onEscape }) => {
  const { fontFamily, fontSize } = getComputedStyle(container);
  const terminal = new Terminal({
    rendererType: "canvas", // the DOM renderer needs inline styles, which the Content Security Policy forbids
    screenReaderMode: true,
    scrollback: SCROLLBACK_LINES,
    minimumContrastRatio: 4.5,
    theme: themeOf(container),
    fontFamily,
    fontSize: Math.round(parseFloat(fontSize)),
  });
  terminal.unicode.register({ version: "browser", wcwidth });
  terminal.unicode.activeVersion = "browser";
  for (const final of REPEATED_SEQUENCES) {
    terminal.parser.registerCsiHandler({ final }, ([count]) => count > MAX_REPEATS);
  }
  terminal.open(container);
  terminal.textarea.setAttribute("aria-label", label);
  limitAnnouncements(container.querySelector(".live-region"));

  const abort = new AbortController();
  handleInput(terminal, container, onEscape, abort.signal);

  const updateTheme = () => terminal.setOption("theme", themeOf(container));
  const themeObserver = new MutationObserver(updateTheme);
  themeObserver.observe(document.documentElement, { attributeFilter: ["data-theme"] });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", updateTheme, { signal: abort.signal });

  let resizeTimer = 0;
  const sizeObserver = new ResizeObserver(() => {
    clearTimeout(resizeTimer);
    resizeTimer = setTimeout(() => fit(terminal, container), RESIZE_DELAY_MS);
  });
  fit(terminal, container);
  sizeObserver.observe(container);

  terminal.loadAddon({
    activate: () => {},
    dispose: () => {
      abort.abort();
      themeObserver.disconnect();
      sizeObserver.disconnect();
      clearTimeout(resizeTimer);
    },
  });
  return terminal;
};
