import { useEffect, useState } from "preact/hooks";

import { json } from "./api.js";
import { keyOf, kinds, pathOf } from "./kinds.js";
import { parseQuantity } from "./quantity.js";

const INTERVAL_MS = 15_000;

const usageOf = item => {
  const parts = item.containers?.map(container => container.usage) ?? [item.usage];
  const sum = resource => parts.reduce((total, usage) => total + parseQuantity(usage[resource]), 0);
  return { cpu: sum("cpu"), memory: sum("memory") };
};

/**
 * Returns the CPU and memory usage of "pods" or "nodes", in cores and bytes by "namespace/name".
 * Returns null until it has loaded, or if the cluster has no metrics API.
 */
export const useMetrics = (plural, namespace) => {
  const [usage, setUsage] = useState(null);
  const kind = kinds.use().get(`metrics.k8s.io/${plural}`);
  const path = kind && pathOf(kind, namespace);
  useEffect(() => {
    setUsage(null);
    if (!path) {
      return undefined;
    }
    const abort = new AbortController();
    const read = async () => {
      try {
        const { items } = await json(path, { signal: abort.signal });
        setUsage(new Map(items.map(item => [keyOf(item), usageOf(item)])));
      } catch {
        // Keeps the last values. Lists work without the usage columns.
      }
    };
    read();
    const timer = setInterval(() => document.hidden || read(), INTERVAL_MS);
    return () => {
      clearInterval(timer);
      abort.abort();
    };
  }, [path]);
  return usage;
};
