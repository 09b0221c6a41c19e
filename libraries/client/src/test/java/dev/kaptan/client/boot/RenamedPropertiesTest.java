package dev.kaptan.client.boot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.util.Map;

class RenamedPropertiesTest {

    @ParameterizedTest
    @CsvSource({
        "kaptan.agent.room.eviction-hard, kaptan.agent.node-pressure.eviction-hard",
        "kaptan.agent.room.evictionHard, kaptan.agent.node-pressure.eviction-hard",
        "KAPTAN_AGENT_ROOM_EVICTIONHARD, kaptan.agent.node-pressure.eviction-hard",
        "KAPTAN_AGENT_SERVICEPROXY_OTHERMACHINES, kaptan.agent.service-proxy.multi-host",
        "kaptan.controller.writes-at-once, kaptan.controller.max-concurrent-writes"
    })
    void anOldNameAppliesUnlessTheCurrentOneIsSet(String old, String current) {
        assertThat(bind(current, Map.of(old, "old"))).isEqualTo("old");
        assertThat(bind(current, Map.of(old, "old", current, "new"))).isEqualTo("new");
    }

    private static String bind(String name, Map<String, Object> properties) {
        var environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(
                        new SystemEnvironmentPropertySource("test-systemEnvironment", properties));
        RenamedProperties.addTo(environment);
        return Binder.get(environment).bind(name, String.class).get();
    }
}
