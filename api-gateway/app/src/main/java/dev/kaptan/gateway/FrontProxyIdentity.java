package dev.kaptan.gateway;

import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.certificate.CertificateSubject;
import dev.kaptan.service.tls.SingleCertificateKeyManager;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The front proxy client certificate with which this server authenticates to extension API servers.
 */
final class FrontProxyIdentity {

    private FrontProxyIdentity() {}

    static @Nullable SingleCertificateKeyManager of(GatewayProperties properties) {
        var files = properties.frontProxy();
        return files == null ? null : PemFiles.identity(files.certificate(), files.key());
    }

    /**
     * Returns the data that extension API servers read from {@code
     * kube-system/extension-apiserver-authentication}.
     */
    static Map<String, String> authenticationConfigMapData(GatewayProperties properties) {
        var clients = readFile(properties.tls().clientCa());
        var files = properties.frontProxy();
        if (files == null) {
            return Map.of("client-ca-file", clients);
        }
        return Map.of(
                "client-ca-file",
                clients,
                "requestheader-client-ca-file",
                readFile(files.ca()),
                "requestheader-allowed-names",
                "[\"" + commonName(files.certificate()) + "\"]",
                "requestheader-username-headers",
                "[\"X-Remote-User\"]",
                "requestheader-uid-headers",
                "[\"X-Remote-Uid\"]",
                "requestheader-group-headers",
                "[\"X-Remote-Group\"]",
                "requestheader-extra-headers-prefix",
                "[\"X-Remote-Extra-\"]");
    }

    private static String commonName(Path certificate) {
        var leaf = PemFiles.certificates(certificate).getFirst();
        String name = CertificateSubject.of(leaf.getSubjectX500Principal()).user();
        if (name == null) {
            throw new IllegalArgumentException(
                    "the certificate in " + certificate + " must have one common name");
        }
        return name;
    }

    private static String readFile(Path file) {
        try {
            return FileLimit.SETTINGS.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
