package dev.kaptan.standalone.join;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.IpPrefix;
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
 * Creates the API objects that joining nodes need: bootstrap tokens, their RBAC roles and the
 * public cluster-info. None exist before the first token is created. Names follow kubeadm where
 * possible.
 */
public final class BootstrapResourceCreator {

    /** The name of the ConfigMap in {@code kube-system} with the settings that a node needs. */
    static final String SETTINGS = "kaptan-node-settings";

    private static final String TOKEN_ALPHABET = "abcdefghijklmnopqrstuvwxyz0123456789";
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

    /** Creates an instance that writes through an admin client. */
    public BootstrapResourceCreator(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Creates the RBAC roles and ConfigMaps that let hosts join with a token.
     *
     * @param server the API server URL for joining hosts
     * @param ca the CA certificate as PEM
     * @throws UserException if nodes use another Pod CIDR
     */
    public void enableJoin(String server, String ca, String podRange, String serviceRange) {
        requirePodRangeInUse(podRange);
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

    private void requirePodRangeInUse(String podRange) {
        var published = client.configMaps().inNamespace("kube-system").withName(SETTINGS).get();
        var before = published == null ? null : published.getData().get("podSubnet");
        if (before == null || before.equals(podRange)) {
            return;
        }
        for (var node : client.nodes().list().getItems()) {
            for (var cidr : node.getSpec().getPodCIDRs()) {
                if (contains(before, cidr) && !contains(podRange, cidr)) {
                    throw new UserException(
                            "the cluster's Pod CIDR is %s, not %s: node %s uses %s"
                                    .formatted(
                                            before, podRange, node.getMetadata().getName(), cidr));
                }
            }
        }
    }

    private static boolean contains(String range, String cidr) {
        return !cidr.contains(":") && IpPrefix.parseIpv4(range).contains(IpPrefix.parseIpv4(cidr));
    }

    private List<HasMetadata> roles() {
        try (var in = BootstrapResourceCreator.class.getResourceAsStream("roles.yaml")) {
            if (in == null) {
                throw new IllegalStateException("roles.yaml is missing from the build");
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

    /**
     * Applies the object with server-side apply, which keeps the token signatures in cluster-info.
     */
    private void apply(HasMetadata object) {
        client.resource(object).fieldManager("kaptan").forceConflicts().serverSideApply();
    }

    /**
     * Creates a bootstrap token.
     *
     * @param ttl the time until it expires
     */
    public BootstrapToken create(Duration ttl, Instant now, RandomGenerator random) {
        var token = new BootstrapToken(randomString(6, random), randomString(16, random));
        client.resource(secret(token, now.plus(ttl).truncatedTo(ChronoUnit.SECONDS))).create();
        return token;
    }

    /**
     * Uploads the data that the token's holder needs to join as a control plane node.
     *
     * @param sealed the cluster's keys, encrypted by {@link
     *     dev.kaptan.standalone.pki.ControlPlaneKeys}
     * @param storeToken the cluster token that identifies the store
     * @param members the client URLs of the store members
     */
    public void uploadKeys(
            BootstrapToken token,
            Map<String, String> sealed,
            String storeToken,
            List<URI> members) {
        new ControlPlaneSecret(sealed, storeToken, members).upload(token, client);
    }

    private static String randomString(int count, RandomGenerator random) {
        var text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            text.append(TOKEN_ALPHABET.charAt(random.nextInt(TOKEN_ALPHABET.length())));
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
