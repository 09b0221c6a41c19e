apiVersion: example.com/v1
kind: Greeting
metadata:
  name: ada
spec:
  name: Ada
  server: {replicas: 1, image: "nginx:1.27"}
