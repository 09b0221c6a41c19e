package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.TokenSource;

import io.fabric8.kubernetes.api.model.SecretReference;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Provides the secrets and the Pod's service account tokens that are passed to CSI drivers.
 *
 * @param configSource the source of Secrets
 */
record CsiCredentialSource(ConfigMapAndSecretSource configSource, TokenSource tokens) {
    private static final String TOKENS = "csi.storage.k8s.io/serviceAccount.tokens";
    private static final long HOUR = 3600;

    /**
     * Returns the data of the referenced Secret, or an empty map if the reference is null.
     *
     * @param what the name of the reference in error messages
     */
    Map<String, String> secrets(@Nullable SecretReference reference, String what)
            throws IOException {
        var all = new HashMap<String, String>();
        if (reference == null) {
            return all;
        }
        var secret = configSource.secret(reference.getNamespace(), reference.getName());
        if (secret == null) {
            throw PluginDriverException.of(
                    "fetching %s %s/%s failed: secrets \"%s\" not found"
                            .formatted(
                                    what,
                                    reference.getNamespace(),
                                    reference.getName(),
                                    reference.getName()));
        }
        if (secret.getData() != null) {
            secret.getData().forEach((key, value) -> all.put(key, decoded(value)));
        }
        return all;
    }

    private static String decoded(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    /** Returns the service account tokens that the driver requests, or an empty map if none. */
    Map<String, String> tokens(CsiVolume volume, CsiDriverPolicy rules) {
        if (rules.tokens().isEmpty()) {
            return Map.of();
        }
        var byAudience = new TreeMap<String, Object>();
        for (var desired : rules.tokens()) {
            var audience = desired.getAudience() == null ? "" : desired.getAudience();
            var token =
                    tokens.request(
                            volume.pod(),
                            audience.isEmpty() ? null : audience,
                            desired.getExpirationSeconds() == null
                                    ? HOUR
                                    : desired.getExpirationSeconds());
            byAudience.put(
                    audience,
                    new TreeMap<>(
                            Map.of(
                                    "token",
                                    token.value(),
                                    "expirationTimestamp",
                                    token.expiresAt().toString())));
        }
        return Map.of(TOKENS, JsonMapper.shared().writeValueAsString(byAudience));
    }
}
