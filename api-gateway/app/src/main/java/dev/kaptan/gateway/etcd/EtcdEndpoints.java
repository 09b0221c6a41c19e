package dev.kaptan.gateway.etcd;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * The store's client URLs and credentials.
 *
 * @param uris {@code https://host:port} or {@code http://host:port}, all with the same scheme
 * @param tls null for plain HTTP
 */
public record EtcdEndpoints(List<URI> uris, @Nullable Tls tls) {

    /**
     * The TLS settings for server and client authentication.
     *
     * @param authority the PEM file of the servers' CA
     * @param identity null if the store requires no client certificate
     */
    public record Tls(Path authority, @Nullable Identity identity) {}

    /** The PEM files of a client certificate and its key. */
    public record Identity(Path certificate, Path key) {}

    public EtcdEndpoints {
        uris = List.copyOf(uris);
        if (uris.isEmpty()) {
            throw new UserException("no etcd endpoint given");
        }
        uris.forEach(uri -> check(uri, tls != null));
    }

    private static void check(URI uri, boolean secure) {
        if (uri.getHost() == null || uri.getPort() < 0) {
            throw new UserException(
                    "etcd endpoint '" + uri + "' is not of the form https://host:port");
        }
        if (secure != "https".equals(uri.getScheme())) {
            throw new UserException(
                    "etcd endpoint '"
                            + uri
                            + "' does not match the TLS settings: https needs the servers' CA, http"
                            + " must have neither a CA nor a certificate");
        }
    }
}
