package dev.kaptan.client.boot;

import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;

import java.util.Map;

/**
 * Creates the Spring application of a service, whether it runs alone or shares a JVM with others.
 */
public final class SpringApplicationFactory {
    private SpringApplicationFactory() {}

    /**
     * Creates an application that reads its defaults from {@code kaptan-<service>.yml}. The
     * application installs no shutdown hook and never exits the JVM; {@code main} does that.
     *
     * @param listen the default port, on the loopback interface
     */
    public static SpringApplication application(
            Class<?> configuration, String service, int listen) {
        var application = new SpringApplication(configuration);
        application.setBannerMode(Banner.Mode.OFF);
        application.setRegisterShutdownHook(false);
        application.setLogStartupInfo(false);
        application.setDefaultProperties(defaults(service, listen));

        return application;
    }

    private static Map<String, Object> defaults(String service, int listen) {
        return Map.ofEntries(
                Map.entry("spring.config.name", "kaptan-" + service),
                Map.entry("spring.application.name", "kaptan-" + service),
                Map.entry("spring.jmx.enabled", "false"),
                Map.entry("spring.threads.virtual.enabled", "true"),
                // Keeps the JVM alive, because virtual threads are daemon threads.
                Map.entry("spring.main.keep-alive", "true"),
                Map.entry("server.address", "127.0.0.1"),
                Map.entry("server.port", listen),
                Map.entry("management.endpoints.web.base-path", "/"),
                Map.entry("management.endpoints.web.exposure.include", "health,prometheus"),
                Map.entry("management.endpoints.web.discovery.enabled", "false"),
                Map.entry("management.endpoints.web.path-mapping.health", "healthz"),
                Map.entry("management.endpoints.web.path-mapping.prometheus", "metrics"),
                Map.entry("management.endpoint.health.show-details", "always"));
    }
}
