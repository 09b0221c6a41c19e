import { useLayoutEffect, useState } from "preact/hooks";

/** A value that components follow: `use` draws them again when it changes. */
export const cell = value => {
  const followers = new Set();
  const follow = follower => {
    followers.add(follower);
    return () => followers.delete(follower);
  };
  const set = next => {
    if (next !== value) {
      value = next;
      followers.forEach(follower => follower());
    }
  };
  const use = () => {
    const [, draw] = useState(0);
    const seen = value;
    useLayoutEffect(() => {
      if (seen !== value) {
        draw(count => count + 1);
      }
      return follow(() => draw(count => count + 1));
    }, []);
    return value;
  };
  return { get: () => value, set, follow, use };
};

/** The same, and it outlives the page in the browser's storage. */
export const kept = (name, otherwise) => {
  const kept = cell(localStorage.getItem(name) ?? otherwise);
  kept.follow(() => localStorage.setItem(name, kept.get()));
  return kept;
};
