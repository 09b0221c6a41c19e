package dev.kaptan.agent.image;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.testing.TestPods;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Image pull Secrets by name. */
final class FakeSecrets implements ConfigMapAndSecretSource {
    static final String TYPE = "kubernetes.io/dockerconfigjson";

    private final Map<String, Secret> secrets = new HashMap<>();

    static Pod podWith(String... secrets) {
        var pod = TestPods.pod("Always", TestPods.container("a"));
        pod.getSpec()
                .setImagePullSecrets(Stream.of(secrets).map(LocalObjectReference::new).toList());
        return pod;
    }

    static String config(String key, String password) {
        return "{\"auths\": {\"%s\": {\"username\": \"u\", \"password\": \"%s\"}}}"
                .formatted(key, password);
    }

    void login(String name, String key, String password) {
        put(name, TYPE, config(key, password));
    }

    void put(String name, String type, String config) {
        var encoded = Base64.getEncoder().encodeToString(config.getBytes(StandardCharsets.UTF_8));
        secrets.put(
                name,
                new SecretBuilder()
                        .withNewMetadata()
                        .withUid("uid-" + name)
                        .endMetadata()
                        .withType(type)
                        .addToData(".dockerconfigjson", encoded)
                        .build());
    }

    @Override
    public ConfigMap configMap(String namespace, String name) {
        return null;
    }

    @Override
    public Secret secret(String namespace, String name) {
        return secrets.get(name);
    }
}
