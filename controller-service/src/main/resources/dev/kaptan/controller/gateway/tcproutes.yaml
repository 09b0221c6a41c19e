apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tcproutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
    gateway.networking.k8s.io/bundle-version: v1.7.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names:
    kind: TCPRoute
    listKind: TCPRouteList
    plural: tcproutes
    singular: tcproute
    categories: [gateway-api]
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          description: Routes the TCP connections of a Gateway listener to Services.
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              required: [rules]
              properties:
                parentRefs:
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                    - rule: "self.all(a, self.exists_one(b, a.name == b.name && a.kind == b.kind && a.group == b.group && has(a.__namespace__) == has(b.__namespace__) && (!has(a.__namespace__) || a.__namespace__ == b.__namespace__) && (!has(a.sectionName) || !has(b.sectionName) || a.sectionName == b.sectionName)))"
                      message: references to the same parent must each have a different sectionName
                  items: &parent
                    type: object
                    required: [name]
                    properties:
                      group: {type: string, default: gateway.networking.k8s.io, maxLength: 253}
                      kind: {type: string, default: Gateway, minLength: 1, maxLength: 63}
                      namespace: {type: string, minLength: 1, maxLength: 63}
                      name: {type: string, minLength: 1, maxLength: 253}
                      sectionName: {type: string, minLength: 1, maxLength: 253}
                      port: &port {type: integer, format: int32, minimum: 1, maximum: 65535}
                rules:
                  type: array
                  minItems: 1
                  maxItems: 1
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [backendRefs]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 253}
                      backendRefs:
                        type: array
                        minItems: 1
                        maxItems: 16
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations:
                            - rule: "has(self.port) || self.group != '' || self.kind != 'Service'"
                              message: a reference to a Service needs a port
                          properties:
                            group: {type: string, default: '', maxLength: 253, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$'}
                            kind: {type: string, default: Service, minLength: 1, maxLength: 63, pattern: '^[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?$'}
                            namespace: {type: string, minLength: 1, maxLength: 63}
                            name: {type: string, minLength: 1, maxLength: 253}
                            port: *port
                            weight: {type: integer, format: int32, default: 1, minimum: 0, maximum: 1000000}
            status:
              type: object
              required: [parents]
              properties:
                parents:
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [parentRef, controllerName, conditions]
                    properties:
                      parentRef: *parent
                      controllerName: {type: string, minLength: 1, maxLength: 253}
                      conditions:
                        type: array
                        minItems: 1
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [type, status, reason, message, lastTransitionTime]
                          properties:
                            type: {type: string, maxLength: 316}
                            status: {type: string, enum: ['True', 'False', Unknown]}
                            reason: {type: string, minLength: 1, maxLength: 1024}
                            message: {type: string, maxLength: 32768}
                            lastTransitionTime: {type: string, format: date-time}
                            observedGeneration: {type: integer, format: int64, minimum: 0}
