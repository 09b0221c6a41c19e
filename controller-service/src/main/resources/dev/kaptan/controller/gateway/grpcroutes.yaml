apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: grpcroutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
    gateway.networking.k8s.io/bundle-version: v1.7.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names:
    kind: GRPCRoute
    listKind: GRPCRouteList
    plural: grpcroutes
    singular: grpcroute
    categories: [gateway-api]
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Hostnames, type: string, jsonPath: .spec.hostnames}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          description: Routes gRPC calls to Services by host, method and metadata.
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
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
                hostnames:
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  items:
                    type: string
                    minLength: 1
                    maxLength: 253
                    pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                rules:
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                    - rule: "self.map(r, has(r.matches) ? size(r.matches) : 0).sum() <= 128"
                      message: a route may have at most 128 matches in all its rules
                  items:
                    type: object
                    properties:
                      name: {type: string, minLength: 1, maxLength: 253}
                      matches:
                        description: The rule applies to a call that meets all conditions of one match, or to every call if there is none.
                        type: array
                        maxItems: 64
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          properties:
                            method:
                              type: object
                              x-kubernetes-validations:
                                - rule: "has(self.service) || has(self.method)"
                                  message: service or method must be set
                                - rule: "self.type != 'Exact' || !has(self.service) || self.service.matches('^[.]?[A-Za-z_][A-Za-z0-9_]*([.][A-Za-z_][A-Za-z0-9_]*)*$')"
                                  message: service must be Protocol Buffers identifiers that are joined by dots
                                - rule: "self.type != 'Exact' || !has(self.method) || self.method.matches('^[A-Za-z_][A-Za-z0-9_]*$')"
                                  message: method must be a Protocol Buffers identifier
                              properties:
                                type: {type: string, default: Exact, enum: [Exact, RegularExpression]}
                                service: {type: string, maxLength: 1024}
                                method: {type: string, maxLength: 1024}
                            headers:
                              type: array
                              maxItems: 16
                              x-kubernetes-list-type: map
                              x-kubernetes-list-map-keys: [name]
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type: {type: string, default: Exact, enum: [Exact, RegularExpression]}
                                  name: &field
                                    type: string
                                    minLength: 1
                                    maxLength: 256
                                    pattern: '^[A-Za-z0-9!#$%&''*+\-.^_\x60|~]+$'
                                  value: {type: string, minLength: 1, maxLength: 4096}
                      filters: &filters
                        type: array
                        maxItems: 16
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                          - rule: "self.all(a, a.type in ['RequestMirror', 'ExtensionRef'] || self.exists_one(b, a.type == b.type))"
                            message: only RequestMirror and ExtensionRef filters may be repeated
                        items:
                          type: object
                          required: [type]
                          x-kubernetes-validations:
                            - rule: "has(self.requestHeaderModifier) == (self.type == 'RequestHeaderModifier')"
                              message: requestHeaderModifier must be set if and only if the type is RequestHeaderModifier
                            - rule: "has(self.responseHeaderModifier) == (self.type == 'ResponseHeaderModifier')"
                              message: responseHeaderModifier must be set if and only if the type is ResponseHeaderModifier
                            - rule: "has(self.requestMirror) == (self.type == 'RequestMirror')"
                              message: requestMirror must be set if and only if the type is RequestMirror
                            - rule: "has(self.extensionRef) == (self.type == 'ExtensionRef')"
                              message: extensionRef must be set if and only if the type is ExtensionRef
                          properties:
                            type: {type: string, enum: [ResponseHeaderModifier, RequestHeaderModifier, RequestMirror, ExtensionRef]}
                            requestHeaderModifier: &modifier
                              type: object
                              properties:
                                set: &values
                                  type: array
                                  maxItems: 16
                                  x-kubernetes-list-type: map
                                  x-kubernetes-list-map-keys: [name]
                                  items:
                                    type: object
                                    required: [name, value]
                                    properties:
                                      name: *field
                                      value: {type: string, minLength: 1, maxLength: 4096}
                                add: *values
                                remove: {type: array, maxItems: 16, x-kubernetes-list-type: set, items: {type: string}}
                            responseHeaderModifier: *modifier
                            requestMirror:
                              type: object
                              required: [backendRef]
                              x-kubernetes-validations:
                                - rule: "!has(self.percent) || !has(self.fraction)"
                                  message: percent and fraction exclude each other
                              properties:
                                backendRef:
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
                                percent: {type: integer, format: int32, minimum: 0, maximum: 100}
                                fraction:
                                  type: object
                                  required: [numerator]
                                  x-kubernetes-validations:
                                    - rule: "self.denominator >= self.numerator"
                                      message: the fraction must not be greater than 1
                                  properties:
                                    numerator: {type: integer, format: int32, minimum: 0}
                                    denominator: {type: integer, format: int32, default: 100, minimum: 1}
                            extensionRef:
                              type: object
                              required: [group, kind, name]
                              properties:
                                group: {type: string, maxLength: 253}
                                kind: {type: string, minLength: 1, maxLength: 63}
                                name: {type: string, minLength: 1, maxLength: 253}
                      backendRefs:
                        type: array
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
                            filters: *filters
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
