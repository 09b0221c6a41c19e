apiVersion: 1
providers:
  - {name: Kaptan, type: file, options: {path: /dashboards}}
