package dev.kaptan.network.http;

import dev.kaptan.service.tls.TlsContexts;

import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.util.NetUtil;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** Creates the TLS clients for backends. Thread-safe. */
final class BackendTlsEngines {

    /** Bounds the contexts that changed policies leave behind. */
    private static final int MAX_CONTEXTS = 256;

    /**
     * Each verification has its own context, so that it never resumes the session of a weaker one.
     */
    private final Map<Optional<BackendTls>, SSLContext> contexts = new ConcurrentHashMap<>();

    /**
     * Creates a client.
     *
     * @throws IllegalArgumentException if the server name or the CA certificates are unusable
     */
    SSLEngine create(BackendAddress address) {
        var tls = address.tls();
        var name = tls == null ? address.host() : tls.serverName();
        if (contexts.size() > MAX_CONTEXTS) {
            contexts.clear();
        }
        var engine =
                contexts.computeIfAbsent(Optional.ofNullable(tls), _ -> context(tls))
                        .createSSLEngine(address.host(), address.port());
        engine.setUseClientMode(true);
        var parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(
                new String[] {
                    address.protocol().isHttp2()
                            ? ApplicationProtocolNames.HTTP_2
                            : ApplicationProtocolNames.HTTP_1_1
                });
        if (NetUtil.createByteArrayFromIpAddressString(name) == null) {
            parameters.setServerNames(List.of(new SNIHostName(name)));
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    private static SSLContext context(@Nullable BackendTls tls) {
        return tls == null
                ? TlsContexts.insecure()
                : TlsContexts.client(null, BackendTrustManager.of(tls));
    }
}
