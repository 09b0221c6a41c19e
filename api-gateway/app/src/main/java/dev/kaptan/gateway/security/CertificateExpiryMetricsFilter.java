package dev.kaptan.gateway.security;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.LongStream;

/**
 * Records the remaining lifetime of client certificates in upstream's {@code
 * apiserver_client_certificate_expiration_seconds}, which alerts use to detect upcoming expiry.
 */
public final class CertificateExpiryMetricsFilter implements Filter {

    private static final double[] BUCKETS =
            LongStream.of(1, 6, 24, 2 * 24, 7 * 24, 30 * 24, 90 * 24, 180 * 24, 360 * 24)
                    .mapToDouble(hours -> Duration.ofHours(hours).toSeconds())
                    .toArray();

    private final Clock clock;
    private final DistributionSummary remainingLifetime;

    public CertificateExpiryMetricsFilter(Clock clock, MeterRegistry meters) {
        this.clock = clock;
        this.remainingLifetime =
                DistributionSummary.builder("apiserver.client.certificate.expiration")
                        .baseUnit("seconds")
                        .description("Remaining lifetime of the client certificate of a request")
                        .serviceLevelObjectives(BUCKETS)
                        .register(meters);
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var until = UserAuthenticationToken.currentCertificateExpiry();
        if (until != null) {
            remainingLifetime.record(Duration.between(clock.instant(), until).toSeconds());
        }
        chain.doFilter(request, response);
    }
}
