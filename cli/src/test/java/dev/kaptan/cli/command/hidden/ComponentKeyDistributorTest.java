package dev.kaptan.cli.command.hidden;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Tests the key directories that the Compose cluster mounts. */
class ComponentKeyDistributorTest {

    private static final Pattern KEYS = Pattern.compile("([\\w-]+)-keys:/keys:ro");
    private static final Pattern FILE = Pattern.compile("/keys/([\\w.-]+)");

    @TempDir static Path directory;

    @BeforeAll
    static void share() throws Exception {
        var command = new PkiCommand();
        command.out = directory.resolve("pki");
        command.keys = directory.resolve("keys");
        command.hosts = List.of("localhost");
        command.serviceAddress = "10.96.0.1";
        command.nodes = List.of("node-1");
        command.call();
    }

    @Test
    void noServiceHasACaKey() throws IOException {
        var pki = directory.resolve("pki/pki");
        for (var authority : List.of("ca", "etcd/ca", "front-proxy-ca")) {
            var key = Files.readString(pki.resolve(authority + ".key"));
            try (var files = Files.walk(directory.resolve("keys"))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    assertThat(Files.readString(file)).as(file.toString()).doesNotContain(key);
                }
            }
        }
    }

    @Test
    void eachServiceOfTheComposeClusterFindsItsFiles() throws IOException {
        var read = new HashMap<String, Integer>();
        for (var service : services().entrySet()) {
            var settings =
                    Path.of("src/main/dist/image/compose", service.getKey(), "application.yaml");
            var text =
                    service.getValue() + (Files.exists(settings) ? Files.readString(settings) : "");
            var mount = KEYS.matcher(text);
            if (mount.find()) {
                var keys = directory.resolve("keys").resolve(mount.group(1));
                var file = FILE.matcher(text);
                while (file.find()) {
                    assertThat(keys.resolve(file.group(1))).exists();
                    read.merge(service.getKey(), 1, Integer::sum);
                }
            }
        }
        assertThat(read)
                .containsOnlyKeys(
                        "state",
                        "gateway",
                        "ready",
                        "scheduler",
                        "controller",
                        "agent",
                        "keycloak-rbac",
                        "kubeconfig");
    }

    /** Each upgrade rewrites the Secrets that the installation created. */
    @Test
    void theHelmChartMayUpdateEverySecretThatItCreates() throws IOException {
        var chart = Files.readString(Path.of("..", "helm", "kaptan", "templates", "pki.yaml"));
        try (var services = Files.list(directory.resolve("keys"))) {
            assertThat(services.map(service -> service.getFileName().toString()))
                    .contains("state")
                    .filteredOn(service -> !service.startsWith("node-"))
                    .allSatisfy(service -> assertThat(chart).contains("\"" + service + "-keys\""));
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> services() throws IOException {
        Map<String, Object> file =
                new Yaml().load(Files.readString(Path.of("..", "docker-compose.yml")));
        return (Map<String, Object>) file.get("services");
    }
}
