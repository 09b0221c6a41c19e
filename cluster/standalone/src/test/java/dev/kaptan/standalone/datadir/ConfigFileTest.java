package dev.kaptan.standalone.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

class ConfigFileTest {

    @TempDir Path directory;

    private ConfigFile file() {
        return new ConfigFile(directory);
    }

    @Test
    void everySettingIsStored() throws IOException {
        var flags = new EnumMap<ClusterSetting, String>(ClusterSetting.class);
        for (var setting : ClusterSetting.values()) {
            flags.put(
                    setting,
                    switch (setting) {
                        case PORT, STATE_PORT, STATE_MEMBERS, NODES, LOCAL_REGISTRY -> "3";
                        case NODE_NAMES -> "a,b";
                        case NODE_LABEL -> "a=b@c\nd=";
                        case NODE_TAINT -> "a:NoSchedule";
                        case NODE_MOUNT -> "/a b:/c:ro@d";
                        case PUBLISH -> "10:22\n0.0.0.0:1:2/udp";
                        case REGISTRY_MIRROR -> "*=http://a:1";
                        case CONTEXT, TLS_SAN -> "a";
                        case DOCKER_LOGIN -> "/config.json";
                        case SET -> "kaptan.a=b, #c";
                        case ALLOW_EXTERNAL_TRAFFIC -> "true";
                        case MEMORY -> "2Gi";
                        case POD_CIDR, SERVICE_CIDR -> "10.8.0.0/16";
                        case DISABLE -> "ingress,gateway";
                        case KUBERNETES_VERSION -> "1.34";
                        case LOGGING_FORMAT -> "json";
                        case IP_FAMILY -> "dual";
                        default -> "a: #b 'c'";
                    });
        }
        var config = ClusterConfig.DEFAULTS.with(flags);

        file().write(config);

        assertThat(file().read()).isEqualTo(config);
        assertThat(config.path(ClusterSetting.ETCD_CAFILE)).isAbsolute();
    }

    @Test
    void flagsOverrideAndNoneResets() {
        var stored =
                ClusterConfig.DEFAULTS.with(
                        Map.of(
                                ClusterSetting.NODES,
                                "3",
                                ClusterSetting.PORT,
                                "7443",
                                ClusterSetting.ETCD_SERVERS,
                                "https://a:1",
                                ClusterSetting.ETCD_CAFILE,
                                "/ca"));

        var changed =
                stored.with(Map.of(ClusterSetting.NODES, "2", ClusterSetting.ETCD_SERVERS, "none"));

        assertThat(changed.values())
                .isEqualTo(Map.of(ClusterSetting.NODES, "2", ClusterSetting.PORT, "7443"));
        assertThat(stored.with(ClusterSetting.ETCD_SERVERS, "https://a:1")).isEqualTo(stored);
    }

    @Test
    void keepsUserCommentsWhileNoOptionChanges() throws IOException {
        var edited =
                Files.writeString(
                        directory.resolve("config.yaml"),
                        "nodes: 2 # for the demo\nmanifests: apps\n");

        file().write(file().read());

        assertThat(edited).content().contains("for the demo");
        assertThat(file().read().path(ClusterSetting.MANIFESTS))
                .isEqualTo(directory.resolve("apps"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node: 3|unknown option 'node'",
                "nodes: many|--nodes must be a number",
                "nodes: [1]|must be a single value",
                "memory: 512|--memory must be a size",
                "memory: 1m|at least 256Mi",
                "- a|expected lines",
                "a: b: c|mapping values"
            })
    void reportsAnErrorInOneLine(String text, String message) throws IOException {
        Files.writeString(directory.resolve("config.yaml"), text);

        assertThatThrownBy(file()::read)
                .message()
                .contains("config.yaml is invalid", message)
                .hasLineCount(1);
    }
}
