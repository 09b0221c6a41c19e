apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
    gateway.networking.k8s.io/bundle-version: v1.7.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names:
    kind: HTTPRoute
    listKind: HTTPRouteList
    plural: httproutes
    singular: httproute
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
          description: Leads HTTP requests that a Gateway takes to Services.
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              properties:
                parentRefs:
                  description: The Gateways, or listeners of theirs, whose requests are led.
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
                  description: The hosts whose requests are led, or domains after *. for all hosts in them; without any all that a listener takes.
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
                  minItems: 1
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  default: [{matches: &everything [{path: {type: PathPrefix, value: /}}]}]
                  x-kubernetes-validations:
                    - rule: "self.map(r, has(r.matches) ? size(r.matches) : 0).sum() <= 128"
                      message: a route may have at most 128 matches in all its rules
                  items:
                    type: object
                    x-kubernetes-validations:
                      - rule: "!has(self.backendRefs) || size(self.backendRefs) == 0 || !has(self.filters) || !self.filters.exists(f, has(f.requestRedirect))"
                        message: a rule with a RequestRedirect filter cannot have backendRefs
                      - rule: "size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix' || !has(self.filters) || self.filters.all(f, !f.?requestRedirect.?path.?replacePrefixMatch.hasValue() && !f.?urlRewrite.?path.?replacePrefixMatch.hasValue())"
                        message: replacePrefixMatch needs exactly one match, of type PathPrefix
                      - rule: "size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix' || !has(self.backendRefs) || self.backendRefs.all(b, !has(b.filters) || b.filters.all(f, !f.?requestRedirect.?path.?replacePrefixMatch.hasValue() && !f.?urlRewrite.?path.?replacePrefixMatch.hasValue()))"
                        message: replacePrefixMatch in a backend's filter needs exactly one match, of type PathPrefix
                    properties:
                      name: {type: string, minLength: 1, maxLength: 253}
                      matches:
                        description: The rule holds for a request that meets all conditions of one match.
                        type: array
                        maxItems: 64
                        x-kubernetes-list-type: atomic
                        default: *everything
                        items:
                          type: object
                          properties:
                            method: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]}
                            path:
                              type: object
                              default: {type: PathPrefix, value: /}
                              x-kubernetes-validations:
                                - rule: "self.type == 'RegularExpression' || self.value.matches('^/([-\\\\w/.~!$&-,;=:@]|%[[:xdigit:]]{2})*$')"
                                  message: the path must start with / and have only the characters of a URL path
                                - rule: "self.type == 'RegularExpression' || !self.value.matches('//|%2[fF]|/[.][.]?(/|$)')"
                                  message: the path must not have an empty segment, a dot segment or an encoded slash
                              properties:
                                type: {type: string, default: PathPrefix, enum: [Exact, PathPrefix, RegularExpression]}
                                value: {type: string, default: /, maxLength: 1024}
                            headers: &fields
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
                            queryParams: *fields
                      filters: &filters
                        description: What happens to a request on its way, and to its answer.
                        type: array
                        maxItems: 16
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                          - rule: "self.all(a, a.type in ['RequestMirror', 'ExtensionRef'] || self.exists_one(b, a.type == b.type))"
                            message: only RequestMirror and ExtensionRef filters may be repeated
                          - rule: "self.all(f, f.type != 'RequestRedirect') || self.all(f, f.type != 'URLRewrite')"
                            message: RequestRedirect and URLRewrite exclude each other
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
                            - rule: "has(self.requestRedirect) == (self.type == 'RequestRedirect')"
                              message: requestRedirect must be set if and only if the type is RequestRedirect
                            - rule: "has(self.urlRewrite) == (self.type == 'URLRewrite')"
                              message: urlRewrite must be set if and only if the type is URLRewrite
                            - rule: "has(self.cors) == (self.type == 'CORS')"
                              message: cors must be set if and only if the type is CORS
                          properties:
                            type: {type: string, enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestMirror, RequestRedirect, URLRewrite, ExtensionRef, CORS]}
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
                                    group: &group {type: string, default: '', maxLength: 253, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$'}
                                    kind: &kind {type: string, default: Service, minLength: 1, maxLength: 63, pattern: '^[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?$'}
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
                            requestRedirect:
                              type: object
                              properties:
                                scheme: {type: string, enum: [http, https]}
                                hostname: &host
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                                path: &path
                                  type: object
                                  required: [type]
                                  x-kubernetes-validations:
                                    - rule: "has(self.replaceFullPath) == (self.type == 'ReplaceFullPath')"
                                      message: replaceFullPath must be set if and only if the type is ReplaceFullPath
                                    - rule: "has(self.replacePrefixMatch) == (self.type == 'ReplacePrefixMatch')"
                                      message: replacePrefixMatch must be set if and only if the type is ReplacePrefixMatch
                                  properties:
                                    type: {type: string, enum: [ReplaceFullPath, ReplacePrefixMatch]}
                                    replaceFullPath: {type: string, maxLength: 1024}
                                    replacePrefixMatch: {type: string, maxLength: 1024}
                                port: *port
                                statusCode: {type: integer, default: 302, enum: [301, 302, 303, 307, 308]}
                            urlRewrite:
                              type: object
                              properties: {hostname: *host, path: *path}
                            extensionRef:
                              type: object
                              required: [group, kind, name]
                              properties:
                                group: {type: string, maxLength: 253}
                                kind: {type: string, minLength: 1, maxLength: 63}
                                name: {type: string, minLength: 1, maxLength: 253}
                            cors:
                              type: object
                              properties:
                                allowOrigins:
                                  type: array
                                  maxItems: 64
                                  x-kubernetes-list-type: set
                                  x-kubernetes-validations: &wildcard
                                    - rule: "size(self) == 1 || !('*' in self)"
                                      message: the wildcard must be the only entry
                                  items: {type: string, minLength: 1, maxLength: 253, pattern: '^(\*|https?://(\*|(\*\.)?[-A-Za-z0-9]+(\.[-A-Za-z0-9]+)*)(:[0-9]{1,5})?)$'}
                                allowMethods:
                                  type: array
                                  maxItems: 9
                                  x-kubernetes-list-type: set
                                  x-kubernetes-validations: *wildcard
                                  items: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH, '*']}
                                allowHeaders:
                                  type: array
                                  maxItems: 64
                                  x-kubernetes-list-type: set
                                  x-kubernetes-validations: *wildcard
                                  items: *field
                                exposeHeaders:
                                  type: array
                                  maxItems: 64
                                  x-kubernetes-list-type: set
                                  items: *field
                                allowCredentials: {type: boolean}
                                maxAge: {type: integer, format: int32, default: 5, minimum: 1}
                      backendRefs:
                        description: The Services that get the requests, each in proportion to its weight. Those of other namespaces need a ReferenceGrant there.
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
                            group: *group
                            kind: *kind
                            namespace: {type: string, minLength: 1, maxLength: 63}
                            name: {type: string, minLength: 1, maxLength: 253}
                            port: *port
                            weight: {type: integer, format: int32, default: 1, minimum: 0, maximum: 1000000}
                            filters: *filters
                      timeouts:
                        description: How long a request may take in all, and how long one attempt at a Pod; 0s stands for no limit.
                        type: object
                        x-kubernetes-validations:
                          - rule: "!has(self.request) || !has(self.backendRequest) || duration(self.request) == duration('0s') || duration(self.backendRequest) <= duration(self.request)"
                            message: backendRequest must not be longer than request
                        properties:
                          request: &duration {type: string, pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$'}
                          backendRequest: *duration
                      retry:
                        type: object
                        properties:
                          attempts: {type: integer, default: 1}
                          backoff: *duration
                          codes: {type: array, x-kubernetes-list-type: atomic, items: {type: integer, minimum: 400, maximum: 599}}
            status:
              type: object
              required: [parents]
              properties:
                parents:
                  description: What became of each reference to a Gateway, said by the controller of the Gateway.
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
