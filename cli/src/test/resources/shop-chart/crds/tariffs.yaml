apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: tariffs.shop.example.com}
spec:
  group: shop.example.com
  scope: Namespaced
  names: {plural: tariffs, singular: tariff, kind: Tariff}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [percent]
              properties:
                percent: {type: integer, minimum: 0, maximum: 100}
