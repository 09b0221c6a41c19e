package dev.kaptan.standalone.pki;

import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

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
 * Saves the keys of a nested cluster in Secrets of the cluster that hosts it. One Secret has all
 * keys, so that the CAs outlive the Pod that created them. Each service also gets a Secret with
 * only its own keys.
 */
public final class PkiSecretStore {

    /** Replaces {@code /} when a file path is used as a Secret key. */
    private static final String SEPARATOR = "_";

    private final KubernetesClient client;
    private final String prefix;

    public PkiSecretStore(KubernetesClient client, String prefix) {
        this.client = client;
        this.prefix = prefix;
    }

    /** Writes the previously saved files to the directory; does nothing on the first run. */
    public void restore(Path directory) throws IOException {
        var kept = client.secrets().withName(prefix + "-pki").get();
        if (kept == null || kept.getData() == null) {
            return;
        }
        for (var file : kept.getData().entrySet()) {
            DurableFiles.write(
                    directory.resolve(file.getKey().replace(SEPARATOR, "/")),
                    new String(
                            Base64.getDecoder().decode(file.getValue()), StandardCharsets.UTF_8));
        }
    }

    /**
     * Saves all PKI files in one Secret, and each service's files in a Secret of its own.
     *
     * @param keys a directory with one subdirectory per service
     */
    public void save(Path directory, Path keys) throws IOException {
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
                        Base64.getEncoder().encodeToString(FileLimit.SETTINGS.readBytes(file)));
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
