package dev.kaptan.agent.image;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.runtime.RegistryCredentials;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The keyring of a Pod: the credentials in its {@code imagePullSecrets}. */
final class ImagePullKeyring {
    private static final Logger LOG = LoggerFactory.getLogger(ImagePullKeyring.class);

    /** The address under which Docker stores the credentials for Docker Hub. */
    private static final String DOCKER_HUB_INDEX = "https://index.docker.io/v1/";

    /** The data key for each Secret type; other types hold no registry credentials. */
    private static final Map<String, String> KEYS =
            Map.of(
                    "kubernetes.io/dockerconfigjson", ".dockerconfigjson",
                    "kubernetes.io/dockercfg", ".dockercfg");

    private record KeyringMatch(RegistryPattern pattern, PullCredential credential) {}

    private final ConfigMapAndSecretSource configSource;

    ImagePullKeyring(ConfigMapAndSecretSource configSource) {
        this.configSource = configSource;
    }

    /**
     * Returns all credentials for an image in the order to try them: most specific first, then in
     * the order of the Pod's Secrets. Skips missing and malformed Secrets.
     */
    List<PullCredential> credentials(Pod pod, ImageName image) {
        var namespace = pod.getMetadata().getNamespace();
        var matches = new ArrayList<KeyringMatch>();
        for (var reference : pod.getSpec().getImagePullSecrets()) {
            var name = reference.getName();
            var secret =
                    name == null || name.isEmpty() ? null : configSource.secret(namespace, name);
            if (secret != null) {
                var id = namespace + "/" + name + "/" + secret.getMetadata().getUid();
                matches.addAll(matches(id, secret, image));
            }
        }
        return matches.stream()
                .sorted(
                        Comparator.comparing(
                                KeyringMatch::pattern, RegistryPattern.MOST_SPECIFIC_FIRST))
                .map(KeyringMatch::credential)
                .distinct()
                .toList();
    }

    private static List<KeyringMatch> matches(String id, Secret secret, ImageName image) {
        var server =
                image.registry().equals(ImageName.DOCKER_HUB) ? DOCKER_HUB_INDEX : image.registry();
        var matches = new ArrayList<KeyringMatch>();
        try {
            auths(secret)
                    .forEach((key, value) -> {
                        var pattern = RegistryPattern.parse(String.valueOf(key));
                        var credentials =
                                pattern.matches(image) && value instanceof Map<?, ?> auth
                                        ? credentials(auth, server)
                                        : null;
                        if (credentials != null) {
                            matches.add(
                                    new KeyringMatch(pattern, new PullCredential(id, credentials)));
                        }
                    });
        } catch (JacksonException | IllegalArgumentException malformed) {
            // Do not log the exception, whose message may contain a password.
            LOG.warn("the image pull Secret {} is malformed", id);
        }
        return matches;
    }

    /**
     * Returns a Secret's credentials by registry. {@code .dockerconfigjson} nests them in {@code
     * auths}; {@code .dockercfg} has them at the top level.
     */
    private static Map<?, ?> auths(Secret secret) {
        var data = secret.getData() == null ? Map.<String, String>of() : secret.getData();
        var encoded = data.get(KEYS.getOrDefault(String.valueOf(secret.getType()), ""));
        if (encoded != null
                && JsonMapper.shared().readValue(Base64.getDecoder().decode(encoded), Object.class)
                        instanceof Map<?, ?> config) {
            return config.get("auths") instanceof Map<?, ?> auths ? auths : config;
        }
        return Map.of();
    }

    private static @Nullable RegistryCredentials credentials(Map<?, ?> auth, String server) {
        if (auth.get("username") instanceof String user
                && auth.get("password") instanceof String password) {
            return new RegistryCredentials(user, password, server);
        }
        if (auth.get("auth") instanceof String pair) {
            var decoded = new String(Base64.getDecoder().decode(pair), StandardCharsets.UTF_8);
            var parts = decoded.split(":", 2);
            return parts.length == 2 ? new RegistryCredentials(parts[0], parts[1], server) : null;
        }
        return null;
    }
}
