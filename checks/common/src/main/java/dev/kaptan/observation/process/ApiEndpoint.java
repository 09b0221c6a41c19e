package dev.kaptan.observation.process;

import dev.kaptan.api.engine.server.authentication.CertificateAuthenticator;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.engine.server.exchange.StatusWriter;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.memory.HttpsEndpoint;
import dev.kaptan.cluster.pki.CertificateProfile;
import dev.kaptan.cluster.pki.PemEncoder;
import dev.kaptan.service.Cleanups;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The one HTTPS port of all runs. It tells the processes apart by their credentials, so that a late
 * request of a killed one cannot reach another run. Thread-safe.
 */
public final class ApiEndpoint implements AutoCloseable {
    private final Map<String, RequestHandler> byCredential = new ConcurrentHashMap<>();
    private final AtomicInteger certificates = new AtomicInteger();
    private final HttpsEndpoint endpoint =
            new HttpsEndpoint(0, verifier -> exchange -> route(verifier, exchange));

    private final boolean onlyGoClients;

    /**
     * @param onlyGoClients allows EC keys, which take a second less than RSA keys
     */
    public ApiEndpoint(boolean onlyGoClients) {
        this.onlyGoClients = onlyGoClients;
    }

    public int port() {
        return endpoint.port();
    }

    public String authorityPem() {
        return PemEncoder.of(endpoint.authority().certificate());
    }

    /** Returns the files of a new certificate for a webhook server on loopback, by name. */
    public Map<String, String> webhookFiles() {
        var serving =
                endpoint.authority()
                        .issue(
                                CertificateProfile.server(
                                        "webhook", List.of("localhost"), List.of("127.0.0.1")),
                                Instant.now());
        return Map.of(
                "ca.crt",
                authorityPem(),
                "tls.crt",
                PemEncoder.of(serving.certificate()),
                "tls.key",
                PemEncoder.of(serving.key()));
    }

    /** Returns a kubeconfig whose requests reach a handler until the cleanups run. */
    public String kubeconfig(RequestHandler handler, String namespace, Cleanups until) {
        var name = "process-" + certificates.incrementAndGet();
        add(name, handler, until);
        return endpoint.kubeconfig(
                onlyGoClients
                        ? CertificateProfile.component(name)
                        : CertificateProfile.client(name),
                namespace);
    }

    /** Sends the requests with a bearer token to a handler, which verifies it. */
    public void acceptToken(String token, RequestHandler handler, Cleanups until) {
        add("Bearer " + token, handler, until);
    }

    private void add(String credential, RequestHandler handler, Cleanups until) {
        byCredential.put(credential, handler);
        until.add(() -> byCredential.remove(credential));
    }

    private void route(CertificateAuthenticator verifier, Exchange exchange) throws IOException {
        var handler = byCredential.get(credential(verifier, exchange));
        if (handler == null) {
            StatusWriter.write(ApiException.unauthorized(), exchange);
        } else {
            handler.handle(exchange);
        }
    }

    private static String credential(CertificateAuthenticator verifier, Exchange exchange) {
        if (exchange.certificates().isEmpty()) {
            var header = Objects.requireNonNullElse(exchange.header("Authorization"), "").strip();
            return header.regionMatches(true, 0, "Bearer ", 0, "Bearer ".length())
                    ? "Bearer " + header.substring("Bearer ".length())
                    : "";
        }
        try {
            var client = verifier.authenticate(exchange.certificates());
            return client == null ? "" : client.user().name();
        } catch (CertificateException invalid) {
            return "";
        }
    }

    @Override
    public void close() {
        endpoint.close();
    }
}
