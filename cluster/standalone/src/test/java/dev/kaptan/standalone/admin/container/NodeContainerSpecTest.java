package dev.kaptan.standalone.admin.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

class NodeContainerSpecTest {

    @Test
    void theContainerGetsSettingsAndProxiesButNothingElseOfTheEnvironment() {
        var environment =
                Map.of(
                        "KAPTAN_HEAP", "1g",
                        "KAPTAN_AGENT_MAXPODS", "20",
                        "KAPTAN_DIST", "/elsewhere",
                        "AWS_SECRET_ACCESS_KEY", "secret",
                        "https_proxy", "http://proxy.example:3128",
                        "http_proxy", "http://me:pass@127.0.0.1:3128",
                        "no_proxy", "localhost");

        assertThat(NodeContainerSpec.of(ClusterConfig.DEFAULTS, environment).environment())
                .containsExactly(
                        "KAPTAN_AGENT_MAXPODS=20",
                        "KAPTAN_HEAP=1g",
                        "https_proxy=http://proxy.example:3128",
                        "no_proxy=localhost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/var", "/usr/local", "/data", "/home/../etc"})
    void aMountMayNotHideTheFilesOfTheImage(String directory) {
        var config = ClusterConfig.DEFAULTS.with(ClusterSetting.MOUNT, directory);

        assertThatThrownBy(() -> NodeContainerSpec.of(config, Map.of()))
                .hasMessageContaining("cannot be shared");
    }
}
