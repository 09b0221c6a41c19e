package dev.kaptan.service.boot;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

import java.util.List;
import java.util.Map;

class UnknownPropertyCheckTest {

    @ConfigurationProperties("kaptan.agent")
    record Agent(
            Integer maxPods, Tls tls, Map<String, String> nodeLabels, List<String> clusterDns) {}

    record Tls(@Name("client-ca") String authority) {}

    @ConfigurationProperties("kaptan.agent.csi")
    record Csi(String kubeletDir) {}

    @EnableConfigurationProperties({Agent.class, Csi.class})
    static class Service {}

    private static void start(String property) {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(
                            new MapPropertySource(
                                    "test",
                                    Map.of(
                                            property,
                                            "1",
                                            "KAPTAN_AGENT_SERVICE_HOST",
                                            "10.96.0.9")));
            context.register(Service.class, UnknownPropertyCheck.class);
            context.refresh();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kaptan.agent.max-pods",
                "kaptan.agent.maxPods",
                "KAPTAN_AGENT_MAXPODS",
                "KAPTAN_AGENT_MAX_PODS",
                "kaptan.agent.tls.client-ca",
                "kaptan.agent.node-labels.example.com/zone",
                "kaptan.agent.cluster-dns[0]",
                "kaptan.agent.csi.kubelet-dir",
                "kaptan.gateway.of-another-service",
                "KAPTAN_AGENT_SERVICE_PORT",
                "KAPTAN_AGENT_PORT_10250_TCP_ADDR",
                "KAPTAN_HEAP"
            })
    void acceptsEverySpellingOfASettingAndWhatIsNotTheServices(String property) {
        start(property);
    }

    @ParameterizedTest
    @CsvSource({
        "kaptan.agent.max-pod, property, kaptan.agent.max-pods",
        "kaptan.agent.tls.authority-ca, property, kaptan.agent.tls.client-ca",
        "kaptan.agent.csi.kubelet-directory, property, kaptan.agent.csi.kubelet-dir",
        "KAPTAN_AGENT_MAXPODS_PORT, environment variable, KAPTAN_AGENT_MAXPODS",
        "KAPTAN_AGENT_MAXPDOS, environment variable, KAPTAN_AGENT_MAXPODS"
    })
    void aMisspeltNameStopsTheStart(String given, String sort, String meant) {
        assertThatThrownBy(() -> start(given))
                .hasMessage("unknown %s %s; the most similar one is %s", sort, given, meant);
    }
}
