package dev.kaptan.gateway.etcd;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * The store's client URLs and the credentials for them.
 *
 * @param uris {@code https://host:port} or {@code http://host:port}, all of one scheme; or one
 *     {@code inproc://name} for a store of this JVM
 * @param tls absent for plain HTTP
 */
public record EtcdEndpoints(List<URI> uris, @Nullable Tls tls) {

    private static final String IN_PROCESS = "inproc";

    /**
     * How the servers are known, and we to them.
     *
     * @param authority PEM file of the servers' authority
     * @param identity null for a store that demands no certificates
     */
    public record Tls(Path authority, @Nullable Identity identity) {}

    /** PEM files: a certificate with its key. */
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
                    "etcd endpoint '" + uris.getFirst() + "' has no network and so no TLS");
        }
    }

    /** The name of a store of this JVM, null where it is reached over the network. */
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
                            + "' does not fit: https needs the CA of the servers, http must have"
                            + " neither CA nor certificate");
        }
    }
}
