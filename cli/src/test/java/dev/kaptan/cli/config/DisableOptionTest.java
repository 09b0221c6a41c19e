package dev.kaptan.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.standalone.config.ClusterFeatures;
import dev.kaptan.standalone.datadir.ClusterConfig;

import org.junit.jupiter.api.Test;

import picocli.CommandLine;

import java.util.Set;

class DisableOptionTest {

    @Test
    void repeatedFlagsAddUp() {
        assertThat(disabled("--disable", "local-storage,job-controller", "--disable=scheduler"))
                .containsExactlyInAnyOrder("local-storage", "job-controller", "scheduler");
        assertThat(disabled("--disable=none")).isEmpty();
    }

    @Test
    void anUnknownNameIsRejectedWithTheKnownOnes() {
        assertThatThrownBy(() -> disabled("--disable=traefik"))
                .hasMessageStartingWith(
                        "there is no component 'traefik'; the components are controller-manager,"
                                + " scheduler, kubelet, ")
                .hasMessageContainingAll("ingress", "job-controller");
    }

    private static Set<String> disabled(String... arguments) {
        var spec = new ConfigFlags().transform(CommandLine.Model.CommandSpec.create());
        new CommandLine(spec).parseArgs(arguments);
        return ClusterFeatures.of(ClusterConfig.DEFAULTS.with(ConfigFlags.specifiedFlags(spec)))
                .components()
                .disabled();
    }
}
