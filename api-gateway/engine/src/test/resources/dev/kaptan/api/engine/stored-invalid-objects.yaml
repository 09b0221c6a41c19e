# Valid objects, each with merge patches that make it invalid, by the end of the field that is then reported.
# A name in a patch is a suffix for the object's name.
- path: /api/v1/namespaces/default/pods
  object: {spec: &pod {containers: [{name: a, image: a}]}}
  faults:
    resizePolicy[0].restartPolicy: {spec: {initContainers: [{name: i, image: a, imagePullPolicy: Always, terminationMessagePath: /a, terminationMessagePolicy: File, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]}}
    extendedResourceClaimStatus.requestMappings: {status: {extendedResourceClaimStatus: {resourceClaimName: a}}}
    requestMappings[0].containerName: {status: {extendedResourceClaimStatus: {resourceClaimName: a, requestMappings: [{containerName: b, resourceName: a, requestName: a}]}}}
    allocatedResourcesStatus[0].name: {status: {containerStatuses: [{name: a, allocatedResourcesStatus: [{name: "claim:a"}]}]}}
    resources[0].health: {status: {containerStatuses: [{name: b, allocatedResourcesStatus: [{name: a, resources: [{resourceID: a, health: b}]}]}]}}
    ephemeralContainerStatuses[0].allocatedResourcesStatus: {status: {ephemeralContainerStatuses: [{name: a, allocatedResourcesStatus: [{name: a}]}]}}
- path: /apis/apps/v1/namespaces/default/statefulsets
  object: {spec: {selector: {matchLabels: {a: a}}, template: {metadata: {labels: {a: a}}, spec: *pod}}}
  faults:
    rollingUpdate.maxUnavailable: {spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 0}}}}
    image.reference: {spec: {template: {spec: {volumes: [{name: a, image: {pullPolicy: Always}}]}}}}
- path: /apis/batch/v1/namespaces/default/cronjobs
  object: {spec: {schedule: "@daily", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}}}
  faults:
    spec.schedule: {spec: {schedule: "٣ * * * *"}}
    spec.timeZone: {spec: {timeZone: UTC+0}}
- path: /apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers
  object: {spec: {maxReplicas: 1, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, behavior: {scaleUp: {}}}}
  faults:
    scaleUp.tolerance: {spec: {behavior: {scaleUp: {tolerance: "-1"}}}}
    conditions[0].observedGeneration: {status: {conditions: [{type: A, status: "True", observedGeneration: -1}]}}
- path: /apis/storage.k8s.io/v1/csidrivers
  object: {spec: {}}
  faults:
    spec.nodeAllocatableUpdatePeriodSeconds: {spec: {nodeAllocatableUpdatePeriodSeconds: 1}}
    spec.serviceAccountTokenInSecrets: {spec: {serviceAccountTokenInSecrets: true}}
- path: /apis/storage.k8s.io/v1/volumeattachments
  object: {spec: {attacher: a, nodeName: a, source: {persistentVolumeName: a}}}
  faults:
    attachError.errorCode: {status: {attachError: {errorCode: -1}}}
- path: /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations
  object: {}
  faults:
    metadata.name: {metadata: {name: .static.k8s.io}}
    clientConfig.url: {webhooks: [{name: a.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {url: "https://a.invalid:a"}}]}
- path: /apis/resource.k8s.io/v1/resourceslices
  object: {spec: {driver: a, nodeName: a, pool: {name: a, generation: 1, resourceSliceCount: 1}}}
  faults:
    spec: {spec: {devices: [{name: a}], sharedCounters: [{name: a, counters: {a: {value: "1"}}}]}}
    sharedCounters[0].counters: {spec: {sharedCounters: [{name: a, counters: {"A!": {value: "1"}}}]}}
    consumesCounters[0].counterSet: {spec: {devices: [{name: a, consumesCounters: [{counterSet: "A!", counters: {a: {value: "1"}}}]}]}}
    spec.devices[0]: {spec: {devices: [{name: a, allNodes: true}]}}
    taints[0].key: {spec: {devices: [{name: a, taints: [{key: "A!", effect: NoSchedule}]}]}}
    bindingFailureConditions: {spec: {devices: [{name: a, bindingConditions: [a]}]}}
    requestPolicy: {spec: {devices: [{name: a, capacity: {a: {value: "1", requestPolicy: {default: "1"}}}}]}}
    validValues[0]: {spec: {devices: [{name: a, allowMultipleAllocations: true, capacity: {a: {value: "1", requestPolicy: {default: "2", validValues: ["2"]}}}}]}}
    validRange.step: {spec: {devices: [{name: a, allowMultipleAllocations: true, capacity: {a: {value: "9", requestPolicy: {default: "2", validRange: {min: "1", step: "2"}}}}}]}}
- path: /apis/resource.k8s.io/v1/devicetaintrules
  object: {spec: {taint: {key: a, effect: None}}}
  faults:
    taint.key: {spec: {taint: {key: "A!"}}}
- path: /apis/resource.k8s.io/v1/namespaces/default/resourceclaims
  object: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a}}]}}}
  faults:
    results[0].bindingFailureConditions: {status: {allocation: {devices: {results: [{request: a, driver: a, pool: a, device: a, bindingConditions: [a]}]}}}}
    tolerations[0].value: {status: {allocation: {devices: {results: [{request: a, driver: a, pool: a, device: a, tolerations: [{operator: Exists, value: a}]}]}}}}
    opaque.parameters: {status: {allocation: {devices: {config: [{source: FromClaim, opaque: {driver: a}}]}}}}
    devices[0].shareID:
      status:
        allocation: {devices: {results: [{request: a, driver: a, pool: a, device: a, shareID: b}]}}
        devices: [{driver: a, pool: a, device: a, shareID: b}]
