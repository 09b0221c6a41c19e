package dev.kaptan.gateway;

import dev.kaptan.api.engine.server.Auditor;
import dev.kaptan.api.engine.server.authentication.RequestAuthenticator;
import dev.kaptan.gateway.audit.PolicyAuditor;
import dev.kaptan.gateway.engine.EngineStarter;
import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.gateway.security.AuthenticatorConfig;
import dev.kaptan.gateway.security.ProviderAuthenticator;

import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.time.Clock;

/** Spring configuration for authentication and audit, which the handler chain calls. */
@Configuration(proxyBeanMethods = false)
class SecurityConfiguration {

    @Bean
    RequestAuthenticator requestAuthenticator(
            EngineStarter engine, ServerTlsMaterial tls, AuthenticatorConfig tokens) {
        return ProviderAuthenticator.of(engine, tls.clientAuthorities(), tokens, Clock.systemUTC());
    }

    /** This bean is closed after the web server, so that the last requests are still audited. */
    @Bean
    Auditor auditor(GatewayProperties properties, ConfigFileWatcher files, MeterRegistry meters) {
        var audit = properties.audit();
        return audit == null
                ? Auditor.NONE
                : PolicyAuditor.of(audit.settings(), files, Clock.systemUTC(), meters);
    }
}
