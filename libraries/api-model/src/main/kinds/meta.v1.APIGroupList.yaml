# A body that no path of its own serves.
group: ""
package: io.k8s.apimachinery.pkg.apis.meta.v1
version: v1
kind: APIGroupList
model: V1APIGroupList
scope: Cluster
verbs: []
