apiVersion: v1
kind: Pod
metadata: {name: failing, annotations: {kaptan.dev/simulate: fails}}
spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}
---
apiVersion: v1
kind: Pod
metadata: {name: slow, annotations: {kaptan.dev/simulate: never-ready}}
spec: {containers: [{name: c, image: busybox}]}
---
apiVersion: v1
kind: Pod
metadata: {name: mistyped, annotations: {kaptan.dev/simulate: explodes}}
spec: {containers: [{name: c, image: busybox}]}
