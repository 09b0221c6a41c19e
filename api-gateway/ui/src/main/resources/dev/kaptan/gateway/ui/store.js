import { useLayoutEffect, useState } from "preact/hooks";

/** An observable value. The `use` hook renders a component again when the value changes. */
export const createStore = value => {
  const listeners = new Set();
  const subscribe = listener => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  const set = next => {
    if (next !== value) {
      value = next;
      listeners.forEach(listener => listener());
    }
  };
  const use = () => {
    const [, rerender] = useState(0);
    const rendered = value;
    useLayoutEffect(() => {
      if (rendered !== value) {
        rerender(count => count + 1);
      }
      return subscribe(() => rerender(count => count + 1));
    }, []);
    return value;
  };
  return { get: () => value, set, subscribe, use };
};

const persistent = new Map();

/** A store that keeps its value in localStorage. */
export const persistentStore = (name, defaultValue) => {
  const stored = createStore(localStorage.getItem(name) ?? defaultValue);
  stored.subscribe(() => localStorage.setItem(name, stored.get()));
  persistent.set(name, stored);
  return stored;
};

export const persistentValues = () => Object.fromEntries([...persistent].map(([name, stored]) => [name, stored.get()]));

/** Sets the persistent stores that have one of these URLSearchParams. */
export const setPersistentValues = values => values.forEach((value, name) => persistent.get(name)?.set(value));

/** Like useState, but Back and a reload restore the value. */
export const useHistoryState = (name, defaultValue) => {
  const [value, setValue] = useState(history.state?.[name] ?? defaultValue);
  const set = next => {
    setValue(next);
    history.replaceState({ ...history.state, [name]: next }, "");
  };
  return [value, set];
};
