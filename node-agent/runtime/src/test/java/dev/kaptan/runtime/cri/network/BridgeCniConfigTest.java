package dev.kaptan.runtime.cri.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.address.PodCidrs;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;

class BridgeCniConfigTest {

    private static String own(String podCidr) {
        var directory = Path.of("/d");
        var cluster = PodCidrs.parse("10.244.0.0/16");
        return BridgeCniConfig.text(
                "node-1",
                new CniSettings.Bridge(
                        directory, directory, "br0", cluster, directory, true, null, () -> {}),
                PodCidrs.parse(podCidr));
    }

    private static String chained(String config) {
        return config.replace(
                "\"portMappings\": true}", "\"portMappings\": true}}, {\"type\": \"mesh\"");
    }

    /** An installer that watches the file would otherwise run again. */
    @Test
    void aCurrentConfigurationWithAChainedPluginStaysAsItIs() {
        var existing = chained(own("10.244.1.0/24"));

        assertThat(BridgeCniConfig.keepingChainedPlugins(own("10.244.1.0/24"), existing))
                .contains("mesh")
                .isEqualTo(existing);
    }

    @Test
    void aNewRangeKeepsTheChainedPlugin() {
        var existing = chained(own("10.244.1.0/24"));

        assertThat(BridgeCniConfig.keepingChainedPlugins(own("10.244.2.0/24"), existing))
                .containsSubsequence("10.244.2.2", "portmap", "mesh")
                .doesNotContain("10.244.1.2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"plugins\": [",
                "[]",
                "{\"plugins\": []}",
                "{\"plugins\": {\"0\": {\"type\": \"bridge\"}}}"
            })
    void aDamagedConfigurationIsReplaced(String existing) {
        var own = own("10.244.1.0/24");

        assertThat(BridgeCniConfig.keepingChainedPlugins(own, existing)).isEqualTo(own);
    }
}
