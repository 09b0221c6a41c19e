package dev.kaptan.standalone.join;

import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.service.RootCause;
import dev.kaptan.service.bootstrap.BootstrapToken;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;
import dev.kaptan.service.tls.CaBundleSslContexts;
import dev.kaptan.service.tls.TlsContexts;

import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.ConfigMap;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;

import javax.net.ssl.SSLContext;

/**
 * Verifies that a server belongs to the cluster that issued a token, using kubeadm's <a
 * href="https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/#token-based-discovery-with-ca-pinning">token-based
 * discovery with CA pinning</a>. No secret is sent until the server is verified.
 *
 * @param server the API server's URL
 */
public record TokenDiscovery(URI server, BootstrapToken token, CaCertHash hash) {

    private static final String PATH = "/api/v1/namespaces/kube-public/configmaps/cluster-info";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final String TOKEN_CREATE_HINT = "kaptan token create on the control plane node";

    /**
     * Returns the cluster's CA as PEM.
     *
     * @throws JoinException if the server does not respond or fails verification
     */
    public String certificateAuthority() throws InterruptedException {
        var data = read(TlsContexts.insecure());
        var kubeconfig = data.get("kubeconfig");
        var signature = data.get(BootstrapToken.SIGNATURE_PREFIX + token.id());
        if (kubeconfig == null || signature == null) {
            throw new JoinException(
                    "the token '%s' is unknown to the cluster or has expired: run %s to create a new one"
                            .formatted(token.id(), TOKEN_CREATE_HINT));
        }
        if (!signature.equals(token.sign(kubeconfig))) {
            throw new JoinException(
                    "the secret part of the token '%s' is wrong, or %s is not the cluster that issued it"
                            .formatted(token.id(), server));
        }
        var ca = authority(kubeconfig);
        var found = CaCertHash.of(ca);
        if (!found.equals(hash)) {
            throw new JoinException(
                    "%s has a certificate authority with the hash %s, not %s: do not join it"
                            .formatted(server, found.text(), hash.text()));
        }
        if (!kubeconfig.equals(
                read(CaBundleSslContexts.forServer(server.getHost(), ca)).get("kubeconfig"))) {
            throw new JoinException(
                    "%s returned inconsistent responses: do not join it".formatted(server));
        }
        return ca;
    }

    /**
     * Verifies the server and returns the {@code gitVersion} of its {@code /version}.
     *
     * @throws JoinException as {@link #certificateAuthority} does
     */
    public String serverVersion() throws InterruptedException {
        var tls = CaBundleSslContexts.forServer(server.getHost(), certificateAuthority());
        var request =
                HttpRequest.newBuilder(server.resolve("/version"))
                        .header("Authorization", "Bearer " + token.text());
        return JsonMapper.shared().readTree(send(tls, request)).path("gitVersion").asString("");
    }

    private static String authority(String kubeconfig) {
        var config = ModelSerialization.SHARED.unmarshal(kubeconfig, Config.class);
        var cluster = config.getClusters().getFirst().getCluster();
        return new String(
                Base64.getDecoder().decode(cluster.getCertificateAuthorityData()),
                StandardCharsets.US_ASCII);
    }

    private Map<String, String> read(SSLContext tls) throws InterruptedException {
        var body = send(tls, HttpRequest.newBuilder(server.resolve(PATH)));
        var info = ModelSerialization.SHARED.unmarshal(body, ConfigMap.class);
        return Objects.requireNonNullElse(info.getData(), Map.of());
    }

    private String send(SSLContext tls, HttpRequest.Builder request) throws InterruptedException {
        try (var client =
                EnvironmentProxySelector.NONE.client(tls).connectTimeout(TIMEOUT).build()) {
            var response =
                    BoundedHttpCall.send(client, request.build(), MAX_RESPONSE_BYTES, TIMEOUT);
            if (response.statusCode() != 200) {
                throw new JoinException(
                        "%s does not allow nodes to join (HTTP %d): run %s to enable it"
                                .formatted(server, response.statusCode(), TOKEN_CREATE_HINT));
            }
            return new String(response.body(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new JoinException(
                    "%s does not respond (%s): check the address and the firewall"
                            .formatted(server, RootCause.message(e)),
                    e);
        }
    }
}
