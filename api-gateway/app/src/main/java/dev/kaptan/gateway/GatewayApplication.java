package dev.kaptan.gateway;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.gateway.inprocess.InProcessGateway;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.service.JvmDnsCacheSettings;
import dev.kaptan.service.boot.AddedAutoConfigurations;
import dev.kaptan.service.boot.UnknownPropertyCheck;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;

import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;

import java.util.Map;
import java.util.function.Function;

/**
 * The API gateway application: an HTTPS API server configured by {@code --kaptan.gateway.*}
 * properties.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@ImportAutoConfiguration(PropertyPlaceholderAutoConfiguration.class)
@Import({
    MetricsConfiguration.class,
    ConfigFilesConfiguration.class,
    EngineConfiguration.class,
    SecurityConfiguration.class,
    WebConfiguration.class,
    TracingConfiguration.class
})
public class GatewayApplication {

    /** Binds the properties, unless a cluster has passed them. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean(GatewayProperties.class)
    @EnableConfigurationProperties(GatewayProperties.class)
    @Import(UnknownPropertyCheck.class)
    static class PropertiesConfiguration {}

    /** Starts the gateway in this JVM. Closing the context stops it. */
    public static ConfigurableApplicationContext start(String... args) {
        return AddedAutoConfigurations.addTo(application()).run(args);
    }

    /**
     * Starts the gateway of a single-process cluster.
     *
     * @param local serves the clients in this process from now on
     * @param store creates the store in place of the etcd client; null to use that client
     */
    public static ConfigurableApplicationContext start(
            GatewayProperties properties,
            Plugins plugins,
            InProcessGateway local,
            @Nullable Function<MeterRegistry, KeyValueStore> store) {
        var application = application();
        application.addInitializers((GenericApplicationContext beans) -> {
            beans.getBeanFactory().registerSingleton("properties", properties);
            plugins.all()
                    .forEach(each ->
                            beans.getBeanFactory()
                                    .registerSingleton("plugin:" + each.name(), each));
            beans.registerBean(InProcessGateway.class, () -> local);
            if (store != null) {
                beans.registerBean(
                        KeyValueStore.class, () -> store.apply(beans.getBean(MeterRegistry.class)));
            }
        });
        return application.run();
    }

    static SpringApplication application() {
        var application = new SpringApplication(GatewayApplication.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setRegisterShutdownHook(false);
        application.setDefaultProperties(Map.of("spring.config.name", "kaptan-gateway"));
        return application;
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
