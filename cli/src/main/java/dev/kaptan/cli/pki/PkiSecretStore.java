package dev.kaptan.cli.pki;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * Stores the keys of a cluster that runs inside another cluster in Secrets of the outer one. One
 * Secret has all keys, so that the CAs outlive the Pod that created them; each service also has its
 * own Secret.
 */
final class PkiSecretStore {

    /** Replaces the slash, which Secret keys cannot contain. */
    private static final String SEPARATOR = "_";

    private final KubernetesClient client;
    private final String prefix;

    PkiSecretStore(KubernetesClient client, String prefix) {
        this.client = client;
        this.prefix = prefix;
    }

    /** Writes the previously saved files to the directory; does nothing on the first run. */
    void restore(Path directory) throws IOException {
        var kept = client.secrets().withName(prefix + "-pki").get();
        if (kept == null || kept.getData() == null) {
            return;
        }
        for (var file : kept.getData().entrySet()) {
            PemFiles.write(
                    directory.resolve(file.getKey().replace(SEPARATOR, "/")),
                    new String(
                            Base64.getDecoder().decode(file.getValue()), StandardCharsets.UTF_8));
        }
    }

    /**
     * @param keys a directory with one subdirectory per service
     */
    void save(Path directory, Path keys) throws IOException {
        write(prefix + "-pki", files(directory));
        try (var services = Files.list(keys)) {
            for (var service : services.toList()) {
                write(prefix + "-" + service.getFileName() + "-keys", files(service));
            }
        }
    }

    private static Map<String, String> files(Path directory) throws IOException {
        var files = new HashMap<String, String>();
        try (var all = Files.walk(directory)) {
            for (var file : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        directory.relativize(file).toString().replace("/", SEPARATOR),
                        Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    private void write(String name, Map<String, String> files) {
        Secret secret =
                new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .addToLabels("app.kubernetes.io/instance", prefix)
                        .addToLabels("app.kubernetes.io/component", "pki")
                        .endMetadata()
                        .withData(files)
                        .build();
        client.secrets().resource(secret).createOr(NonDeletingOperation::update);
    }
}
