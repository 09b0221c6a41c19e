apiVersion: v2
name: kaptan
description: A Kubernetes-compatible control plane for the JVM that runs inside an existing cluster
type: application
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.25.0-0"
