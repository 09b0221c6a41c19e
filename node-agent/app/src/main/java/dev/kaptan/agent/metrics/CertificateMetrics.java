package dev.kaptan.agent.metrics;

import dev.kaptan.service.FileLimit;

import io.fabric8.kubernetes.client.Config;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Exposes the remaining lifetime and the renewal failures of the node's certificates under
 * upstream's metric names. The certificates are renewed by the code that launches the agent.
 */
public final class CertificateMetrics implements MeterBinder {

    private final Config client;
    private final Path serving;
    private final InstantSource clock;
    private final AtomicLong clientErrors = new AtomicLong();
    private final AtomicLong servingErrors = new AtomicLong();

    /**
     * @param client the agent's API client configuration
     * @param serving PEM file of the serving certificate
     */
    public CertificateMetrics(Config client, Path serving, InstantSource clock) {
        this.client = client;
        this.serving = serving;
        this.clock = clock;
    }

    public void recordClientRenewalFailure() {
        clientErrors.incrementAndGet();
    }

    public void recordServingRenewalFailure() {
        servingErrors.incrementAndGet();
    }

    /**
     * Registers the metrics. The error counts are gauges, because Micrometer would append {@code
     * _total} to a counter and upstream's names lack that suffix.
     */
    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder(
                        "kubelet.certificate.manager.client.expiration.renew.errors",
                        clientErrors::get)
                .description("Counter of certificate renewal errors")
                .register(registry);
        Gauge.builder("kubelet.server.expiration.renew.errors", servingErrors::get)
                .description("Counter of certificate renewal errors")
                .register(registry);
        registerTtlGauge(registry, "client", expiry(clientCertificate()));
        registerTtlGauge(registry, "server", expiry(read(serving)));
    }

    private void registerTtlGauge(
            MeterRegistry registry, String certificateKind, @Nullable Instant end) {
        Gauge.builder(
                        "kubelet.certificate.manager." + certificateKind + ".ttl.seconds",
                        () ->
                                end == null
                                        ? Double.POSITIVE_INFINITY
                                        : Duration.between(clock.instant(), end).toSeconds())
                .description(
                        "Seconds until the certificate expires; infinite if there is no"
                                + " certificate")
                .register(registry);
    }

    private byte @Nullable [] clientCertificate() {
        var data = client.getClientCertData();
        if (data != null) {
            return Base64.getMimeDecoder().decode(data);
        }
        var file = client.getClientCertFile();
        return file == null ? null : read(Path.of(file));
    }

    private static byte @Nullable [] read(Path file) {
        try {
            return FileLimit.SETTINGS.readBytes(file);
        } catch (IOException e) {
            return null;
        }
    }

    private static @Nullable Instant expiry(byte @Nullable [] pem) {
        try {
            return pem != null
                            && CertificateFactory.getInstance("X.509")
                                            .generateCertificate(new ByteArrayInputStream(pem))
                                    instanceof X509Certificate certificate
                    ? certificate.getNotAfter().toInstant()
                    : null;
        } catch (CertificateException e) {
            return null;
        }
    }
}
