package dev.kaptan.state;

import dev.kaptan.service.HeapShrinker;
import dev.kaptan.service.JvmDnsCacheSettings;
import dev.kaptan.service.boot.UnknownPropertyCheck;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;

import org.springframework.boot.Banner;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.jackson.JacksonEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementContextAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.jetty.autoconfigure.servlet.JettyServletWebServerAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusMetricsExportAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.jvm.JvmMetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.system.SystemMetricsAutoConfiguration;
import org.springframework.boot.servlet.autoconfigure.actuate.web.ServletManagementContextAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.actuate.endpoint.web.WebMvcHealthEndpointExtensionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Starts the state service. Its defaults are in {@code kaptan-state.yml}. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableConfigurationProperties(StateProperties.class)
@Import(StateConfiguration.class)
@ImportAutoConfiguration({
    ConfigurationPropertiesAutoConfiguration.class,
    JettyServletWebServerAutoConfiguration.class,
    DispatcherServletAutoConfiguration.class,
    WebMvcAutoConfiguration.class,
    JacksonAutoConfiguration.class,
    HttpMessageConvertersAutoConfiguration.class,
    EndpointAutoConfiguration.class,
    WebEndpointAutoConfiguration.class,
    JacksonEndpointAutoConfiguration.class,
    ManagementContextAutoConfiguration.class,
    ServletManagementContextAutoConfiguration.class,
    HealthContributorAutoConfiguration.class,
    HealthContributorRegistryAutoConfiguration.class,
    HealthEndpointAutoConfiguration.class,
    WebMvcHealthEndpointExtensionAutoConfiguration.class,
    MetricsAutoConfiguration.class,
    CompositeMeterRegistryAutoConfiguration.class,
    PrometheusMetricsExportAutoConfiguration.class,
    JvmMetricsAutoConfiguration.class,
    SystemMetricsAutoConfiguration.class
})
public class StateApplication {

    /** Accepts any property under the storage engine's name, which that engine binds by itself. */
    @Bean
    static UnknownPropertyCheck unknownPropertyCheck(Environment environment) {
        return new UnknownPropertyCheck(StateNodes.enginePrefixes(environment));
    }

    /** Runs the service. If startup fails, prints one line and exits with code 1. */
    public static void main(String... args) {
        JvmDnsCacheSettings.shortenTtl();
        CarrierStarvationGuard.start();
        try {
            application().registerShutdownHook(true).run(args);
            HeapShrinker.start();
        } catch (RuntimeException e) {
            System.err.println("state-service: " + StartupFailureMessage.describe(e));
            System.exit(1);
        }
    }

    /**
     * Starts the service inside a running JVM, without a shutdown hook and without {@link
     * System#exit}. Arguments are {@code --property=value}. Throws {@link IllegalStateException}
     * with a one-line message that says why the start failed and what to do.
     */
    public static ConfigurableApplicationContext start(String... args) {

        try {
            return application().registerShutdownHook(false).run(args);
        } catch (RuntimeException e) {
            throw new IllegalStateException(StartupFailureMessage.describe(e), e);
        }
    }

    private static SpringApplicationBuilder application() {
        return new SpringApplicationBuilder(StateApplication.class)
                .bannerMode(Banner.Mode.OFF)
                .properties("spring.config.name=kaptan-state");
    }
}
