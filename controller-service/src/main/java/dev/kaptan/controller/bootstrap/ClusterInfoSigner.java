package dev.kaptan.controller.bootstrap;

import dev.kaptan.service.bootstrap.BootstrapToken;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** Signs the data of the ConfigMap {@code cluster-info}. */
final class ClusterInfoSigner {

    private static final String KUBECONFIG = "kubeconfig";

    private ClusterInfoSigner() {}

    /**
     * Returns the data with exactly one signature per token, or unchanged if there is nothing to
     * sign. Has no side effects.
     */
    static Map<String, String> signed(Map<String, String> data, Collection<BootstrapToken> tokens) {
        var content = data.get(KUBECONFIG);
        if (content == null) {
            return data;
        }
        var signed = new TreeMap<>(data);
        signed.keySet().removeIf(key -> key.startsWith(BootstrapToken.SIGNATURE_PREFIX));
        tokens.forEach(token ->
                signed.put(BootstrapToken.SIGNATURE_PREFIX + token.id(), token.sign(content)));
        return signed;
    }
}
