package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import dev.kaptan.gateway.tls.SingleCertificateKeyManager;
import dev.kaptan.gateway.tls.TlsContexts;
import dev.kaptan.service.tls.ServerNameTrustManager;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;

import javax.net.ssl.SSLContext;

/**
 * TLS towards extension servers. There is one context for each name and set of authorities, so that
 * later connections resume a session; the one that was unused for longest goes when there are too
 * many.
 */
public final class ExtensionTlsContexts {

    private static final int MOST_CONTEXTS = 64;

    private record ContextKey(String serverName, String authorities, boolean anyCertificate) {}

    private final @Nullable SingleCertificateKeyManager identity;
    private final Map<ContextKey, SSLContext> contexts = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * @param identity by which extension servers know this one; null where it has none
     */
    public ExtensionTlsContexts(@Nullable SingleCertificateKeyManager identity) {
        this.identity = identity;
    }

    /**
     * @throws IllegalArgumentException where the authorities cannot be read
     */
    SSLContext of(ExtensionServer server) {
        var demands =
                new ContextKey(server.serverName(), server.authorities(), server.anyCertificate());
        synchronized (contexts) {
            SSLContext known = contexts.get(demands);
            if (known != null) {
                return known;
            }
            if (contexts.size() == MOST_CONTEXTS) {
                var oldest = contexts.entrySet().iterator();
                oldest.next();
                oldest.remove();
            }
            SSLContext made =
                    server.anyCertificate()
                            ? TlsContexts.anyServer(identity)
                            : TlsContexts.trusting(
                                    identity,
                                    server.authorities(),
                                    trust -> new ServerNameTrustManager(trust, server.serverName()));
            contexts.put(demands, made);
            return made;
        }
    }
}
