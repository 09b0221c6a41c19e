package dev.kaptan.gateway.security;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.LongStream;

/**
 * Counts how long the certificates of clients still last, under upstream's {@code
 * apiserver_client_certificate_expiration_seconds}, by which alerts find those that end soon.
 */
public final class CertificateExpiryMetricsFilter implements Filter {

    private static final double[] BUCKETS =
            LongStream.of(1, 6, 24, 2 * 24, 7 * 24, 30 * 24, 90 * 24, 180 * 24, 360 * 24)
                    .mapToDouble(hours -> Duration.ofHours(hours).toSeconds())
                    .toArray();

    private final Clock clock;
    private final DistributionSummary left;

    public CertificateExpiryMetricsFilter(Clock clock, MeterRegistry meters) {
        this.clock = clock;
        this.left =
                DistributionSummary.builder("apiserver.client.certificate.expiration")
                        .baseUnit("seconds")
                        .description("Time until the certificate of a request's client ends")
                        .serviceLevelObjectives(BUCKETS)
                        .register(meters);
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var until = ClientCertificateAttribute.until((HttpServletRequest) request);
        if (until != null) {
            left.record(Duration.between(clock.instant(), until).toSeconds());
        }
        chain.doFilter(request, response);
    }
}
