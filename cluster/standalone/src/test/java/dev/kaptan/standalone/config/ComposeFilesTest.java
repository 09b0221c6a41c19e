package dev.kaptan.standalone.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

class ComposeFilesTest {

    private static final Set<String> ONE_SHOT_SERVICES =
            Set.of(
                    "pki",
                    "ready",
                    "kubeconfig",
                    "keycloak-setup",
                    "keycloak-rbac",
                    "monitoring-setup");

    @ParameterizedTest
    @ValueSource(strings = {"docker-compose.yml", "cli/compose/postgres.yml"})
    void everyServerRestartsAfterAHostReboot(String file) throws IOException {
        Map<String, Map<String, Map<String, Object>>> compose =
                new Yaml().load(Files.readString(Path.of("../..", file)));
        var restarts = new TreeMap<String, String>();
        compose.getOrDefault("services", Map.of())
                .forEach((name, service) -> {
                    if (service.containsKey("image") && !ONE_SHOT_SERVICES.contains(name)) {
                        restarts.put(name, String.valueOf(service.get("restart")));
                    }
                });
        assertThat(restarts).isNotEmpty();
        assertThat(restarts.values()).containsOnly("unless-stopped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker-compose.yml", "cli/compose/postgres.yml"})
    void noPasswordHasADefaultAndNoServerAdmitsAnonymousUsers(String file) throws IOException {
        assertThat(Files.readString(Path.of("../..", file)))
                .doesNotContainPattern("PASSWORD: (?!\\$\\{\\w+:-})")
                .doesNotContainIgnoringCase("anonymous");
    }
}
