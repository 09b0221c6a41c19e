package dev.kaptan.controller.bootstrap;

import dev.kaptan.service.bootstrap.BootstrapToken;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** The data of the ConfigMap {@code cluster-info}. */
final class ClusterInfoSigner {

    private static final String KUBECONFIG = "kubeconfig";

    private ClusterInfoSigner() {}

    /**
     * The data with one signature for each token and no others; the same data where there is
     * nothing to sign. Pure.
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
