apiVersion: example.com/v1
kind: Greeting
metadata:
  name: ada
spec:
  name: Ada
