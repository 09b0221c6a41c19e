package dev.kaptan.gateway;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The gateway's settings for {@code /flagz}. Each is named here, so that no new one can reveal a
 * secret. Files appear as their paths, and URLs without credentials.
 */
final class GatewayFlags {

    private final Map<String, String> flags = new HashMap<>();

    private GatewayFlags() {}

    static Map<String, String> of(GatewayProperties properties) {
        var shown = new GatewayFlags();
        shown.put("tls-cert-file", properties.tls().certificate());
        shown.put("tls-private-key-file", properties.tls().key());
        shown.put("client-ca-file", properties.tls().clientCa());
        shown.put("service-account-signing-key-file", properties.serviceAccount().signingKey());
        shown.put("encryption-provider-config", properties.encryptionProviderConfig());
        shown.put("authentication-config", properties.authenticationConfig());
        shown.put("authorization-config", properties.authorizationConfig());
        shown.put("authorization-policy-file", properties.authorizationPolicyFile());
        shown.put("token-auth-file", properties.tokenFile());
        var audit = properties.audit();
        shown.put("audit-policy-file", audit == null ? null : audit.policyFile());
        shown.put("audit-log-path", audit == null ? null : audit.logPath());
        shown.put("max-requests-inflight", properties.limits().reading());
        shown.put("max-mutating-requests-inflight", properties.limits().mutating());
        shown.put("request-timeout", properties.limits().requests().toSeconds() + "s");
        shown.put(
                "etcd-servers",
                properties.store().endpoints().stream()
                        .map(GatewayFlags::origin)
                        .collect(Collectors.joining(",", "[", "]")));
        return shown.flags;
    }

    private void put(String flag, @Nullable Object value) {
        flags.put(flag, value == null ? "" : value.toString());
    }

    private static String origin(URI url) {
        return url.getScheme()
                + "://"
                + url.getHost()
                + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }
}
