import { useEffect, useState } from "preact/hooks";

import { json } from "./api.js";

const cache = new Map();

/** Checks a permission with a SelfSubjectAccessReview, and caches the result for a minute. It is undefined if the check fails. */
export const isAllowed = attributes => {
  const key = JSON.stringify(attributes);
  if (!cache.has(key)) {
    const review = { apiVersion: "authorization.k8s.io/v1", kind: "SelfSubjectAccessReview", spec: { resourceAttributes: attributes } };
    const pending = json("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", { method: "POST", body: review });
    cache.set(key, pending.then(review => review.status.allowed, () => void cache.delete(key)));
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

/** Returns the IDs of the kinds that the user may not list in a namespace, or in all if it is empty. */
export const useForbiddenKinds = (served, namespace) => {
  const [forbidden, setForbidden] = useState(new Set());
  useEffect(() => {
    let current = true;
    const check = async () => {
      const all = (await isAllowed({ verb: "list", group: "*", resource: "*" })) ? [] : [...served.values()];
      const results = await Promise.all(all.map(({ group, plural, namespaced }) => isAllowed({ verb: "list", group, resource: plural, namespace: namespaced ? namespace : "" })));
      return new Set(all.filter((_, index) => results[index] === false).map(({ id }) => id));
    };
    check().then(ids => current && setForbidden(ids));
    return () => {
      current = false;
    };
  }, [served, namespace]);
  return forbidden;
};
