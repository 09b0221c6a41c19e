package dev.kaptan.cli.join;

import dev.kaptan.service.bootstrap.BootstrapToken;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * What a cluster has for machines that join: tokens, what a token may do, and what everybody may
 * read. Nothing of it exists before the first token. Names are kubeadm's where it has them.
 */
public final class BootstrapResources {

    /** Of the ConfigMap in {@code kube-system} with what a node has to know. */
    static final String SETTINGS = "kaptan-node-settings";

    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789";
    private static final String KUBECONFIG =
            """
            apiVersion: v1
            kind: Config
            clusters:
            - name: ""
              cluster:
                server: %s
                certificate-authority-data: %s
            """;

    private final KubernetesClient client;

    /**
     * @param client of an administrator
     */
    public BootstrapResources(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Lets machines join that have a token.
     *
     * @param server URL of the API server as they reach it
     * @param ca PEM
     */
    public void open(String server, String ca, String podRange, String serviceRange) {
        for (var object : roles()) {
            apply(object);
        }
        var encoded = Base64.getEncoder().encodeToString(ca.getBytes(StandardCharsets.US_ASCII));
        apply(
                map(
                        "kube-public",
                        "cluster-info",
                        Map.of("kubeconfig", KUBECONFIG.formatted(server, encoded))));
        apply(
                map(
                        "kube-system",
                        SETTINGS,
                        Map.of("podSubnet", podRange, "serviceSubnet", serviceRange)));
    }

    private List<HasMetadata> roles() {
        try (var in = BootstrapResources.class.getResourceAsStream("roles.yaml")) {
            if (in == null) {
                throw new IllegalStateException("roles.yaml is missing in the build");
            }
            return client.load(in).items();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ConfigMap map(String namespace, String name, Map<String, String> data) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withData(data)
                .build();
    }

    /** Leaves alone what others have added, such as signatures. */
    private void apply(HasMetadata object) {
        client.resource(object).fieldManager("kaptan").forceConflicts().serverSideApply();
    }

    /**
     * Makes a token.
     *
     * @param life after which it expires
     */
    public BootstrapToken create(Duration life, Instant now, RandomGenerator random) {
        var token = new BootstrapToken(letters(6, random), letters(16, random));
        client.resource(secret(token, now.plus(life).truncatedTo(ChronoUnit.SECONDS))).create();
        return token;
    }

    /**
     * Lets the token join the control plane, too, as long as it holds.
     * @param sealed the cluster's keys as {@link dev.kaptan.cli.pki.ControlPlaneKeys} encrypts them
     * @param storeToken distinguishes the cluster's store from others
     * @param members client URLs of the store's members
     */
    public void share(
            BootstrapToken token,
            Map<String, String> sealed,
            String storeToken,
            List<URI> members) {
        new ControlPlaneSecret(sealed, storeToken, members).share(token, client);
    }

    private static String letters(int count, RandomGenerator random) {
        var text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return text.toString();
    }

    private static Secret secret(BootstrapToken token, Instant end) {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace("kube-system")
                .withName(BootstrapToken.SECRET_PREFIX + token.id())
                .endMetadata()
                .withType(BootstrapToken.SECRET_TYPE)
                .withStringData(
                        Map.of(
                                "token-id",
                                token.id(),
                                "token-secret",
                                token.secret(),
                                "expiration",
                                end.toString(),
                                "usage-bootstrap-authentication",
                                "true",
                                "usage-bootstrap-signing",
                                "true",
                                "auth-extra-groups",
                                "system:bootstrappers:kubeadm:default-node-token"))
                .build();
    }
}
