package dev.kaptan.state;

import dev.kaptan.state.grpc.GrpcSettings;
import dev.kaptan.state.node.HistoryRetention;
import dev.kaptan.state.ratis.ClusterTokenFile;
import dev.kaptan.state.ratis.RatisSettings;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Validates the configuration properties and converts them to each component's settings. */
final class StateSettingsFactory {

    private static final String TLS_ADVICE =
            "TLS requires tls.certificate and tls.key, and tls.client-ca to require client"
                    + " certificates";

    private StateSettingsFactory() {}

    static RatisSettings ratis(StateProperties properties) {
        return new RatisSettings(
                usableDirectory(properties.dataDir()),
                clusterToken(properties),
                properties.name(),
                PeerSettingsFactory.members(properties),
                properties.segmentSize().toBytes(),
                properties.snapshotEvery().toBytes(),
                properties.requestTimeout(),
                properties.clientUrls(),
                PeerSettingsFactory.transport(properties),
                properties.initialClusterState() == StateProperties.InitialClusterState.EXISTING);
    }

    static HistoryRetention retention(StateProperties properties) {
        return new HistoryRetention(
                properties.historyRetention(),
                properties.historyRevisions(),
                properties.historyLimit().toBytes());
    }

    static GrpcSettings grpc(StateProperties properties) {
        return new GrpcSettings(
                address("listen", properties.listen()),
                tls(properties.tls()),
                properties.watchProgressInterval(),
                properties.quota().toBytes() == 0
                        ? GrpcSettings.defaultQuota()
                        : properties.quota().toBytes());
    }

    /**
     * Rejects a client port that would serve callers without a credential, unless that was chosen.
     *
     * @param authEnabled whether the stored data has etcd's authentication enabled
     */
    static void requireClientCredentials(StateProperties properties, boolean authEnabled) {
        if (properties.tls().clientCa() == null && !authEnabled && !properties.allowAnonymous()) {
            throw unprotected("tls.client-ca", properties.listen(), "tls.certificate and tls.key");
        }
    }

    static InvalidSettingException unprotected(String ca, String address, String identity) {
        return new InvalidSettingException(
                ca,
                ("is missing, so anyone who reaches %s could read and change all data; set it with"
                                + " %s, or set kaptan.state.allow-anonymous=true")
                        .formatted(address, identity));
    }

    private static String clusterToken(StateProperties properties) {
        try {
            return ClusterTokenFile.of(properties.dataDir(), properties.clusterToken());
        } catch (IOException e) {
            throw new InvalidSettingException(
                    "data-dir", "its cluster-token cannot be read: " + e.getMessage(), e);
        }
    }

    private static Path usableDirectory(Path directory) {
        try {
            Files.createDirectories(directory, ownerOnlyPermissions(directory));
        } catch (IOException e) {
            throw new InvalidSettingException(
                    "data-dir",
                    "cannot create the directory " + directory + ": " + e.getMessage(),
                    e);
        }
        if (!Files.isWritable(directory)) {
            throw new InvalidSettingException(
                    "data-dir", directory + " is not writable; use a writable directory");
        }
        return directory.toAbsolutePath();
    }

    /** Returns mode 0700 on POSIX file systems, as etcd uses, because the data includes Secrets. */
    private static FileAttribute<?>[] ownerOnlyPermissions(Path directory) {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------"))
                }
                : new FileAttribute<?>[0];
    }

    static InetSocketAddress address(String property, String listen) {
        int colon = listen.lastIndexOf(':');
        try {
            var host = listen.substring(0, Math.max(0, colon)).replaceAll("[\\[\\]]", "");
            int port = Integer.parseInt(listen.substring(colon + 1));
            if (!host.isEmpty()) {
                return new InetSocketAddress(host, port);
            }
        } catch (IllegalArgumentException e) {
            throw invalidAddress(property, listen, e);
        }
        throw invalidAddress(property, listen, null);
    }

    private static InvalidSettingException invalidAddress(
            String property, String listen, @Nullable Throwable cause) {
        var problem =
                new InvalidSettingException(
                        property,
                        "'" + listen + "' is not a valid host:port, such as 127.0.0.1:2379");
        if (cause != null) {
            problem.initCause(cause);
        }
        return problem;
    }

    private static GrpcSettings.@Nullable Tls tls(StateProperties.Tls tls) {
        var certificate = tls.certificate();
        var key = tls.key();
        var clientCa = tls.clientCa();
        if (certificate == null && key == null && clientCa == null) {
            return null;
        }
        return new GrpcSettings.Tls(
                requireReadable("tls.certificate", certificate, TLS_ADVICE),
                requireReadable("tls.key", key, TLS_ADVICE),
                clientCa == null ? null : clientCa(clientCa));
    }

    private static Path clientCa(String file) {
        if (file.isBlank()) {
            throw new InvalidSettingException("tls.client-ca", "is empty; specify a PEM file");
        }
        return requireReadable("tls.client-ca", Path.of(file), TLS_ADVICE);
    }

    static Path requireReadable(String property, @Nullable Path file, String advice) {
        if (file == null) {
            throw new InvalidSettingException(property, "is missing; " + advice);
        }
        if (!Files.isReadable(file)) {
            throw new InvalidSettingException(
                    property, file + " cannot be read; specify a PEM file");
        }
        return file;
    }
}
