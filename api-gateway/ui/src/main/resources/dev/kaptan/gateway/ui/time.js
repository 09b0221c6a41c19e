import { useEffect, useState } from "preact/hooks";

const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const YEAR = 365 * DAY;

const twoUnits = (seconds, unit, name, smaller, smallerName) => {
  const rest = Math.floor((seconds % unit) / smaller);
  return `${Math.floor(seconds / unit)}${name}${rest ? `${rest}${smallerName}` : ""}`;
};

/** Formats a duration like kubectl. */
export const formatDuration = milliseconds => {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000));
  if (seconds < 2 * MINUTE) {
    return `${seconds}s`;
  }
  if (seconds < 10 * MINUTE) {
    return twoUnits(seconds, MINUTE, "m", 1, "s");
  }
  if (seconds < 3 * HOUR) {
    return `${Math.floor(seconds / MINUTE)}m`;
  }
  if (seconds < 8 * HOUR) {
    return twoUnits(seconds, HOUR, "h", MINUTE, "m");
  }
  if (seconds < 2 * DAY) {
    return `${Math.floor(seconds / HOUR)}h`;
  }
  if (seconds < 8 * DAY) {
    return twoUnits(seconds, DAY, "d", HOUR, "h");
  }
  return seconds < 2 * YEAR ? `${Math.floor(seconds / DAY)}d` : twoUnits(seconds, YEAR, "y", DAY, "d");
};

const UNITS = { s: 1, m: MINUTE, h: HOUR, d: DAY, y: YEAR };

/** Parses the result of formatDuration. Returns NaN for any other text. */
export const parseDuration = text =>
  /^(\d+[smhdy])+$/.test(text) ? [...text.matchAll(/(\d+)(\D)/g)].reduce((sum, [, number, unit]) => sum + 1000 * number * UNITS[unit], 0) : NaN;

export const age = timestamp => (timestamp ? formatDuration(Date.now() - Date.parse(timestamp)) : "");

/** Renders a component periodically, so that ages stay current. */
export const useRefresh = (milliseconds = 1000) => {
  const [, rerender] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => rerender(count => count + 1), milliseconds);
    return () => clearInterval(timer);
  }, [milliseconds]);
};

/** Sleeps, but wakes early when the browser comes online or the signal aborts. */
export const sleep = (milliseconds, signal) =>
  new Promise(resolve => {
    const wake = () => {
      clearTimeout(timer);
      removeEventListener("online", wake);
      signal.removeEventListener("abort", wake);
      resolve();
    };
    const timer = setTimeout(wake, milliseconds);
    addEventListener("online", wake);
    signal.addEventListener("abort", wake);
  });
