apiVersion: v1
kind: ConfigMap
metadata: {name: game-demo}
data:
  player_initial_lives: "3"
  ui_properties_file_name: user-interface.properties
  game.properties: |
    enemy.types=aliens,monsters
    player.maximum-lives=5
---
apiVersion: v1
kind: Secret
metadata: {name: test-secret}
immutable: true
data: {username: bXktYXBw, password: Mzk1MjgkdmRnN0pi}
---
apiVersion: v1
kind: Secret
metadata: {name: basic-auth}
type: kubernetes.io/basic-auth
stringData: {username: admin, password: t0p-Secret}
---
apiVersion: v1
kind: Pod
metadata: {name: configmap-demo, labels: {zone: us-est-coast}, annotations: {build: two}}
spec:
  containers:
    - name: demo
      image: alpine
      command: [sleep, "3600"]
      env:
        - {name: PLAYER_INITIAL_LIVES, valueFrom: {configMapKeyRef: {name: game-demo, key: player_initial_lives}}}
        - {name: SECRET_USERNAME, valueFrom: {secretKeyRef: {name: test-secret, key: username, optional: false}}}
        - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: CPU_REQUEST, valueFrom: {resourceFieldRef: {containerName: demo, resource: requests.cpu}}}
        - {name: GREETING, value: Warm greetings to}
        - {name: MESSAGE, value: $(GREETING) $(NODE)}
      envFrom: [{secretRef: {name: basic-auth}, prefix: AUTH_}]
      resources: {requests: {memory: 32Mi, cpu: 125m}, limits: {memory: 64Mi, cpu: 250m}}
      volumeMounts:
        - {name: config, mountPath: /config, readOnly: true}
        - {name: secret-volume, mountPath: /etc/secret-volume, readOnly: true}
        - {name: podinfo, mountPath: /etc/podinfo}
        - {name: all-in-one, mountPath: /projected-volume, readOnly: true}
  volumes:
    - {name: config, configMap: {name: game-demo, items: [{key: game.properties, path: game.properties}]}}
    - {name: secret-volume, secret: {secretName: test-secret, defaultMode: 0400}}
    - name: podinfo
      downwardAPI:
        items:
          - {path: labels, fieldRef: {fieldPath: metadata.labels}}
          - {path: mem_limit, resourceFieldRef: {containerName: demo, resource: limits.memory, divisor: 1Mi}}
    - name: all-in-one
      projected:
        sources:
          - {secret: {name: test-secret, items: [{key: username, path: my-group/my-username, mode: 511}]}}
          - {configMap: {name: game-demo, items: [{key: game.properties, path: my-group/my-config}]}}
          - {serviceAccountToken: {path: vault-token, expirationSeconds: 7200, audience: vault}}
--- # promised
- apiVersion: v1
  kind: Pod
  status: {phase: Running, qosClass: Burstable, conditions: [{type: Ready, status: "True"}]}
