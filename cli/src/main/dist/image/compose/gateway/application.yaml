# The Keycloak profile writes this file.
spring.config.import: optional:/single-sign-on/application.yaml
kaptan:
  gateway:
    listen: 0.0.0.0:6443
    advertise-address: 10.245.254.9
    service-cidr: 10.128.0.0/16
    encryption-provider-config: /keys/encryption.yaml
    store-id-file: /var/lib/kaptan/store-id
    token-file: /keys/tokens.csv
    service-account:
      signing-key: /keys/sa.key
    tls:
      certificate: /keys/apiserver.crt
      key: /keys/apiserver.key
      client-ca: /keys/ca.crt
    store:
      endpoints: https://state:2379
      ca: /keys/etcd-ca.crt
      certificate: /keys/apiserver-etcd-client.crt
      key: /keys/apiserver-etcd-client.key
    kubelet:
      ca: /keys/ca.crt
      certificate: /keys/apiserver-kubelet-client.crt
      key: /keys/apiserver-kubelet-client.key
    front-proxy:
      ca: /keys/front-proxy-ca.crt
      certificate: /keys/front-proxy-client.crt
      key: /keys/front-proxy-client.key
