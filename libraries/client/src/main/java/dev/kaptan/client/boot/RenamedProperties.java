package dev.kaptan.client.boot;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import java.util.HashMap;
import java.util.Map;

/**
 * Maps property names from before version 0.1.0 to their current names. If both are set, the
 * current name takes precedence.
 */
final class RenamedProperties {

    private static final Logger LOG = LoggerFactory.getLogger(RenamedProperties.class);

    private static final String OLD_PREFIX = "kaptan.agent.room";
    private static final String NEW_PREFIX = "kaptan.agent.node-pressure";

    private RenamedProperties() {}

    static void addTo(ConfigurableEnvironment environment) {
        var names = new HashMap<String, String>();
        names.put(
                "kaptan.agent.service-proxy.other-machines",
                "kaptan.agent.service-proxy.multi-host");
        names.put("kaptan.controller.writes-at-once", "kaptan.controller.max-concurrent-writes");
        var binder = Binder.get(environment);
        binder.bind(OLD_PREFIX, Bindable.mapOf(String.class, String.class))
                .orElse(Map.of())
                .keySet()
                .forEach(key -> names.put(OLD_PREFIX + "." + key, NEW_PREFIX + "." + key));
        var values = new HashMap<String, Object>();
        names.forEach((old, current) -> {
            var name = ConfigurationPropertyName.adapt(old, '.');
            binder.bind(name, Bindable.of(String.class))
                    .ifBound(value -> {
                        LOG.warn("the property {} is deprecated: use {}", old, current);
                        values.put(current, value);
                    });
        });
        environment.getPropertySources().addLast(new MapPropertySource("renamed", values));
    }
}
