apiVersion: shop.example.com/v1
kind: Tariff
metadata: {name: "{{ .Release.Name }}"}
spec: {percent: {{ .Values.percent }}}
