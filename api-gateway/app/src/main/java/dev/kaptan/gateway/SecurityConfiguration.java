package dev.kaptan.gateway;

import dev.kaptan.gateway.audit.AuditFilter;
import dev.kaptan.gateway.engine.EngineStarter;
import dev.kaptan.gateway.flowcontrol.FlowControlMetrics;
import dev.kaptan.gateway.flowcontrol.HeapPressureFilter;
import dev.kaptan.gateway.flowcontrol.HeapUsageMonitor;
import dev.kaptan.gateway.flowcontrol.PriorityAndFairnessFilter;
import dev.kaptan.gateway.flowcontrol.queueset.FlowControlGate;
import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.gateway.security.AuthenticatorConfig;
import dev.kaptan.gateway.security.CertificateExpiryMetricsFilter;
import dev.kaptan.gateway.security.SecurityChainFactory;
import dev.kaptan.gateway.security.UserAuthenticationToken;

import io.micrometer.core.instrument.MeterRegistry;

import jakarta.servlet.Filter;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.web.FilterChainProxy;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;

@Configuration(proxyBeanMethods = false)
class SecurityConfiguration {

    /** The maximum queue wait is the request timeout divided by this, as in upstream. */
    private static final int QUEUE_WAIT_DIVISOR = 4;

    @Bean
    FilterRegistrationBean<FilterChainProxy> securityFilter(
            GatewayProperties properties,
            EngineStarter engine,
            ServerTlsMaterial tls,
            AuthenticatorConfig tokens,
            AuditFilterHolder audit,
            ObjectProvider<TracingConfiguration.TracingFilterHolder> tracing,
            MeterRegistry meters) {
        var limits = properties.limits();
        var gate =
                new FlowControlGate(
                        limits.reading() + limits.mutating(),
                        System::nanoTime,
                        new SecureRandom().nextLong());
        var flowControl =
                new PriorityAndFairnessFilter(
                        gate,
                        () -> engine.get().flowRules(),
                        UserAuthenticationToken::current,
                        limits.requests().dividedBy(QUEUE_WAIT_DIVISOR),
                        new FlowControlMetrics(meters));
        var inside = new ArrayList<Filter>();
        tracing.ifAvailable(each -> inside.add(each.filter()));
        inside.add(new CertificateExpiryMetricsFilter(Clock.systemUTC(), meters));
        inside.add(flowControl);
        inside.add(new HeapPressureFilter(new HeapUsageMonitor(limits.fullHeap())::isNearlyFull));
        var chain =
                SecurityChainFactory.of(
                        engine,
                        tls.clientAuthorities(),
                        tokens,
                        audit.filter(),
                        Clock.systemUTC(),
                        inside);
        var registration = new FilterRegistrationBean<>(chain);
        registration.setOrder(WebConfiguration.ENTRY_ORDER + 2);
        return registration;
    }

    /**
     * Holds the audit filter, which is null if auditing is disabled. This bean is closed after the
     * web server, so that the last requests are still audited.
     */
    record AuditFilterHolder(@Nullable AuditFilter filter) implements AutoCloseable {
        @Override
        public void close() {
            if (filter != null) {
                filter.close();
            }
        }
    }

    @Bean
    AuditFilterHolder audit(
            GatewayProperties properties, ConfigFileWatcher files, MeterRegistry meters) {
        var audit = properties.audit();
        return new AuditFilterHolder(
                audit == null
                        ? null
                        : AuditFilter.of(
                                audit.settings(),
                                files,
                                UserAuthenticationToken::current,
                                Clock.systemUTC(),
                                meters));
    }
}
