// An interactive shell in a container, over the exec subresource.
import { useEffect, useRef, useState } from "preact/hooks";

import { openSocket, request } from "./api.js";
import { html } from "./html.js";
import { t } from "./i18n.js";
import { containersOf, defaultContainer } from "./logs.js";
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

const COMMAND = ["sh", "-c", "TERM=xterm-256color; export TERM; command -v bash >/dev/null && exec bash; exec sh"];

const urlOf = (path, container) => {
  const options = { container, stdin: true, stdout: true, tty: true, hangUp: true, bytesPerSecond: MAX_BYTES_PER_SECOND };
  const query = new URLSearchParams([...Object.entries(options), ...COMMAND.map(word => ["command", word])]);
  return new URL(`${path}/exec?${query}`, location.href);
};

/** Browsers hide why a WebSocket was rejected. A plain request fails for the same reason. */
const rejectionReason = async url => {
  try {
    await request(url);
  } catch (error) {
    return error.code === 400 && error.message.includes("Upgrade") ? "" : error.message;
  }
  return "";
};

/** Connects the terminal and returns a function that disconnects it. A message's first byte is its channel. */
const connect = (path, container, terminal, setMessage) => {
  const url = urlOf(path, container);
  const socket = openSocket(url, "v5.channel.k8s.io");
  const encoder = new TextEncoder();
  let opened = false;
  let reason = "";
  const send = (channel, text) => {
    const bytes = encoder.encode(text);
    for (let offset = 0; offset < bytes.length && socket.readyState === WebSocket.OPEN; offset += MAX_MESSAGE_BYTES) {
      socket.send(new Uint8Array([channel, ...bytes.subarray(offset, offset + MAX_MESSAGE_BYTES)]));
    }
  };
  const resize = () => send(RESIZE, JSON.stringify({ Width: terminal.cols, Height: terminal.rows }));
  terminal.onResize(resize);
  terminal.onData(text => (socket.bufferedAmount < MAX_BUFFERED_REPLY_BYTES || !REPLY.test(text)) && send(STDIN, text));
  socket.onopen = () => {
    opened = true;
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
  socket.onclose = async () => setMessage([t("The shell has exited."), opened ? reason : await rejectionReason(url)].filter(Boolean).join(" "));
  return () => {
    socket.onclose = null;
    socket.onmessage = null;
    socket.close();
  };
};

/** Ctrl-W deletes a word in a shell, but closes the browser tab. */
const confirmUnload = event => event.preventDefault();

const Session = ({ path, container, onEscape }) => {
  const [message, setMessage] = useState("");
  const box = useRef();
  const [loaded, setLoaded] = useState(false);
  useEffect(() => {
    Promise.all([loadTerminal(), token.fresh()]).then(() => setLoaded(true), error => setMessage(error.message));
  }, []);
  useEffect(() => {
    if (!loaded) {
      return undefined;
    }
    const terminal = openTerminal(box.current, { label: t("Terminal of {0}. Ctrl-Enter leaves it.", container), onEscape });
    if (!document.activeElement?.matches("select")) {
      terminal.focus();
    }
    const disconnect = connect(path, container, terminal, text => {
      removeEventListener("beforeunload", confirmUnload);
      setMessage(text);
    });
    addEventListener("beforeunload", confirmUnload);
    return () => {
      removeEventListener("beforeunload", confirmUnload);
      disconnect();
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
