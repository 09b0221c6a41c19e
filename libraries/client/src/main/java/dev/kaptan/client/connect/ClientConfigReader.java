package dev.kaptan.client.connect;

import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.service.FileLimit;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads credentials into the configuration of a fabric8 client. */
public final class ClientConfigReader {

    private ClientConfigReader() {}

    /**
     * Reads the files that the credentials name.
     *
     * @throws UnusableCredentialsException if a file is missing or cannot be parsed
     */
    public static Config read(Credentials credentials) {
        var config =
                switch (credentials) {
                    case Credentials.Kubeconfig given -> kubeconfig(given.file(), given.master());
                    case Credentials.Explicit explicit -> explicit(explicit);
                };
        config.setClientKeyAlgo(keyAlgorithm(config));
        return config;
    }

    private static Config kubeconfig(Path file, @Nullable String master) {
        requireReadable("kubeconfig", file);
        try {
            var config = parse(file);
            if (master != null) {
                config.setMasterUrl(master.replaceFirst("/?$", "/"));
            }
            return config;
        } catch (IOException | RuntimeException malformed) {
            throw new UnusableCredentialsException(
                    "kubeconfig " + file + " does not parse: " + malformed.getMessage(), malformed);
        }
    }

    /**
     * Does what {@link Config#fromKubeconfig(File)} does, without instantiating every model class.
     */
    private static Config parse(Path path) throws IOException {
        var kubeconfig =
                ModelSerialization.SHARED.unmarshal(
                        new ByteArrayInputStream(FileLimit.MANIFEST.readBytes(path)),
                        io.fabric8.kubernetes.api.model.Config.class);
        // fabric8 resolves relative paths against these files, and reads new tokens from them.
        File file = path.toFile();
        kubeconfig
                .getContexts()
                .forEach(each ->
                        each.setAdditionalProperty("KUBERNETES_CONFIG_CONTEXT_FILE_KEY", file));
        kubeconfig
                .getClusters()
                .forEach(each ->
                        each.setAdditionalProperty("KUBERNETES_CONFIG_CLUSTER_FILE_KEY", file));
        kubeconfig
                .getUsers()
                .forEach(each ->
                        each.setAdditionalProperty("KUBERNETES_CONFIG_AUTH_INFO_FILE_KEY", file));
        var config = Config.empty();
        KubeConfigUtils.merge(config, null, kubeconfig);
        return config;
    }

    private static Config explicit(Credentials.Explicit explicit) {
        // Starts from an empty config, so that only the explicit credentials apply.
        var builder = new ConfigBuilder(Config.empty()).withMasterUrl(explicit.master());
        return builder.withCaCertFile(readable("CA", explicit.ca()))
                .withClientCertFile(readable("client certificate", explicit.certificate()))
                .withClientKeyFile(readable("client key", explicit.key()))
                .withOauthToken(explicit.token())
                .build();
    }

    private static @Nullable String keyAlgorithm(Config config) {
        try {
            return KeyAlgorithmDetector.of(config);
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new UnusableCredentialsException(
                    "the client key cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    private static @Nullable String readable(String what, @Nullable Path file) {
        if (file == null) {
            return null;
        }
        requireReadable(what, file);
        return file.toString();
    }

    private static void requireReadable(String what, Path file) {
        if (!Files.isReadable(file)) {
            throw new UnusableCredentialsException(what + " file " + file + " cannot be read");
        }
    }
}
