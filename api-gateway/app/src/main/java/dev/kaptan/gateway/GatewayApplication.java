package dev.kaptan.gateway;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.gateway.inprocess.InProcessGateway;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.spring.AuthorizationManagerAdapter;
import dev.kaptan.plugin.spring.SecurityEventPublisher;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.service.JvmDnsCacheSettings;
import dev.kaptan.service.boot.AddedAutoConfigurations;
import dev.kaptan.service.boot.ServiceLifecycle;
import dev.kaptan.service.boot.UnknownPropertyCheck;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;
import dev.kaptan.service.trace.TracingProperty;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.authentication.AuthenticationProvider;

import java.util.ArrayList;
import java.util.Map;

/**
 * Runs a {@link Gateway} as a Spring Boot service, configured by {@code --kaptan.gateway.*}
 * properties and extended by beans.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@ImportAutoConfiguration(PropertyPlaceholderAutoConfiguration.class)
@EnableConfigurationProperties(GatewayProperties.class)
@Import(UnknownPropertyCheck.class)
public class GatewayApplication {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayApplication.class);

    @Bean
    PrometheusMeterRegistry meters() {
        return new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    }

    @Bean
    @ConditionalOnMissingBean
    KeyValueStore store(GatewayProperties properties, MeterRegistry meters) {
        return Gateway.etcdStore(properties, meters);
    }

    @Bean
    Gateway gateway(
            GatewayProperties properties,
            PrometheusMeterRegistry meters,
            KeyValueStore store,
            ObjectProvider<Plugin> plugins,
            ObjectProvider<AuthenticationProvider> providers,
            ObjectProvider<InProcessGateway> local,
            ObjectProvider<Gateway.EngineFactory> engine,
            ApplicationContext beans) {
        var added = new ArrayList<Plugin>(AuthorizationManagerAdapter.ofBeans(beans));
        plugins.orderedStream().forEach(added::add);
        added.add(new SecurityEventPublisher(beans));
        return Gateway.of(
                new GatewayContext(
                        properties,
                        meters,
                        store,
                        Plugins.of(added),
                        providers.orderedStream().toList(),
                        local.getIfAvailable(InProcessGateway::new),
                        TracingProperty.endpoint(beans.getEnvironment()::getProperty)),
                engine.getIfAvailable(() -> ApiServer::start));
    }

    @Bean
    ServiceLifecycle httpsServer(Gateway gateway) {
        return new ServiceLifecycle(
                () -> {
                    gateway.server().start();
                    LOG.info(gateway.describe());
                },
                gateway.server()::stop);
    }

    /** Starts the gateway in this JVM. Closing the context stops it. */
    public static ConfigurableApplicationContext start(String... args) {
        return application().run(args);
    }

    static SpringApplication application() {
        var application = new SpringApplication(GatewayApplication.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setRegisterShutdownHook(false);
        application.setDefaultProperties(Map.of("spring.config.name", "kaptan-gateway"));
        return AddedAutoConfigurations.addTo(application, Plugin.class);
    }

    public static void main(String[] args) {
        JvmDnsCacheSettings.shortenTtl();
        CarrierStarvationGuard.start();
        try {
            var context = start(args);
            Runtime.getRuntime().addShutdownHook(new Thread(context::close, "shutdown"));
            HeapShrinker.start();
        } catch (RuntimeException e) {
            System.err.println(
                    "the API gateway cannot start: " + StartupFailureDescriber.describe(e));
            System.exit(1);
        }
    }
}
