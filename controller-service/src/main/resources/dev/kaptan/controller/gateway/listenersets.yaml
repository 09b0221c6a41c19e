apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: listenersets.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
    gateway.networking.k8s.io/bundle-version: v1.7.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names:
    kind: ListenerSet
    listKind: ListenerSetList
    plural: listenersets
    singular: listenerset
    shortNames: [lset]
    categories: [gateway-api]
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status'}
        - {name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          description: Adds listeners to a Gateway that allows it.
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              required: [listeners, parentRef]
              properties:
                parentRef:
                  type: object
                  required: [name]
                  properties:
                    group: {type: string, default: gateway.networking.k8s.io, maxLength: 253}
                    kind: {type: string, default: Gateway, minLength: 1, maxLength: 63}
                    namespace: {type: string, minLength: 1, maxLength: 63}
                    name: {type: string, minLength: 1, maxLength: 253}
                listeners:
                  type: array
                  minItems: 1
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  x-kubernetes-validations:
                    - rule: "self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol && has(a.hostname) == has(b.hostname) && (!has(a.hostname) || a.hostname == b.hostname)))"
                      message: listeners must differ in port, protocol or hostname
                  items:
                    type: object
                    required: [name, port, protocol]
                    x-kubernetes-validations:
                      - rule: "!has(self.tls) || !(self.protocol in ['HTTP', 'TCP', 'UDP'])"
                        message: the protocols HTTP, TCP and UDP take no tls
                      - rule: "self.protocol != 'HTTPS' || !has(self.tls) || self.tls.mode == 'Terminate'"
                        message: the protocol HTTPS needs the tls mode Terminate
                      - rule: "self.protocol != 'TLS' || has(self.tls)"
                        message: the protocol TLS needs tls
                      - rule: "!has(self.hostname) || !(self.protocol in ['TCP', 'UDP'])"
                        message: the protocols TCP and UDP take no hostname
                    properties:
                      name: &section
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      hostname:
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      port: {type: integer, format: int32, minimum: 1, maximum: 65535}
                      protocol:
                        type: string
                        minLength: 1
                        maxLength: 255
                      tls:
                        type: object
                        x-kubernetes-validations:
                          - rule: "self.mode != 'Terminate' || has(self.certificateRefs) && size(self.certificateRefs) > 0 || has(self.options) && size(self.options) > 0"
                            message: the mode Terminate needs certificateRefs or options
                        properties:
                          mode: {type: string, default: Terminate, enum: [Terminate, Passthrough]}
                          certificateRefs:
                            type: array
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items:
                              type: object
                              required: [name]
                              properties:
                                group: {type: string, default: '', maxLength: 253}
                                kind: {type: string, default: Secret, minLength: 1, maxLength: 63}
                                name: {type: string, minLength: 1, maxLength: 253}
                                namespace: {type: string, minLength: 1, maxLength: 63}
                          options: {type: object, maxProperties: 16, additionalProperties: {type: string, maxLength: 4096}}
                      allowedRoutes:
                        type: object
                        default: {namespaces: {from: Same}}
                        properties:
                          namespaces:
                            type: object
                            default: {from: Same}
                            properties:
                              from: {type: string, default: Same, enum: [All, Selector, Same]}
                              selector:
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels: {type: object, additionalProperties: {type: string}}
                                  matchExpressions:
                                    type: array
                                    x-kubernetes-list-type: atomic
                                    items:
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key: {type: string}
                                        operator: {type: string}
                                        values: {type: array, x-kubernetes-list-type: atomic, items: {type: string}}
                          kinds:
                            type: array
                            maxItems: 8
                            x-kubernetes-list-type: atomic
                            items: &routeKind
                              type: object
                              required: [kind]
                              properties:
                                group: {type: string, default: gateway.networking.k8s.io, maxLength: 253}
                                kind: {type: string, minLength: 1, maxLength: 63}
            status:
              type: object
              default:
                conditions:
                  - {type: Accepted, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: '1970-01-01T00:00:00Z'}
                  - {type: Programmed, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: '1970-01-01T00:00:00Z'}
              properties:
                conditions: &conditions
                  type: array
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
                listeners:
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, attachedRoutes, conditions]
                    properties:
                      name: *section
                      attachedRoutes: {type: integer, format: int32}
                      supportedKinds: {type: array, maxItems: 8, x-kubernetes-list-type: atomic, items: *routeKind}
                      conditions: *conditions
