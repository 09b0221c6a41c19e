package dev.kaptan.junit.spring;

import dev.kaptan.junit.Kaptan;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import java.util.Map;

/**
 * Tells Spring Cloud Kubernetes where the cluster is, before it reads ConfigMaps and Secrets: no
 * other hook of Spring's tests comes as early.
 */
final class KaptanEnvironmentPostProcessor implements EnvironmentPostProcessor, Ordered {

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void postProcessEnvironment(
            ConfigurableEnvironment environment, SpringApplication application) {
        // In tests the main class is the test's.
        var test = application.getMainApplicationClass();
        var cluster = test == null ? null : Kaptan.behind(test);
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
