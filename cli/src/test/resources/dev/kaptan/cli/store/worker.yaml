apiVersion: v1
kind: Pod
metadata: {name: worker}
spec: {containers: [{name: app, image: "a:1"}]}
