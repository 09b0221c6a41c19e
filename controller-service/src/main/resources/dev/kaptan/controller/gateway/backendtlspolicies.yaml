apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backendtlspolicies.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
    gateway.networking.k8s.io/bundle-version: v1.7.0
    gateway.networking.k8s.io/channel: standard
  labels:
    gateway.networking.k8s.io/policy: Direct
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names:
    kind: BackendTLSPolicy
    listKind: BackendTLSPolicyList
    plural: backendtlspolicies
    singular: backendtlspolicy
    shortNames: [btlspolicy]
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
          description: Makes a Gateway connect to a Service with TLS and verify its certificate.
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              required: [targetRefs, validation]
              properties:
                targetRefs:
                  description: The Services, or their ports by name, that expect TLS.
                  type: array
                  minItems: 1
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                    - rule: "self.all(a, self.exists_one(b, a.name == b.name && a.kind == b.kind && a.group == b.group && (!has(a.sectionName) || !has(b.sectionName) || a.sectionName == b.sectionName)))"
                      message: references to the same target must each have a different sectionName
                  items:
                    type: object
                    required: [group, kind, name]
                    properties:
                      group: {type: string, maxLength: 253}
                      kind: {type: string, minLength: 1, maxLength: 63}
                      name: {type: string, minLength: 1, maxLength: 253}
                      sectionName: {type: string, minLength: 1, maxLength: 253}
                validation:
                  type: object
                  required: [hostname]
                  x-kubernetes-validations:
                    - rule: "has(self.wellKnownCACertificates) != (has(self.caCertificateRefs) && size(self.caCertificateRefs) > 0)"
                      message: exactly one of caCertificateRefs and wellKnownCACertificates must be set
                  properties:
                    hostname:
                      description: The server name to send. Without subjectAltNames, the certificate must be valid for it.
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                    caCertificateRefs:
                      description: ConfigMaps with CA certificates under the key ca.crt.
                      type: array
                      maxItems: 8
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [group, kind, name]
                        properties:
                          group: {type: string, maxLength: 253}
                          kind: {type: string, minLength: 1, maxLength: 63}
                          name: {type: string, minLength: 1, maxLength: 253}
                    wellKnownCACertificates: {type: string, minLength: 1, maxLength: 253}
                    subjectAltNames:
                      type: array
                      maxItems: 5
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [type]
                        x-kubernetes-validations:
                          - rule: "has(self.hostname) == (self.type == 'Hostname')"
                            message: hostname must be set if and only if the type is Hostname
                          - rule: "has(self.uri) == (self.type == 'URI')"
                            message: uri must be set if and only if the type is URI
                        properties:
                          type: {type: string, enum: [Hostname, URI]}
                          hostname: {type: string, minLength: 1, maxLength: 253}
                          uri: {type: string, minLength: 1, maxLength: 253}
                options: {type: object, maxProperties: 16, additionalProperties: {type: string, maxLength: 4096}}
            status:
              type: object
              required: [ancestors]
              properties:
                ancestors:
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [ancestorRef, controllerName, conditions]
                    properties:
                      ancestorRef:
                        type: object
                        required: [name]
                        properties:
                          group: {type: string, default: gateway.networking.k8s.io, maxLength: 253}
                          kind: {type: string, default: Gateway, minLength: 1, maxLength: 63}
                          namespace: {type: string, minLength: 1, maxLength: 63}
                          name: {type: string, minLength: 1, maxLength: 253}
                          sectionName: {type: string, minLength: 1, maxLength: 253}
                          port: {type: integer, format: int32, minimum: 1, maximum: 65535}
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
