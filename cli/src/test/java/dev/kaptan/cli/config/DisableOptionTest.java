package dev.kaptan.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ComponentArguments;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.ClusterPki;

import org.junit.jupiter.api.Test;

import picocli.CommandLine;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Set;

class DisableOptionTest {

    @Test
    void theControllersGetEveryComponentOfRepeatedFlags() {
        var options =
                new ClusterOptions(
                        Path.of("/data"),
                        6443,
                        2379,
                        1,
                        1,
                        new NodeEngine.Docker("unix:///docker.sock"),
                        ServiceNetwork.DEFAULT,
                        null,
                        null,
                        null,
                        false,
                        KubernetesRelease.DEFAULT,
                        disabled("--disable", "local-storage,ingress", "--disable=gateway"));
        assertThat(
                        new ComponentArguments(
                                        options,
                                        new ClusterPki(Path.of("/data"), Clock.systemUTC()))
                                .controllers())
                .contains("--kaptan.controller.disable=ingress,gateway,local-storage");
        assertThat(disabled("--disable=none")).isEmpty();
    }

    @Test
    void anUnknownNameIsRejectedWithTheKnownOnes() {
        assertThatThrownBy(() -> disabled("--disable=traefik"))
                .hasMessage(
                        "cannot disable 'traefik': the components are ingress, gateway, servicelb,"
                                + " local-storage");
    }

    private static Set<BuiltInComponent> disabled(String... arguments) {
        var spec = new ConfigFlags().transform(CommandLine.Model.CommandSpec.create());
        new CommandLine(spec).parseArgs(arguments);
        return BuiltInComponent.parseAll(
                ClusterConfig.DEFAULTS
                        .with(ConfigFlags.specifiedFlags(spec))
                        .get(ClusterSetting.DISABLE));
    }
}
