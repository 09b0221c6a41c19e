version:
  subresources:
    status: {}
    scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}
  schema:
    openAPIV3Schema:
      type: object
      properties:
        spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
        status: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {phase: {type: string, enum: [a]}}}
objects:
  free: {a: 1, none: null, m: {k: v, a/b~: 2}, l: [1, {k: v}], e: []}
  scaled: {replicas: 2}

# Each operation is sent with each path to the object "free".
operations:
- {op: add, path: PATH, value: 1}
- {op: add, path: PATH}
- {op: remove, path: PATH}
- {op: replace, path: PATH, value: 3}
- {op: replace, path: PATH}
- {op: test, path: PATH, value: 1}
- {op: test, path: PATH, value: null}
- {op: copy, from: PATH, path: /spec/to}
- {op: copy, from: /spec/m, path: PATH}
- {op: move, from: PATH, path: /spec/to}
- {op: move, from: /spec/m, path: PATH}
paths: [spec, x/spec/a, /spec/, /spec/a, /spec/a/b, /spec/new, /spec/new/b, /spec/none, /spec/none/b, /spec/m, /spec/m/k, /spec/m/a~1b~0, /spec/m/0, /spec/m/-,
  /spec/l/0, /spec/l/01, /spec/l/+1, /spec/l/2, /spec/l/3, /spec/l/-, /spec/l/-1, /spec/l/-2, /spec/l/-3, /spec/l/-4, /spec/l/k, /spec/l/-1/k, /spec/l/-/k, /spec/e/0, /spec/e/-1,
  /top, /metadata/labels/a, null, 1]

# Each is the patch type or "get", an object with its subresource and query, and the body.
requests:
- [json, free, '[]']
- [json, free, 'null']
- [json, free, '{}']
- [json, free, '[1]']
- [json, free, '[{}]']
- [json, free, '[{"op": "other", "path": "/spec"}]']
- [json, free, '[{"op": "add", "path": "", "value": {}}]']
- [json, free, '[{"op": "remove", "path": ""}]']
- [json, free, '[{"op": "test", "path": "/spec/a", "value": 1.0}]']
- [json, free, '[{"op": "test", "path": "/spec/m", "value": {"a/b~": 2, "k": "v"}}]']
- [json, free, '[{"op": "remove", "path": "/spec/a", "other": 1, "op": "remove"}]']
- [json, "free?fieldValidation=Strict", '[{"op": "remove", "path": "/spec/a", "other": 1}]']
- [json, "free?fieldValidation=Ignore", '[{"op": "remove", "path": "/spec/a", "other": 1}]']
- [json, free, '[{"op": "remove", "path": "/kind"}]']
- [json, free, '[{"op": "remove", "path": "/metadata"}]']
- [json, configmap, '[{"op": "replace", "path": "/data/new", "value": "1"}]']
- [json, configmap, '[{"op": "replace", "path": "/data/new"}]']
- [json, configmap, '[{"op": "copy", "from": "/data/none", "path": "/data/new"}]']
- [json, configmap, '[{"op": "replace", "path": "/other", "value": 1}]']
- [json, configmap, '[{"op": "replace", "path": "/data/a", "value": 1}]']
- [merge, configmap, '{"data": {"a": 1}}']
- [merge, configmap, '{"binaryData": {"b": "?"}}']
- [merge, configmap, '{"data": {"a": "1", "a": "2"}}']
- [merge, configmap, '{"kind": "Secret"}']
- [merge, configmap, '{"apiVersion": "v2"}']
- [merge, configmap, '{"metadata": {"uid": "other"}}']
- [merge, configmap, '{"metadata": {"name": "other"}}']
- [merge, configmap, '{"metadata": {"namespace": "other"}}']
- [merge, configmap, '[]']
- [merge, "configmap?fieldValidation=Strict", '{"other": 1}']
- [strategic-merge, configmap, '{"data": {"a": 1}}']
- [strategic-merge, configmap, '{"data": {"a": true}}']
- [strategic-merge, configmap, '{"immutable": "a"}']
- [strategic-merge, configmap, '{"metadata": {"labels": "a"}}']
- [strategic-merge, configmap, '{"metadata": {"finalizers": 1}}']
- [strategic-merge, configmap, '{"metadata": {"generation": 1.5}}']
- [strategic-merge, configmap, '{"metadata": true}']
- [apply, "configmap?fieldManager=m", '{"apiVersion": "v1", "kind": "ConfigMap", "data": {"c": "d"}}']
- [apply, "configmap?fieldManager=m", '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "other"}}']
- [apply, "configmap?fieldManager=m", '{"apiVersion": "v1", "kind": "ConfigMap", "data": {"a": "c"}}']
- [apply, "configmap?fieldManager=m", '{"apiVersion": "v1", "kind": "ConfigMap", "other": 1}']
- [apply, "configmap-missing?fieldManager=m", '{"apiVersion": "v1", "kind": "ConfigMap"}']
- [strategic-merge, configmap, '{"data": {"a": "1", "a": "2"}, "other": 1}']
- [strategic-merge, "configmap?fieldValidation=Strict", '{"other": 1}']
- [apply, "configmap?fieldManager=m", '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "target", "uid": "other"}}']
- [apply, "configmap?fieldManager=m", "{\n\t\"apiVersion\":\t\"v1\",\n\t\"kind\": \"ConfigMap\",\n\t\"metadata\": {\"name\": \"target\"}\n}"]
- [apply, "configmap?fieldManager=m", "apiVersion: v1\nkind: ConfigMap\t# a comment\nmetadata: {name: target}\ndata:\n  c: \td\t\n"]
- [merge, free, '{"metadata": {"labels": 1}}']
- [merge, free, '{"metadata": {"uid": "other"}}']
- [merge, free, '{"kind": "Other"}']
- [merge, "free?fieldValidation=Strict", '{"other": 1}']
- [strategic-merge, free, '{}']
- [merge, free, '{"spec": {"replicas": -1}}']
- [merge, free, '{"spec": {"replicas": "1"}}']
- [merge, free, '{"spec": {"replicas": 2147483648}}']
- [merge, free, '{"status": {"phase": "b"}}']
- [merge, free/status, '{"status": {"phase": "b"}}']
- [merge, free/status, '{"status": {"phase": "a"}, "spec": {"a": 2}, "metadata": {"labels": {"a": "b"}}}']
- [merge, free/status, '{"status": {"replicas": -1}}']
- [merge, free/status, '{"status": {"selector": {}}}']
- [get, free/scale]
- [get, scaled/scale]
- [merge, free/scale, '{}']
- [merge, free/scale, '{"spec": {"replicas": 1}}']
- [merge, scaled/scale, '{"spec": {"replicas": -1}}']
- [merge, scaled/scale, '{"spec": {"replicas": "1"}}']
- [json, scaled/scale, '[{"op": "replace", "path": "/spec/replicas", "value": 0}]']
- [strategic-merge, scaled/scale, '{"spec": {"replicas": 1}}']
