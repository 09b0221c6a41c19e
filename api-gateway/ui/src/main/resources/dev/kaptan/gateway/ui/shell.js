// A shell in a container, in a terminal, over the exec subresource.
import { useEffect, useRef, useState } from "preact/hooks";

import { request } from "./api.js";
import { containersOf, usualContainer } from "./logs.js";
import { html } from "./markup.js";
import { token } from "./session.js";
import { loadTerminal, openTerminal } from "./terminal.js";
import { t } from "./words.js";

const STDIN = 0;
const STATUS = 3;
const SIZE = 4;

/** What the page deals with beside everything else. The server lets programs wait that write faster. */
const PACE = 2_000_000;

/** Bytes that may wait to be sent before answers to the program are dropped: it could ask without reading. */
const MOST_ANSWERS = 4096;

/** The terminal's replies to queries for its identity, status and cursor position. */
const REPLY = /^\x1b\[[?>]?[\d;]*[cnR]$/;

/** Bytes of a message: what is pasted may be long. */
const MOST_SENT = 16_384;

const COMMAND = ["sh", "-c", "TERM=xterm-256color; export TERM; command -v bash >/dev/null && exec bash; exec sh"];

/** Browsers can send no headers with a WebSocket: the token is a subprotocol, which the server never answers. */
const protocols = () => {
  const secret = token.get();
  const bearer = secret && `base64url.bearer.authorization.k8s.io.${btoa(secret).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "")}`;
  return ["v5.channel.k8s.io", ...(bearer ? [bearer] : [])];
};

const urlOf = (path, container) => {
  const options = { container, stdin: true, stdout: true, tty: true, hangUp: true, bytesPerSecond: PACE };
  const query = new URLSearchParams([...Object.entries(options), ...COMMAND.map(word => ["command", word])]);
  return new URL(`${path}/exec?${query}`, location.href);
};

/** Browsers keep for themselves why a WebSocket was refused; a plain request is refused for the same reason. */
const whyRefused = async url => {
  try {
    await request(url);
  } catch (failure) {
    return failure.code === 400 && failure.message.includes("Upgrade") ? "" : failure.message;
  }
  return "";
};

/** Channels are told by the first byte of a message. */
const connect = (path, container, terminal, say) => {
  const url = urlOf(path, container);
  const address = new URL(url);
  address.protocol = url.protocol.replace("http", "ws");
  const socket = new WebSocket(address, protocols());
  const encoder = new TextEncoder();
  let opened = false;
  let reason = "";
  const send = (channel, text) => {
    const bytes = encoder.encode(text);
    for (let at = 0; at < bytes.length && socket.readyState === WebSocket.OPEN; at += MOST_SENT) {
      socket.send(new Uint8Array([channel, ...bytes.subarray(at, at + MOST_SENT)]));
    }
  };
  const resize = () => send(SIZE, JSON.stringify({ Width: terminal.cols, Height: terminal.rows }));
  terminal.onResize(resize);
  terminal.onData(text => (socket.bufferedAmount < MOST_ANSWERS || !REPLY.test(text)) && send(STDIN, text));
  socket.binaryType = "arraybuffer";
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
  socket.onclose = async () => say([t("The shell has ended."), opened ? reason : await whyRefused(url)].filter(Boolean).join(" "));
  return () => {
    socket.onclose = null;
    socket.onmessage = null;
    socket.close();
  };
};

/** Ctrl-W deletes a word in a shell, but closes the tab of a browser. */
const warn = event => event.preventDefault();

const Session = ({ path, container, left }) => {
  const [ended, say] = useState("");
  const box = useRef();
  const [loaded, setLoaded] = useState(false);
  useEffect(() => {
    loadTerminal().then(() => setLoaded(true), failure => say(failure.message));
  }, []);
  useEffect(() => {
    if (!loaded) {
      return undefined;
    }
    const terminal = openTerminal(box.current, { label: t("Terminal of {0}. Ctrl-Enter leaves it.", container), onEscape: left });
    if (!document.activeElement?.matches("select")) {
      terminal.focus();
    }
    const disconnect = connect(path, container, terminal, text => {
      removeEventListener("beforeunload", warn);
      say(text);
    });
    addEventListener("beforeunload", warn);
    return () => {
      removeEventListener("beforeunload", warn);
      disconnect();
      terminal.dispose();
    };
  }, [loaded]);
  return html`${ended && html`<p class="notice" role="status">${ended}</p>`}
    <div class="terminal" ref=${box}></div>`;
};

export const Shell = ({ pod, path }) => {
  const [container, choose] = useState(usualContainer(pod));
  const [count, restart] = useState(0);
  const again = useRef();
  return html`<div class="logs shell">
    <div class="bar">
      <select aria-label=${t("Container")} value=${container} onChange=${event => choose(event.target.value)}>
        ${containersOf(pod).map(name => html`<option value=${name}>${name}</option>`)}
      </select>
      <button ref=${again} onClick=${() => restart(count + 1)}>${t("Start again")}</button>
      <span class="quiet">${t("Ctrl-Enter leaves the terminal. Ctrl-C copies what is selected.")}</span>
    </div>
    <${Session} key=${`${container}/${count}`} path=${path} container=${container} left=${() => again.current.focus()} />
  </div>`;
};
