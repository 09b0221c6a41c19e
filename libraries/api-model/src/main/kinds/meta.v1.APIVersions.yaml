# A body that no path of its own serves.
group: ""
package: io.k8s.apimachinery.pkg.apis.meta.v1
version: v1
kind: APIVersions
model: V1APIVersions
scope: Cluster
verbs: []
