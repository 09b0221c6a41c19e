import { useEffect, useState } from "preact/hooks";

import { json } from "./api.js";
import { keyOf, kinds, pathOf } from "./kinds.js";
import { amount } from "./quantity.js";

const PERIOD = 15_000;

const usageOf = item => {
  const parts = item.containers?.map(container => container.usage) ?? [item.usage];
  const sum = resource => parts.reduce((total, usage) => total + amount(usage[resource]), 0);
  return { cpu: sum("cpu"), memory: sum("memory") };
};

/**
 * What "pods" or "nodes" use: cores and bytes by "namespace/name". Null while it is unknown, or
 * where the cluster does not measure it.
 */
export const useMetrics = (plural, namespace) => {
  const [usage, use] = useState(null);
  const kind = kinds.use().get(`metrics.k8s.io/${plural}`);
  const path = kind && pathOf(kind, namespace);
  useEffect(() => {
    use(null);
    if (!path) {
      return undefined;
    }
    const abort = new AbortController();
    const read = async () => {
      try {
        const { items } = await json(path, { signal: abort.signal });
        use(new Map(items.map(item => [keyOf(item), usageOf(item)])));
      } catch {
        // A list without these columns is better than none.
      }
    };
    read();
    const timer = setInterval(() => document.hidden || read(), PERIOD);
    return () => {
      clearInterval(timer);
      abort.abort();
    };
  }, [path]);
  return usage;
};
