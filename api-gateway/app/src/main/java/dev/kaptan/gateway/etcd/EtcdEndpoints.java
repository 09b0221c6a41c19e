package dev.kaptan.gateway.etcd;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * The store's client URLs and credentials.
 *
 * @param uris {@code https://host:port} or {@code http://host:port}, all with the same scheme, or a
 *     single {@code inproc://name} for an in-process store
 * @param tls null for plain HTTP
 */
public record EtcdEndpoints(List<URI> uris, @Nullable Tls tls) {

    private static final String IN_PROCESS = "inproc";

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
            throw new IllegalArgumentException("no etcd endpoint given");
        }
        if (inProcessName(uris) == null) {
            uris.forEach(uri -> check(uri, tls != null));
        } else if (tls != null) {
            throw new IllegalArgumentException(
                    "etcd endpoint '" + uris.getFirst() + "' is in-process and cannot use TLS");
        }
    }

    /** Returns the name of the in-process store, or null for a network store. */
    @Nullable String inProcessName() {
        return inProcessName(uris);
    }

    private static @Nullable String inProcessName(List<URI> uris) {
        var uri = uris.getFirst();
        return uris.size() == 1 && IN_PROCESS.equals(uri.getScheme()) ? uri.getAuthority() : null;
    }

    private static void check(URI uri, boolean secure) {
        if (uri.getHost() == null || uri.getPort() < 0) {
            throw new IllegalArgumentException(
                    "etcd endpoint '" + uri + "' is not of the form https://host:port");
        }
        if (secure != "https".equals(uri.getScheme())) {
            throw new IllegalArgumentException(
                    "etcd endpoint '"
                            + uri
                            + "' does not match the TLS settings: https needs the servers' CA, http"
                            + " must have neither a CA nor a certificate");
        }
    }
}
