group: apiregistration.k8s.io
version: v1
kind: APIService
plural: apiservices
singular: apiservice
categories: [api-extensions]
scope: Cluster
storage: apiregistration.k8s.io/apiservices
strategy: ApiServiceStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Service, computed: apiServiceReference, description: The service that answers for this version of a group}
- {name: Available, computed: apiServiceAvailable, description: Whether that service can be reached}
- {name: Age, computed: age, description: Time since creation}
types:
  APIServiceStatus:
    lists:
      conditions: {map: [type], merge: type}
  ServiceReference:
    defaults: {port: 443}
