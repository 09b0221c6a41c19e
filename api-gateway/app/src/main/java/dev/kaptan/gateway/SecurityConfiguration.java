package dev.kaptan.gateway;

import dev.kaptan.gateway.audit.AuditFilter;
import dev.kaptan.gateway.engine.EngineStart;
import dev.kaptan.gateway.fairness.Gate;
import dev.kaptan.gateway.flow.FairnessFilter;
import dev.kaptan.gateway.flow.FairnessMetrics;
import dev.kaptan.gateway.flow.FullHeapFilter;
import dev.kaptan.gateway.flow.HeapRoom;
import dev.kaptan.gateway.reload.FollowedFiles;
import dev.kaptan.gateway.security.CertificateExpiry;
import dev.kaptan.gateway.security.RequestUser;
import dev.kaptan.gateway.security.SecurityChain;
import dev.kaptan.gateway.security.SignIn;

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

    /** A request waits for its turn for this part of its time at most; upstream's. */
    private static final int PATIENCE_PART = 4;

    @Bean
    FilterRegistrationBean<FilterChainProxy> securityFilter(
            GatewayProperties properties,
            EngineStart engine,
            ServerTls tls,
            SignIn tokens,
            Audit audit,
            ObjectProvider<TracingConfiguration.Tracing> tracing,
            MeterRegistry meters) {
        var limits = properties.limits();
        var gate =
                new Gate(
                        limits.reading() + limits.mutating(),
                        System::nanoTime,
                        new SecureRandom().nextLong());
        var flowControl =
                new FairnessFilter(
                        gate,
                        () -> engine.get().flowRules(),
                        RequestUser::current,
                        limits.requests().dividedBy(PATIENCE_PART),
                        new FairnessMetrics(meters));
        var inside = new ArrayList<Filter>();
        tracing.ifAvailable(each -> inside.add(each.filter()));
        inside.add(new CertificateExpiry(Clock.systemUTC(), meters));
        inside.add(flowControl);
        inside.add(new FullHeapFilter(new HeapRoom(limits.fullHeap())::nearlyFull));
        var chain =
                SecurityChain.of(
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

    /** Ends after the server, so that the last requests are written down; null for no audit. */
    record Audit(@Nullable AuditFilter filter) implements AutoCloseable {
        @Override
        public void close() {
            if (filter != null) {
                filter.close();
            }
        }
    }

    @Bean
    Audit audit(GatewayProperties properties, FollowedFiles files, MeterRegistry meters) {
        var audit = properties.audit();
        return new Audit(
                audit == null
                        ? null
                        : AuditFilter.of(
                                audit.settings(),
                                files,
                                RequestUser::current,
                                Clock.systemUTC(),
                                meters));
    }
}
