package dev.kaptan.standalone.join;

import dev.kaptan.service.bootstrap.BootstrapToken;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The data that a node needs to join the control plane, stored in a Secret that only one bootstrap
 * token may read. It is garbage collected with that token.
 *
 * @param keys the cluster's keys, encrypted with a key that is not stored anywhere in the cluster
 * @param storeToken the cluster token that identifies the store
 * @param members the client URLs of the store members
 */
record ControlPlaneSecret(Map<String, String> keys, String storeToken, List<URI> members) {

    private static final String NAMESPACE = "kube-system";
    private static final String NAME = "kaptan-control-plane-";
    private static final String TOKEN = "store-token";
    private static final String MEMBERS = "store-members";

    /** Creates the Secret and lets the token read it. Requires an admin client. */
    void upload(BootstrapToken token, KubernetesClient client) {
        var owner =
                client.secrets()
                        .inNamespace(NAMESPACE)
                        .withName(BootstrapToken.SECRET_PREFIX + token.id())
                        .get();
        var metadata = metadata(token, owner);
        for (var object : List.<HasMetadata>of(secret(metadata), role(metadata))) {
            client.resource(object).create();
        }
        client.resource(
                        new RoleBindingBuilder()
                                .withMetadata(metadata)
                                .withNewRoleRef(
                                        "rbac.authorization.k8s.io", "Role", NAME + token.id())
                                .addNewSubject(
                                        "rbac.authorization.k8s.io",
                                        "User",
                                        "system:bootstrap:" + token.id(),
                                        null)
                                .build())
                .create();
    }

    private static ObjectMeta metadata(BootstrapToken token, Secret owner) {
        return new ObjectMetaBuilder()
                .withNamespace(NAMESPACE)
                .withName(NAME + token.id())
                .addNewOwnerReference()
                .withApiVersion("v1")
                .withKind("Secret")
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .endOwnerReference()
                .build();
    }

    private Secret secret(ObjectMeta metadata) {
        var data = new HashMap<>(keys);
        data.put(TOKEN, encoded(storeToken));
        data.put(MEMBERS, encoded(ControlPlaneConfig.text(members)));
        return new SecretBuilder().withMetadata(metadata).withData(data).build();
    }

    private static HasMetadata role(ObjectMeta metadata) {
        return new RoleBuilder()
                .withMetadata(metadata)
                .addNewRule()
                .withApiGroups("")
                .withResources("secrets")
                .withResourceNames(metadata.getName())
                .withVerbs("get")
                .endRule()
                .build();
    }

    /**
     * Reads the Secret for a bootstrap token.
     *
     * @param client a client authenticated with the token
     * @throws JoinException if the token was not created for a control plane node
     */
    static ControlPlaneSecret read(BootstrapToken token, KubernetesClient client) {
        Secret found;
        try {
            found = client.secrets().inNamespace(NAMESPACE).withName(NAME + token.id()).get();
        } catch (KubernetesClientException rejected) {
            throw notForControlPlanes(token, rejected);
        }
        if (found == null || found.getData() == null) {
            throw notForControlPlanes(token, null);
        }
        var data = new HashMap<>(found.getData());
        var storeToken = decoded(data.remove(TOKEN));
        var members = ControlPlaneConfig.uris(decoded(data.remove(MEMBERS)));
        return new ControlPlaneSecret(data, storeToken, members);
    }

    private static JoinException notForControlPlanes(
            BootstrapToken token, @Nullable Exception cause) {
        return new JoinException(
                "the token '%s' can only join a worker node: run kaptan token create --control-plane to create one for a control plane node"
                        .formatted(token.id()),
                cause);
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decoded(@Nullable String data) {
        return data == null
                ? ""
                : new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8);
    }
}
