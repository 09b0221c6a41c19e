apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
    gateway.networking.k8s.io/bundle-version: v1.7.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names:
    kind: Gateway
    listKind: GatewayList
    plural: gateways
    singular: gateway
    shortNames: [gtw]
    categories: [gateway-api]
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Class, type: string, jsonPath: .spec.gatewayClassName}
        - {name: Address, type: string, jsonPath: '.status.addresses[*].value'}
        - {name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          description: An address at which listeners take requests, which routes lead to Services.
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              required: [gatewayClassName, listeners]
              properties:
                gatewayClassName: {type: string, minLength: 1, maxLength: 253}
                addresses:
                  description: Addresses that the Gateway should have; without any it gets a free one.
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                    - rule: "self.all(a, !has(a.value) || !(a.type in ['IPAddress', 'Hostname']) || self.exists_one(b, a.type == b.type && has(b.value) && a.value == b.value))"
                      message: an IP address or hostname must not be repeated
                  items: &address
                    type: object
                    x-kubernetes-validations:
                      - rule: "self.type != 'Hostname' || !has(self.value) || self.value.matches('^([*][.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                        message: the value must be a hostname
                      - rule: "self.type != 'IPAddress' || !has(self.value) || isIP(self.value)"
                        message: the value must be an IP address
                    properties:
                      type: {type: string, default: IPAddress, minLength: 1, maxLength: 253}
                      value: {type: string, maxLength: 253}
                allowedListeners:
                  description: The namespaces whose ListenerSets may add listeners.
                  type: object
                  properties:
                    namespaces:
                      type: object
                      default: {from: None}
                      properties:
                        from: {type: string, default: None, enum: [All, Selector, Same, None]}
                        selector: &selector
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
                infrastructure:
                  description: Labels and annotations for what is made for the Gateway.
                  type: object
                  properties:
                    labels:
                      type: object
                      maxProperties: 8
                      additionalProperties: {type: string, maxLength: 63, pattern: '^([A-Za-z0-9]([-\w.]*[A-Za-z0-9])?)?$'}
                      x-kubernetes-validations: &keys
                        - rule: "self.all(key, !format.qualifiedName().validate(key).hasValue())"
                          message: each key must be a qualified name, such as example.com/team
                    annotations:
                      type: object
                      maxProperties: 16
                      additionalProperties: {type: string, maxLength: 4096}
                      x-kubernetes-validations: *keys
                    parametersRef:
                      type: object
                      required: [group, kind, name]
                      properties:
                        group: {type: string, maxLength: 253}
                        kind: {type: string, minLength: 1, maxLength: 63}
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
                        description: The host whose requests are taken, or a domain after *. for all hosts in it; without one every host.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      port: &port {type: integer, format: int32, minimum: 1, maximum: 65535}
                      protocol:
                        description: HTTP, HTTPS, TLS, TCP or UDP.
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
                            description: Secrets of type kubernetes.io/tls. Those of other namespaces need a ReferenceGrant there.
                            type: array
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items: &secret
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
                            description: Where routes may come from; by default from the namespace of the Gateway.
                            type: object
                            default: {from: Same}
                            properties:
                              from: {type: string, default: Same, enum: [All, Selector, Same]}
                              selector: *selector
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
                tls:
                  description: Certificates of clients, and of the Gateway as a client of Services.
                  type: object
                  properties:
                    backend:
                      type: object
                      properties:
                        clientCertificateRef: *secret
                    frontend:
                      type: object
                      required: [default]
                      properties:
                        default: &frontend
                          type: object
                          properties:
                            validation:
                              type: object
                              required: [caCertificateRefs]
                              properties:
                                mode: {type: string, default: AllowValidOnly, enum: [AllowValidOnly, AllowInsecureFallback]}
                                caCertificateRefs:
                                  type: array
                                  minItems: 1
                                  maxItems: 16
                                  x-kubernetes-list-type: atomic
                                  items:
                                    type: object
                                    required: [group, kind, name]
                                    properties:
                                      group: {type: string, maxLength: 253}
                                      kind: {type: string, minLength: 1, maxLength: 63}
                                      name: {type: string, minLength: 1, maxLength: 253}
                                      namespace: {type: string, minLength: 1, maxLength: 63}
                        perPort:
                          type: array
                          maxItems: 64
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [port]
                          items:
                            type: object
                            required: [port, tls]
                            properties: {port: *port, tls: *frontend}
            status:
              type: object
              default:
                conditions:
                  - {type: Accepted, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: '1970-01-01T00:00:00Z'}
                  - {type: Programmed, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: '1970-01-01T00:00:00Z'}
              properties:
                addresses: {type: array, maxItems: 16, x-kubernetes-list-type: atomic, items: *address}
                attachedListenerSets: {type: integer, format: int32}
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
