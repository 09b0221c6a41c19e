package dev.kaptan.spring;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;

import java.util.Map;

/**
 * Keeps an application without a web server running, because the cluster has only daemon threads,
 * and keeps the steps of the embedded store out of its log.
 */
final class DefaultsEnvironmentPostProcessor implements EnvironmentPostProcessor {

    @Override
    public void postProcessEnvironment(
            ConfigurableEnvironment environment, SpringApplication application) {
        if (environment.getProperty("kaptan.cluster.enabled", Boolean.class, true)) {
            DefaultPropertiesPropertySource.addOrMerge(
                    Map.of(
                            "spring.main.keep-alive",
                            true,
                            "logging.level.org.apache.ratis",
                            "warn",
                            "logging.level.org.apache.ratis.util.LifeCycle",
                            "off"),
                    environment.getPropertySources());
        }
    }
}
