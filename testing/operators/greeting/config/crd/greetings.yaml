apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: greetings.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Greeting, plural: greetings}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [name]
              properties:
                name: {type: string}
                farewell: {type: boolean}
                server:
                  type: object
                  required: [replicas, image]
                  properties:
                    replicas: {type: integer}
                    image: {type: string}
                    nodeSelector: {type: object, additionalProperties: {type: string}}
                    tolerations:
                      type: array
                      items: {type: object, properties: {key: {type: string}, operator: {type: string}}}
            status:
              type: object
              properties:
                text: {type: string}
                observedGeneration: {type: integer}
