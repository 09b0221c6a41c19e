import { useEffect, useState } from "preact/hooks";

const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const YEAR = 365 * DAY;

const both = (seconds, unit, name, smaller, smallerName) => {
  const rest = Math.floor((seconds % unit) / smaller);
  return `${Math.floor(seconds / unit)}${name}${rest ? `${rest}${smallerName}` : ""}`;
};

/** A span of time as kubectl writes it. */
export const span = milliseconds => {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000));
  if (seconds < 2 * MINUTE) {
    return `${seconds}s`;
  }
  if (seconds < 10 * MINUTE) {
    return both(seconds, MINUTE, "m", 1, "s");
  }
  if (seconds < 3 * HOUR) {
    return `${Math.floor(seconds / MINUTE)}m`;
  }
  if (seconds < 8 * HOUR) {
    return both(seconds, HOUR, "h", MINUTE, "m");
  }
  if (seconds < 2 * DAY) {
    return `${Math.floor(seconds / HOUR)}h`;
  }
  if (seconds < 8 * DAY) {
    return both(seconds, DAY, "d", HOUR, "h");
  }
  return seconds < 2 * YEAR ? `${Math.floor(seconds / DAY)}d` : both(seconds, YEAR, "y", DAY, "d");
};

export const age = timestamp => (timestamp ? span(Date.now() - Date.parse(timestamp)) : "");

/** Draws a component again from time to time, so that ages stay true. */
export const useClock = (milliseconds = 10_000) => {
  const [, draw] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => draw(count => count + 1), milliseconds);
    return () => clearInterval(timer);
  }, [milliseconds]);
};

/** Waits, but no longer than until the browser is online again or the signal aborts. */
export const pause = (milliseconds, signal) =>
  new Promise(done => {
    const end = () => {
      clearTimeout(timer);
      removeEventListener("online", end);
      signal.removeEventListener("abort", end);
      done();
    };
    const timer = setTimeout(end, milliseconds);
    addEventListener("online", end);
    signal.addEventListener("abort", end);
  });
