import { useEffect, useState } from "preact/hooks";

import { json } from "./api.js";

const known = new Map();

/** Whether the user has a right, by the server's own word. */
const allowed = attributes => {
  const key = JSON.stringify(attributes);
  if (!known.has(key)) {
    const review = { apiVersion: "authorization.k8s.io/v1", kind: "SelfSubjectAccessReview", spec: { resourceAttributes: attributes } };
    const asked = json("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", { method: "POST", body: review });
    known.set(key, asked.then(answer => answer.status.allowed, () => known.delete(key) && false));
    setTimeout(() => known.delete(key), 60_000);
  }
  return known.get(key);
};

export const forgetRights = () => known.clear();

/** Those of the rights that the user has, as booleans in their order: each has a `verb`, and may name a `subresource`. */
export const useRights = (kind, { name, namespace }, rights) => {
  const all = rights.map(right => ({ group: kind.group, resource: kind.plural, namespace, name, ...right }));
  const [answers, answer] = useState([]);
  useEffect(() => {
    let current = true;
    Promise.all(all.map(allowed)).then(found => current && answer(found));
    return () => {
      current = false;
    };
  }, [JSON.stringify(all)]);
  return answers;
};
