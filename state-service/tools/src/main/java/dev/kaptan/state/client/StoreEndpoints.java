package dev.kaptan.state.client;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The client URLs of a store's members, and the credentials for them.
 *
 * @param uris {@code https://host:port} or {@code http://host:port}, all with the same scheme
 * @param tls null for plain HTTP
 */
public record StoreEndpoints(List<URI> uris, @Nullable Tls tls) {

    /**
     * The TLS settings of a store client.
     *
     * @param ca PEM file of the servers' CA
     * @param identity null if the store requires no client certificate
     */
    public record Tls(Path ca, @Nullable ClientIdentity identity) {}

    /** The PEM files of a client certificate and its key. */
    public record ClientIdentity(Path certificate, Path key) {}

    public StoreEndpoints {
        uris = List.copyOf(uris);
        if (uris.isEmpty()) {
            throw new UserException("no store endpoint was specified");
        }
        for (var uri : uris) {
            check(uri, tls != null);
        }
    }

    /**
     * Creates endpoints from user-supplied PEM files. Pass no files for plain HTTP, only {@code ca}
     * for TLS, or all three for mutual TLS.
     */
    public static StoreEndpoints of(
            List<URI> uris, @Nullable Path ca, @Nullable Path certificate, @Nullable Path key) {
        for (var file : Arrays.asList(ca, certificate, key)) {
            // gRPC reads them whole.
            if (file != null && file.toFile().length() > FileLimit.SETTINGS.bytes()) {
                throw new UserException(file + " is too large for a PEM file");
            }
        }
        var identity = identity(certificate, key);
        if (ca != null) {
            return new StoreEndpoints(uris, new Tls(ca.toAbsolutePath(), identity));
        }
        if (identity != null) {
            throw new UserException(
                    "a client certificate requires TLS, which also needs the CA of the servers:"
                            + " specify it too, or no files for plain HTTP");
        }
        return new StoreEndpoints(uris, null);
    }

    /** Returns the client certificate and key, or null if the store requires none. */
    public @Nullable ClientIdentity identity() {
        return tls == null ? null : tls.identity();
    }

    private static @Nullable ClientIdentity identity(
            @Nullable Path certificate, @Nullable Path key) {
        if (certificate == null && key == null) {
            return null;
        }
        if (certificate == null || key == null) {
            throw new UserException(
                    "the client's "
                            + (key == null ? "certificate has no key" : "key has no certificate")
                            + ": specify both, or neither if the store requires no certificate");
        }
        return new ClientIdentity(certificate.toAbsolutePath(), key.toAbsolutePath());
    }

    private static void check(URI uri, boolean secure) {
        if (uri.getHost() == null || uri.getPort() < 0) {
            throw new UserException(
                    "the endpoint '" + uri + "' is not of the form https://host:port");
        }
        if (secure != "https".equals(uri.getScheme())) {
            throw new UserException(
                    "the endpoint '"
                            + uri
                            + "' does not match the TLS settings: https needs the CA of the"
                            + " servers, http takes neither a CA nor a certificate");
        }
    }
}
