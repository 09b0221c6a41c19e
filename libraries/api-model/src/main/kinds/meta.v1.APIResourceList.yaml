# A request or response body without a resource path of its own.
group: ""
package: io.k8s.apimachinery.pkg.apis.meta.v1
version: v1
kind: APIResourceList
model: V1APIResourceList
scope: Cluster
verbs: []
