package dev.kaptan.cli.join;

import dev.kaptan.service.bootstrap.BootstrapToken;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.tls.CaBundleSslContexts;
import dev.kaptan.service.tls.InsecureTrustManager;

import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;

import javax.net.ssl.SSLContext;

/**
 * Finds out whether a server belongs to the cluster that a token is of, by kubeadm's <a
 * href="https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/#token-based-discovery-with-ca-pinning">token-based
 * discovery with CA pinning</a>. Nothing secret is sent before that is proven.
 *
 * @param server URL of the API server
 */
public record TokenDiscovery(URI server, BootstrapToken token, CaCertHash hash) {

    private static final String PATH = "/api/v1/namespaces/kube-public/configmaps/cluster-info";
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int MOST_BYTES = 1 << 20;
    private static final String NEW_TOKEN = "./kaptan token create on the cluster's machine";

    /**
     * Returns the cluster's CA as PEM.
     * @throws JoinException where the server does not answer or proves to be another one
     */
    public String certificateAuthority() throws InterruptedException {
        var data = read(InsecureTrustManager.context());
        var kubeconfig = data.get("kubeconfig");
        var signature = data.get(BootstrapToken.SIGNATURE_PREFIX + token.id());
        if (kubeconfig == null || signature == null) {
            throw new JoinException(
                    "the cluster does not know the token '%s', or it has expired: %s makes a new one"
                            .formatted(token.id(), NEW_TOKEN));
        }
        if (!signature.equals(token.sign(kubeconfig))) {
            throw new JoinException(
                    "the token '%s' is wrong behind its dot, or %s is not the cluster that made it"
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
            throw new JoinException("%s gives different answers: do not join it".formatted(server));
        }
        return ca;
    }

    private static String authority(String kubeconfig) {
        var config = new KubernetesSerialization().unmarshal(kubeconfig, Config.class);
        var cluster = config.getClusters().getFirst().getCluster();
        return new String(
                Base64.getDecoder().decode(cluster.getCertificateAuthorityData()),
                StandardCharsets.US_ASCII);
    }

    private Map<String, String> read(SSLContext tls) throws InterruptedException {
        try (var client =
                HttpClient.newBuilder().sslContext(tls).connectTimeout(PATIENCE).build()) {
            var request = HttpRequest.newBuilder(server.resolve(PATH)).build();
            var answer = BoundedHttpCall.send(client, request, MOST_BYTES, PATIENCE);
            if (answer.statusCode() != 200) {
                throw new JoinException(
                        "%s lets nobody join (HTTP %d): %s opens it"
                                .formatted(server, answer.statusCode(), NEW_TOKEN));
            }
            var info =
                    new KubernetesSerialization()
                            .unmarshal(
                                    new String(answer.body(), StandardCharsets.UTF_8),
                                    ConfigMap.class);
            return Objects.requireNonNullElse(info.getData(), Map.of());
        } catch (IOException e) {
            throw new JoinException(
                    "%s does not answer (%s): check the address, and whether the cluster was started"
                                    .formatted(server, words(e))
                            + " with --apiserver-advertise-address",
                    e);
        }
    }

    private static String words(Throwable failure) {
        var cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }
}
