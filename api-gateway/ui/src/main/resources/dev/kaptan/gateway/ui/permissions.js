import { useEffect, useState } from "preact/hooks";

import { json } from "./api.js";

const cache = new Map();

/** Checks a permission with a SelfSubjectAccessReview, and caches the result for a minute. */
const isAllowed = attributes => {
  const key = JSON.stringify(attributes);
  if (!cache.has(key)) {
    const review = { apiVersion: "authorization.k8s.io/v1", kind: "SelfSubjectAccessReview", spec: { resourceAttributes: attributes } };
    const pending = json("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", { method: "POST", body: review });
    cache.set(key, pending.then(review => review.status.allowed, () => cache.delete(key) && false));
    setTimeout(() => cache.delete(key), 60_000);
  }
  return cache.get(key);
};

export const clearPermissions = () => cache.clear();

/** Returns one boolean per permission. Each permission has a `verb` and optionally a `subresource`. */
export const usePermissions = (kind, { name, namespace }, permissions) => {
  const all = permissions.map(permission => ({ group: kind.group, resource: kind.plural, namespace, name, ...permission }));
  const [results, setResults] = useState([]);
  useEffect(() => {
    let current = true;
    Promise.all(all.map(isAllowed)).then(values => current && setResults(values));
    return () => {
      current = false;
    };
  }, [JSON.stringify(all)]);
  return results;
};
