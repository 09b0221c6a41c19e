{{- /* The rules across values, which the schema could not explain. */}}
{{- $loadBalancers := include "kaptan.loadBalancerCidr" . }}
{{- with .Values }}
{{- if include "kaptan.overlap" (list .podCidr .serviceCidr) }}
{{- fail (printf "podCidr %s overlaps serviceCidr %s" .podCidr .serviceCidr) }}
{{- end }}
{{- if include "kaptan.overlap" (list .podCidr $loadBalancers) }}
{{- fail (printf "podCidr %s overlaps %s, the range beside serviceCidr that LoadBalancers get" .podCidr $loadBalancers) }}
{{- end }}
{{- if and .join.address (has .ipFamily (list "ipv6" "dual")) }}
{{- fail "join.address requires ipFamily=ipv4" }}
{{- end }}
{{- if and .externalEtcd.endpoints .state.postgresql.url }}
{{- fail "set either externalEtcd.endpoints or state.postgresql.url, not both" }}
{{- end }}
{{- if ne (contains "https://" (join "," .externalEtcd.endpoints)) (not (empty .externalEtcd.secretName)) }}
{{- fail "externalEtcd.endpoints with https and externalEtcd.secretName require each other" }}
{{- end }}
{{- if ne (empty .state.postgresql.url) (empty .state.postgresql.secretName) }}
{{- fail "state.postgresql.url and state.postgresql.secretName require each other" }}
{{- end }}
{{- if ne (empty .oidc.issuerUrl) (empty .oidc.clientId) }}
{{- fail "oidc.issuerUrl and oidc.clientId require each other" }}
{{- end }}
{{- if not (has "openid" .oidc.scopes) }}
{{- fail "oidc.scopes must include openid" }}
{{- end }}
{{- if and .audit.webhookSecretName (not .audit.rules) }}
{{- fail "audit.webhookSecretName requires audit.rules" }}
{{- end }}
{{- if ne (empty .tlsRoute.host) (empty .tlsRoute.parentRefs) }}
{{- fail "tlsRoute.host and tlsRoute.parentRefs require each other" }}
{{- end }}
{{- if and .join.address (int .simulatedNodes.count) }}
{{- fail "join.address requires simulatedNodes.count=0, because Pods would also be scheduled on simulated nodes" }}
{{- end }}
{{- if and .networkPolicy.enabled .serviceMonitor.enabled (not .networkPolicy.metricsClients) }}
{{- fail "the NetworkPolicies would block the ServiceMonitor: list the Pods of Prometheus in networkPolicy.metricsClients" }}
{{- end }}
{{- $store := lookup "apps/v1" "StatefulSet" $.Release.Namespace (printf "%s-state" $.Release.Name) }}
{{- if and (lookup "apps/v1" "Deployment" $.Release.Namespace (printf "%s-gateway" $.Release.Name)) (not .storeMigrated) }}
{{- $had := "an external etcd" }}
{{- with $store }}{{ $had = ternary "PostgreSQL" "its own store" (empty .spec.volumeClaimTemplates) }}{{ end }}
{{- $gets := ternary (ternary "its own store" "PostgreSQL" (empty .state.postgresql.url)) "an external etcd" (empty .externalEtcd.endpoints) }}
{{- if ne $had $gets }}
{{- fail (printf "the cluster's objects are in %s, and would be lost on %s: copy them with kaptan migrate-state, and set storeMigrated=true" $had $gets) }}
{{- end }}
{{- end }}
{{- if and $store $store.spec.volumeClaimTemplates }}
{{- $members := int $store.spec.replicas }}
{{- if ne $members (int .state.replicas) }}
{{- fail (printf "state.replicas cannot be changed after installation: the store has %d members" $members) }}
{{- end }}
{{- end }}
{{- end }}
