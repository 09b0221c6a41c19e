package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Tests that {@code kaptan up} loads a plugin from a jar, and switches components by name. */
@Tag("nightly")
class PluginsIT {

    @TempDir Path plugins;

    /** Only the jar brings this class to the cluster's JVM. */
    public static final class NoConfigMaps implements ValidatingAdmissionPlugin {
        @Override
        public void validate(AdmissionRequest request) {
            if (request.isFor("", "configmaps") && request.name().equals("unwanted")) {
                throw request.forbidden("the plugin objects");
            }
        }

        @Override
        public String name() {
            return "NoConfigMaps";
        }
    }

    private void writeJar() throws IOException {
        var file = NoConfigMaps.class.getName().replace('.', '/') + ".class";
        try (var jar = new JarOutputStream(Files.newOutputStream(plugins.resolve("rule.jar")));
                var code = getClass().getClassLoader().getResourceAsStream(file)) {
            jar.putNextEntry(new JarEntry(file));
            code.transferTo(jar);
            jar.putNextEntry(new JarEntry("META-INF/services/" + Plugin.class.getName()));
            jar.write(NoConfigMaps.class.getName().getBytes(UTF_8));
        }
    }

    @Test
    void aPluginRunsUntilItIsDisabled() throws IOException {
        writeJar();
        try (var cluster =
                LaunchedCluster.up(
                        1,
                        "--engine",
                        "simulated",
                        "--plugins",
                        plugins.toString(),
                        "--disable",
                        "kubelet,scheduler,controller-manager")) {
            assertThat(cluster.kubectl("create", "configmap", "unwanted").errors())
                    .contains("the plugin objects");
            assertThat(cluster.get("get", "nodes,serviceaccounts", "-o", "name")).isEmpty();

            cluster.plainLauncher("restart", "--disable", "NoConfigMaps").orThrow();

            cluster.get("create", "configmap", "unwanted");
            assertThat(cluster.get("get", "nodes,serviceaccounts", "-o", "name"))
                    .contains("node/node-1", "serviceaccount/default");
        }
    }
}
