// An interactive shell in a container, over the exec subresource.
import { useEffect, useRef, useState } from "preact/hooks";

import { isRejection, messageOf, openSocket, request } from "./api.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { containersOf, defaultContainer } from "./logs.js";
import { isOwnServer } from "./resume.js";
import { sleep } from "./time.js";
import { token } from "./token.js";
import { loadTerminal, openTerminal } from "./terminal.js";

const STDIN = 0;
const STATUS = 3;
const RESIZE = 4;

/** Browsers apply no backpressure to WebSockets, so the server limits the output rate. */
const MAX_BYTES_PER_SECOND = 2_000_000;

/** Replies to terminal queries are dropped above this backlog, because the program may never read them. */
const MAX_BUFFERED_REPLY_BYTES = 4096;

/** The terminal's replies to queries for its identity, status, settings and cursor position. */
const REPLY = /^\x1b(\[[?>]?[\d;]*[cnR]$|P[01]\$r)/;

/** Long pastes are split into messages of this size. */
const MAX_MESSAGE_BYTES = 16_384;

const RECONNECT_DELAY_MS = 2000;

/** Leaves the alternate screen, and resets the modes that the last program may have set. */
const NEW_SHELL = "\x1b[?1047l\x1b[!p\r\n";

const COMMAND = ["sh", "-c", "TERM=xterm-256color; export TERM; command -v bash >/dev/null && exec bash; exec sh"];

const urlOf = (path, container) => {
  const options = { container, stdin: true, stdout: true, tty: true, hangUp: true, bytesPerSecond: MAX_BYTES_PER_SECOND };
  const query = new URLSearchParams([...Object.entries(options), ...COMMAND.map(word => ["command", word])]);
  return new URL(`${path}/exec?${query}`, location.href);
};

/** Browsers hide why a WebSocket was rejected. A plain request fails for the same reason. Returns null if a retry may succeed. */
const rejectionReason = url =>
  request(url).then(
    () => null,
    error => (isRejection(error) && !(error.code === 400 && error.message.includes("Upgrade")) ? error.message : null),
  );

/**
 * Runs one shell in the terminal until the signal aborts. Returns why it has exited, or null if the connection failed.
 * A message's first byte is its channel.
 */
const runShell = async (url, terminal, signal, onOpen) => {
  const socket = openSocket(url, "v5.channel.k8s.io");
  const encoder = new TextEncoder();
  let opened = false;
  let reason = null;
  const send = (channel, text) => {
    const bytes = encoder.encode(text);
    for (let offset = 0; offset < bytes.length && socket.readyState === WebSocket.OPEN; offset += MAX_MESSAGE_BYTES) {
      socket.send(new Uint8Array([channel, ...bytes.subarray(offset, offset + MAX_MESSAGE_BYTES)]));
    }
  };
  const resize = () => send(RESIZE, JSON.stringify({ Width: terminal.cols, Height: terminal.rows }));
  const listeners = [
    terminal.onResize(resize),
    terminal.onData(text => (socket.bufferedAmount < MAX_BUFFERED_REPLY_BYTES || !REPLY.test(text)) && send(STDIN, text)),
  ];
  socket.onopen = () => {
    opened = true;
    onOpen();
    resize();
  };
  socket.onmessage = ({ data }) => {
    const [channel] = new Uint8Array(data, 0, 1);
    const bytes = new Uint8Array(data, 1);
    if (channel === STATUS) {
      const { status, message } = JSON.parse(new TextDecoder().decode(bytes));
      reason = status === "Success" ? "" : message;
    } else {
      terminal.write(bytes);
    }
  };
  const disconnect = () => Object.assign(socket, { onmessage: null }).close();
  signal.addEventListener("abort", disconnect);
  await new Promise(resolve => (socket.onclose = resolve));
  signal.removeEventListener("abort", disconnect);
  listeners.forEach(listener => listener.dispose());
  return opened || signal.aborted ? reason : rejectionReason(url);
};

/** Ctrl-W deletes a word in a shell, but closes the browser tab. */
const confirmUnload = event => event.preventDefault();

/** Starts a new shell whenever the connection was lost, until one exits. */
const keepConnected = async (url, terminal, signal, setMessage) => {
  let hasRun = false;
  const onOpen = () => {
    addEventListener("beforeunload", confirmUnload, { signal });
    setMessage(hasRun ? t("Reconnected. This is a new shell.") : "");
    terminal.write(hasRun ? NEW_SHELL : "");
    hasRun = true;
  };
  for (let isRetry = false; !signal.aborted; isRetry = true) {
    const reason = (!isRetry || (await isOwnServer())) && !signal.aborted ? await runShell(url, terminal, signal, onOpen) : null;
    if (signal.aborted) {
      return;
    }
    removeEventListener("beforeunload", confirmUnload);
    if (reason !== null) {
      setMessage(`${t("The shell has exited.")} ${reason}`);
      return;
    }
    setMessage(t("The shell was disconnected. Reconnecting…"));
    await sleep(RECONNECT_DELAY_MS, signal);
  }
};

const Session = ({ path, container, onEscape }) => {
  const [message, setMessage] = useState("");
  const box = useRef();
  const [loaded, setLoaded] = useState(false);
  useEffect(() => {
    Promise.all([loadTerminal(), token.fresh()]).then(() => setLoaded(true), error => setMessage(messageOf(error)));
  }, []);
  useEffect(() => {
    if (!loaded) {
      return undefined;
    }
    const terminal = openTerminal(box.current, { label: t("Terminal of {0}. Ctrl-Enter leaves it.", container), onEscape });
    if (!document.activeElement?.matches("select")) {
      terminal.focus();
    }
    const abort = new AbortController();
    keepConnected(urlOf(path, container), terminal, abort.signal, setMessage);
    return () => {
      abort.abort();
      terminal.dispose();
    };
  }, [loaded]);
  return html`${message && html`<p class="notice" role="status">${message}</p>`}
    <div class="terminal-box" ref=${box}></div>`;
};

export const Shell = ({ pod, path }) => {
  const [container, setContainer] = useState(defaultContainer(pod));
  const [generation, setGeneration] = useState(0);
  const restartButton = useRef();
  return html`<div class="logs shell">
    <div class="bar">
      <select aria-label=${t("Container")} value=${container} onChange=${event => setContainer(event.target.value)}>
        ${containersOf(pod).map(name => html`<option value=${name}>${name}</option>`)}
      </select>
      <button ref=${restartButton} onClick=${() => setGeneration(generation + 1)}>${t("Restart shell")}</button>
      <span class="muted">${t("Ctrl-Enter leaves the terminal. Ctrl-C copies the selection.")}</span>
    </div>
    <${Session} key=${`${container}/${generation}`} path=${path} container=${container} onEscape=${() => restartButton.current.focus()} />
  </div>`;
};
