(async () => {
  const [{ graphOf }, { CARD_HEIGHT, componentsOf, layout }] = await Promise.all([import("/ui/graph.js"), import("/ui/layout.js")]);
  const meta = (kind, name, owner) => ({
    name: String(name),
    uid: `${kind}/${name}`,
    ownerReferences: owner ? [{ apiVersion: "v1", kind: owner.split("/")[0], name: owner, uid: owner, controller: true }] : undefined,
  });

  /** Objects that own, use and route to each other at random, including cycles. */
  const clusterOf = seed => {
    let state = seed;
    const below = most => {
      state = (Math.imul(state, 1103515245) + 12345) & 0x7fffffff;
      return (state >> 8) % most;
    };
    const some = (most, make) => Array.from({ length: below(most) }, (_, index) => make(index));
    const workload = kind => index => ({ metadata: meta(kind, index, below(2) && `${["Deployment", "ReplicaSet", "Database"][below(3)]}/${below(9)}`), spec: { replicas: below(3) }, status: {} });
    const pod = index => ({
      metadata: meta("Pod", `pod-${index}`, below(5) && `ReplicaSet/${below(9)}`),
      spec: { volumes: some(2, () => ({ name: "data", persistentVolumeClaim: { claimName: String(below(20)) } })) },
      status: { phase: ["Running", "Pending", "Succeeded", "Failed"][below(4)] },
    });
    const service = index => ({ metadata: meta("Service", index), spec: {} });
    const slice = index => ({ metadata: { labels: { "kubernetes.io/service-name": String(index) } }, endpoints: some(9, () => ({ targetRef: { uid: `Pod/pod-${below(300)}` } })) });
    const ingress = index => ({ metadata: meta("Ingress", index), spec: { rules: [{ http: { paths: some(4, () => ({ backend: { service: { name: String(below(12)) } } })) } }] } });
    return {
      "apps/deployments": some(9, workload("Deployment")),
      "apps/replicasets": some(9, workload("ReplicaSet")),
      "core/pods": some(300, pod),
      "core/persistentvolumeclaims": some(20, index => ({ metadata: meta("PersistentVolumeClaim", index), status: { phase: "Bound" } })),
      "core/services": some(12, service),
      "discovery.k8s.io/endpointslices": some(12, slice),
      "networking.k8s.io/ingresses": some(5, ingress),
    };
  };

  const failureOf = objects => {
    const components = componentsOf(graphOf(objects, []));
    const places = [...layout(components, new Set()).places];
    const shown = new Set(places.flatMap(([{ objects: held }]) => held.map(({ metadata }) => metadata.uid)));
    const lost = objects["core/pods"].filter(({ metadata }) => !shown.has(metadata.uid));
    if (lost.length) {
      return `${lost.length} Pods are on no card`;
    }
    const columns = Map.groupBy(places, ([, { column }]) => column);
    for (const cards of columns.values()) {
      const tops = cards.map(([, { top }]) => top).sort((a, b) => a - b);
      if (tops.some((top, index) => index > 0 && top - tops[index - 1] < CARD_HEIGHT)) {
        return "cards overlap";
      }
    }
    return "";
  };

  for (let seed = 1; seed <= 500; seed++) {
    const failure = failureOf(clusterOf(seed));
    if (failure) {
      return `seed ${seed}: ${failure}`;
    }
  }
  return "";
})()
