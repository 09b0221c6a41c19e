package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.tls.ServerNameTrustManager;
import dev.kaptan.service.tls.SingleCertificateKeyManager;
import dev.kaptan.service.tls.TlsContexts;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;

import javax.net.ssl.SSLContext;

/**
 * An LRU cache of TLS contexts for extension API servers. There is one per server name and CA
 * bundle, so that later connections can resume sessions.
 */
public final class ExtensionTlsContextCache {

    private static final int MAX_CONTEXTS = 64;

    private record ContextKey(String serverName, String authorities, boolean anyCertificate) {}

    private final @Nullable SingleCertificateKeyManager identity;
    private final Map<ContextKey, SSLContext> contexts = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Creates an empty cache.
     *
     * @param identity this server's client certificate for extension servers, or null if it has
     *     none
     */
    public ExtensionTlsContextCache(@Nullable SingleCertificateKeyManager identity) {
        this.identity = identity;
    }

    /**
     * Returns the TLS context for a server, creating it if needed.
     *
     * @throws IllegalArgumentException if the CA bundle cannot be parsed
     */
    SSLContext of(ExtensionServer server) {
        var contextKey =
                new ContextKey(
                        server.serverName(), server.caBundle(), server.insecureSkipTlsVerify());
        synchronized (contexts) {
            SSLContext known = contexts.get(contextKey);
            if (known != null) {
                return known;
            }
            if (contexts.size() == MAX_CONTEXTS) {
                var oldest = contexts.entrySet().iterator();
                oldest.next();
                oldest.remove();
            }
            SSLContext created =
                    server.insecureSkipTlsVerify()
                            ? TlsContexts.insecure(identity)
                            : PemFiles.trusting(
                                    identity,
                                    server.caBundle(),
                                    trust ->
                                            new ServerNameTrustManager(trust, server.serverName()));
            contexts.put(contextKey, created);
            return created;
        }
    }
}
