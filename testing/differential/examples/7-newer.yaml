# Kinds, fields and rules that came after 1.34.
Pod/restart-rules:
  since: "1.35"
  only: [/spec/containers/0/restartPolicyRules, /spec/initContainers/0/restartPolicyRules, /spec/initContainers/0/restartPolicy, /spec/hostnameOverride, /spec/volumes/0/image, /spec/containers/0/env/0/valueFrom/fileKeyRef]
  object:
    spec:
      restartPolicy: Never
      hostnameOverride: a
      initContainers:
      - {name: init, image: "nginx:1", restartPolicy: Never, restartPolicyRules: &restart [{action: Restart, exitCodes: {operator: In, values: [1]}}]}
      containers:
      - {name: a, image: "nginx:1", restartPolicy: Never, restartPolicyRules: *restart, env: [{name: A, valueFrom: {fileKeyRef: {volumeName: e, path: a, key: A, optional: false}}}]}
      volumes: [{name: i, image: {reference: "nginx:1"}}, {name: e, emptyDir: {}}]
  related:
  - /spec/initContainers/0/restartPolicy: [Always]
    /spec/initContainers/0/restartPolicyRules/0/action: [RestartAllContainers]
    /spec/initContainers/0/resizePolicy: [[{resourceName: cpu, restartPolicy: RestartContainer}]]
    /spec/restartPolicy: [Always]
  - /spec/hostNetwork: [true]
    /spec/setHostnameAsFQDN: [true]
    /spec/containers/0/volumeMounts: [[{name: i, mountPath: /i, subPath: a}]]

Pod/devices:
  since: "1.36"
  only: [/status/extendedResourceClaimStatus, /status/resourceClaimStatuses, /status/containerStatuses/0/allocatedResourcesStatus, /status/resources, /status/allocatedResources]
  object:
    spec:
      resourceClaims: [{name: a, resourceClaimName: a}]
      containers: [{name: a, image: "nginx:1", resources: {limits: {example.com/gpu: 1}, claims: [{name: a}]}}]
  status:
    resourceClaimStatuses: [{name: a, resourceClaimName: a}]
    extendedResourceClaimStatus: {resourceClaimName: c, requestMappings: [{containerName: a, resourceName: example.com/gpu, requestName: r}]}
    containerStatuses: [{name: a, allocatedResourcesStatus: [{name: "claim:a", resources: [{resourceID: a, health: Healthy}]}]}]
  related:
  - /status/containerStatuses/0/allocatedResourcesStatus/0/name: [example.com/gpu, "claim:b", "claim:a/b", "claim:c/r"]

Pod/certificates:
  since: "1.37"
  only: [/spec/volumes/0/projected/sources/0/clusterTrustBundle, /spec/volumes/0/projected/sources/1/podCertificate]
  object:
    spec:
      automountServiceAccountToken: false
      containers: [{name: a, image: "nginx:1"}]
      volumes:
      - name: p
        projected:
          sources:
          - clusterTrustBundle: {signerName: example.com/a, labelSelector: {}, path: a}
          - podCertificate: {signerName: example.com/a, keyType: ED25519, credentialBundlePath: c}

Pod/level-defaults:
  since: "1.35"
  only: [/metadata/labels]
  object:
    spec:
      containers:
      - {name: a, image: "nginx:1", resources: {limits: {cpu: 1, memory: 1Gi}}}
      - {name: c, image: "nginx:1", resources: {limits: {cpu: 1, memory: 1Gi}}}
  subresources: {resize: /spec}
  related:
  - /spec/resources: [{}, {limits: {}}, {requests: {cpu: 2}}, {requests: {cpu: 3, memory: 2Gi}}, {limits: {cpu: 2}}, {limits: {cpu: 4, memory: 4Gi}}, {requests: {cpu: 0}}]
    /spec/containers/1/resources: [{}, {requests: {cpu: 1}}, {requests: {cpu: 0}, limits: {cpu: 1, memory: 1Gi}}, {limits: {cpu: 1, memory: 1Gi, hugepages-2Mi: 2Mi}}]
    /spec/initContainers: [[{name: i, image: "nginx:1"}], [{name: i, image: "nginx:1", restartPolicy: Always, resources: {limits: {cpu: 1, memory: 1Gi}}}]]

ResourceQuota/limits:
  since: "1.35"
  only: [/metadata/labels]
  object: {spec: {hard: {limits.cpu: 1, limits.memory: 1Gi, limits.ephemeral-storage: 1Gi}}}
  related:
  - /spec/hard/cpu: [2]
    /spec/hard/requests.cpu: [1, 3]
    /spec/hard/requests.memory: [2Gi]
    /spec/hard/ephemeral-storage: [2Gi]
    /spec/hard/requests.ephemeral-storage: [2Gi]

ValidatingWebhookConfiguration/reserved:
  since: "1.35"
  apiVersion: admissionregistration.k8s.io/v1
  only: [/metadata/labels]
  object:
    webhooks:
    - name: a.example.com
      admissionReviewVersions: [v1]
      sideEffects: None
      clientConfig: {url: "https://a.invalid"}
      rules: [&rule {apiGroups: [a.invalid], apiVersions: [v1], operations: [CREATE], resources: [a]}]
  related:
  - /metadata/name: [a.static.k8s.io]
  - /webhooks/0/rules/0/apiGroups: [[authentication.k8s.io, authorization.k8s.io], ["*"]]
    /webhooks/0/rules/0/resources: [[tokenreviews, selfsubjectreviews, subjectaccessreviews], ["*"]]

MutatingAdmissionPolicy/plain:
  apiVersion: admissionregistration.k8s.io/v1
  since: "1.36"
  object:
    spec:
      paramKind: {apiVersion: v1, kind: ConfigMap}
      matchConstraints: {resourceRules: [*rule]}
      matchConditions: [{name: a, expression: "true"}]
      variables: [{name: a, expression: "1"}]
      reinvocationPolicy: Never
      mutations:
      - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}
      - {patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'remove', path: '/a'}]"}}
  related:
  - /metadata/name: [a.static.k8s.io]
  - /spec/matchConstraints/resourceRules/0/operations: [[DELETE], ["*"]]

MutatingAdmissionPolicyBinding/plain:
  apiVersion: admissionregistration.k8s.io/v1
  since: "1.36"
  object:
    spec: {policyName: a, paramRef: {name: a, parameterNotFoundAction: Allow}, matchResources: {resourceRules: [*rule]}}
  related:
  - /metadata/name: [a.static.k8s.io]
    /spec/policyName: [a.static.k8s.io]

ResourceSlice/counters:
  apiVersion: resource.k8s.io/v1
  since: "1.36"
  only: [/spec/sharedCounters]
  object:
    spec:
      driver: a
      nodeName: a
      pool: &pool {name: a, generation: 1, resourceSliceCount: 2}
      sharedCounters: [{name: a, counters: {a: {value: 1}}}]

ResourceSlice/shared:
  apiVersion: resource.k8s.io/v1
  since: "1.36"
  only: [/spec/devices, /spec/perDeviceNodeSelection]
  object:
    spec:
      driver: a
      perDeviceNodeSelection: true
      pool: *pool
      devices:
      - name: a
        nodeName: a
        allowMultipleAllocations: true
        capacity:
          a: {value: 8, requestPolicy: {default: 2, validRange: {min: 2, max: 6, step: 2}}}
          c: {value: 8, requestPolicy: {default: 2, validValues: [2, 4]}}
        consumesCounters: [{counterSet: a, counters: {a: {value: 1}}}]
        taints: [{key: a, effect: NoSchedule, timeAdded: "2020-01-01T00:00:00Z"}]
        bindingConditions: [a]
        bindingFailureConditions: [c]
  related:
  - /spec/driver: [A]
  - /spec/devices/0/bindingFailureConditions: [[a]]
  - /spec/devices/0/capacity/c/requestPolicy/validValues: [[4, 2], [2, 2000m], [2, 1500m]]

ResourceClaim/shared:
  apiVersion: resource.k8s.io/v1
  since: "1.36"
  only: [/spec/devices/requests/0/exactly/capacity, /spec/devices/requests/0/exactly/tolerations, /spec/devices/constraints, /status/devices/0/shareID]
  object:
    spec:
      devices:
        requests: [{name: a, exactly: {deviceClassName: a, capacity: {requests: {a: 1}}, tolerations: [{key: a, operator: Exists}]}}]
        constraints: [{distinctAttribute: example.com/a}]
  status:
    allocation: {devices: {results: [{request: a, driver: a, pool: a, device: a, shareID: &share 11111111-1111-1111-1111-111111111111}]}}
    devices: [{driver: a, pool: a, device: a, shareID: *share}]

ResourceClaim/allocating:
  since: "1.35"
  apiVersion: resource.k8s.io/v1
  scope: allocating
  only: [/status/allocation]
  object: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a}}]}}}
  status: {}
  related:
  - /status/allocation/devices/results:
    - [{request: a, driver: a, pool: a, device: a, shareID: b}]
    - [{request: a, driver: a, pool: a, device: a, bindingConditions: [a, a]}]
    - [{request: a, driver: a, pool: a, device: a, bindingConditions: [a], bindingFailureConditions: [c]}]
    - [{request: a, driver: a, pool: a, device: a, tolerations: [{operator: Exists, value: a}]}]

DeviceTaintRule/plain:
  apiVersion: resource.k8s.io/v1
  since: "1.37"
  object:
    spec:
      deviceSelector: {driver: a, pool: a, device: a}
      taint: {key: a, value: a, effect: NoSchedule, timeAdded: "2020-01-01T00:00:00Z"}
  status:
    conditions: [&condition {type: A, status: "True", reason: A, message: a, lastTransitionTime: "2020-01-01T00:00:00Z"}]

StorageVersionMigration/plain:
  apiVersion: storagemigration.k8s.io/v1
  since: "1.37"
  object: {spec: {resource: {group: apps, resource: deployments}}}
  status: {resourceVersion: "1", conditions: [*condition]}
  related:
  - /status/conditions/0/type: [Running, Succeeded, Failed]
    /status/resourceVersion: [null]

ClusterTrustBundle/plain:
  apiVersion: certificates.k8s.io/v1
  since: "1.37"
  object:
    metadata: {name: "example.com:a:a"}
    spec:
      signerName: example.com/a
      trustBundle: |
        -----BEGIN CERTIFICATE-----
        MIIBLjCB4aADAgECAhRkuPMCChIw+3+SmJApfSmBA0kmgzAFBgMrZXAwDDEKMAgG
        A1UEAwwBYTAgFw0yNzAxMDkxNTM1MzNaGA8yMTI2MTIxNjE1MzUzM1owDDEKMAgG
        A1UEAwwBYTAqMAUGAytlcAMhAHfSn0xvEo+bwkNBW///MZ1LWRHjXMDNaCA4lZ2P
        IgEio1MwUTAdBgNVHQ4EFgQUAGevgXrqor0+M88iCClZ8eeWdFswHwYDVR0jBBgw
        FoAUAGevgXrqor0+M88iCClZ8eeWdFswDwYDVR0TAQH/BAUwAwEB/zAFBgMrZXAD
        QQDWtJy48EC0ilBy1FYkRBZW9dcno6CmV+10y+ruS2sI7BNT2njAnJRFwxFwa89y
        ZLAm9uycMuQAjOarsSBM1EoP
        -----END CERTIFICATE-----

PodCertificateRequest/plain:
  apiVersion: certificates.k8s.io/v1
  since: "1.37"
  object:
    spec:
      signerName: example.com/a
      podName: a
      podUID: a
      serviceAccountName: a
      serviceAccountUID: a
      nodeName: a
      nodeUID: a
      unverifiedUserAnnotations: {example.com/a: a}
      stubPKCS10Request: MH8wMwIBADAAMCowBQYDK2VwAyEAd9KfTG8Sj5vCQ0Fb//8xnUtZEeNcwM1oIDiVnY8iASKgADAFBgMrZXADQQCL5XHhjGR7Ee4d7bixbVqeVa0JUeX8WAul3EOWo8sUGDj6TI7cwyUlcs+AUJOnLHBfbabQ3PoTg02DiNp2gtoP
  status: {}
  related:
  - /status/conditions:
    - [{type: Denied, status: "True", reason: A, lastTransitionTime: "2020-01-01T00:00:00Z"}]
    - [{type: Issued, status: "True", reason: A, lastTransitionTime: "2020-01-01T00:00:00Z"}]
    - [{type: Failed, status: "False", reason: A, lastTransitionTime: "2020-01-01T00:00:00Z"}]
    /status/certificateChain: [a]
