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

/** A store that keeps its value in localStorage. */
export const persistentStore = (name, defaultValue) => {
  const stored = createStore(localStorage.getItem(name) ?? defaultValue);
  stored.subscribe(() => localStorage.setItem(name, stored.get()));
  return stored;
};
