# Scrapes the five services of docker-compose.yml. The jobs have the names that the Kubernetes mixin expects.
global:
  scrape_interval: 15s

scrape_configs:
  - job_name: apiserver
    scheme: https
    tls_config: {ca_file: /keys/ca.crt}
    authorization: {credentials_file: /keys/monitoring.token}
    static_configs: [{targets: ["gateway:6443"]}]

  - job_name: etcd
    static_configs: [{targets: ["state:2381"]}]

  # DNS lists all replicas of a service.
  - job_name: kube-scheduler
    authorization: {credentials_file: /keys/monitoring.token}
    dns_sd_configs: [{names: [scheduler], type: A, port: 10259}]

  - job_name: kube-controller-manager
    authorization: {credentials_file: /keys/monitoring.token}
    dns_sd_configs: [{names: [controller], type: A, port: 10257}]

  - job_name: kubelet
    scheme: https
    tls_config: {ca_file: /keys/ca.crt, server_name: node-1}
    authorization: {credentials_file: /keys/monitoring.token}
    static_configs: [{targets: ["agent:10250"]}]

  - job_name: cadvisor
    metrics_path: /metrics/cadvisor
    scheme: https
    tls_config: {ca_file: /keys/ca.crt, server_name: node-1}
    authorization: {credentials_file: /keys/monitoring.token}
    static_configs: [{targets: ["agent:10250"]}]
