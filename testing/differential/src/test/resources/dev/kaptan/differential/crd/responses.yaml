# Each request is "get", "post", "delete" or a patch type, the path, and the body. In the setup, a "get" waits for its path.
setup:
- - post
  - /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  - metadata: {name: replies.response.example.com}
    spec:
      group: response.example.com
      scope: Namespaced
      names: {kind: Reply, plural: replies}
      versions:
      - name: v1
        served: true
        storage: true
        subresources: {status: {}}
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec: {type: object, properties: {a: {type: string, default: stored}, m: {type: object, nullable: true, additionalProperties: {type: string}}}}
              status: {type: object, default: {}, properties: {phase: {type: string, default: New}}}
      - name: v2
        served: true
        storage: false
        subresources: {status: {}}
        schema: &plain
          openAPIV3Schema:
            type: object
            properties:
              spec: {type: object, properties: {a: {type: string}}}
              status: {type: object, properties: {phase: {type: string}}}
      - {name: v3, served: false, storage: false, schema: *plain}
- [get, /apis/response.example.com/v1/replies]
- [apply, "/apis/response.example.com/v1/namespaces/default/replies/old?fieldManager=m",
  {apiVersion: response.example.com/v1, kind: Reply, metadata: {name: old, labels: {a: b}, finalizers: [example.com/a]}, spec: {m: {a: b}}}]
- [apply, "/api/v1/namespaces/default/configmaps/old?fieldManager=m", {apiVersion: v1, kind: ConfigMap, metadata: {name: old, labels: {a: b}}, data: {a: b}}]
- [post, /api/v1/namespaces/default/services, {metadata: {name: alias}, spec: {ports: [{port: 80}], internalTrafficPolicy: Local}}]
- [merge, /api/v1/namespaces/default/services/alias, {spec: {type: ExternalName, externalName: example.com}}]

requests:
# A response has the defaults that a read adds.
- [post, /apis/response.example.com/v1/namespaces/default/replies, &v1 {apiVersion: response.example.com/v1, kind: Reply, metadata: {name: new}, status: {phase: Own}}]
- [post, "/apis/response.example.com/v1/namespaces/kube-system/replies?dryRun=All", *v1]
- [apply, "/apis/response.example.com/v1/namespaces/kube-public/replies/new?fieldManager=m", *v1]
- [post, /apis/response.example.com/v2/namespaces/default/replies, &v2 {apiVersion: response.example.com/v2, kind: Reply, metadata: {name: other}, spec: {}}]
- [post, "/apis/response.example.com/v2/namespaces/kube-system/replies?dryRun=All", *v2]
- [merge, "/apis/response.example.com/v1/namespaces/default/replies/old/status?dryRun=All", {status: null}]
- [merge, "/apis/response.example.com/v2/namespaces/default/replies/old/status?dryRun=All", {status: null}]
- [merge, "/apis/response.example.com/v2/namespaces/default/replies/old?dryRun=All", {spec: {a: null}}]

# A map that an apply empties is null only outside the built-in types.
- [apply, "/apis/response.example.com/v1/namespaces/default/replies/old?fieldManager=m&dryRun=All",
  {apiVersion: response.example.com/v1, kind: Reply, metadata: {name: old, labels: {}, finalizers: []}, spec: {m: {}}}]
- [apply, "/api/v1/namespaces/default/configmaps/old?fieldManager=m&dryRun=All", {apiVersion: v1, kind: ConfigMap, metadata: {name: old, labels: {}}, data: {}}]

# An ExternalName Service keeps its internal traffic policy, and shows it only in its status subresource.
- [get, /api/v1/namespaces/default/services/alias]
- [get, "/api/v1/namespaces/default/services/alias?resourceVersion=0"]
- [get, /api/v1/namespaces/default/services/alias/status]
- [get, "/api/v1/namespaces/default/services?fieldSelector=metadata.name=alias"]
- [get, "/api/v1/namespaces/default/services?fieldSelector=metadata.name=alias&watch=true&timeoutSeconds=1"]
- [merge, "/api/v1/namespaces/default/services/alias?dryRun=All", {spec: {externalName: example.org}}]
- [merge, "/api/v1/namespaces/default/services/alias?dryRun=All", {spec: {type: ClusterIP, clusterIP: None, externalName: null}}]
- [delete, "/api/v1/namespaces/default/services/alias?dryRun=All"]

# Only the built-in APIs respond to an unknown path with a Status.
- [get, /nothing]
- [post, /nothing, {}]
- [get, /healthz/nothing]
- [get, /openapi/v4]
- [get, /version/nothing]
- [get, /api/v2]
- [get, /api/v1/nothings]
- [get, /apis/apps/v2]
- [get, /apis/apps/v1beta1/deployments]
- [get, /apis/apiextensions.k8s.io/v1beta1/customresourcedefinitions]
- [get, /apis/extensions/v1beta1/ingresses]
- [get, /apis/none.example.com]
- [get, /apis/none.example.com/v1]
- [post, /apis/none.example.com/v1, {}]
- [get, /apis/none.example.com/v1/nothings]
- [get, /apis/response.example.com/v3]
- [get, /apis/response.example.com/v3/replies]
- [post, /apis/response.example.com/v3/namespaces/default/replies, {}]
- [get, /apis/response.example.com/v4/replies]
- [get, /apis/response.example.com/v1/nothings]
- [get, /apis/response.example.com/v1/replies/old]
- [get, /apis/response.example.com/v1/namespaces/default/replies/old/scale]
