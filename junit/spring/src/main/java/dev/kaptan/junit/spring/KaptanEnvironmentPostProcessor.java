package dev.kaptan.junit.spring;

import dev.kaptan.junit.Kaptan;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import java.util.Map;

/**
 * Points Spring Cloud Kubernetes at the test cluster before it reads ConfigMaps and Secrets. No
 * other Spring test hook runs early enough.
 */
final class KaptanEnvironmentPostProcessor implements EnvironmentPostProcessor, Ordered {

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void postProcessEnvironment(
            ConfigurableEnvironment environment, SpringApplication application) {
        // In a test, the main application class is the test class.
        var test = application.getMainApplicationClass();
        var cluster = test == null ? null : Kaptan.forTestClass(test);
        if (cluster != null) {
            environment
                    .getPropertySources()
                    .addFirst(
                            new MapPropertySource(
                                    "kaptan",
                                    Map.of(
                                            "spring.main.cloud-platform",
                                            "kubernetes",
                                            "spring.cloud.kubernetes.client.master-url",
                                            cluster.url(),
                                            "spring.cloud.kubernetes.client.namespace",
                                            "default")));
        }
    }
}
