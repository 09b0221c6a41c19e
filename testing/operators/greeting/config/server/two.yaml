apiVersion: example.com/v1
kind: Greeting
metadata:
  name: ada
spec:
  name: Ada
  server: {replicas: 2, image: "nginx:1.27"}
