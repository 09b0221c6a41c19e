package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.VmNameResolverProvider;
import dev.kaptan.standalone.supervisor.install.Installation;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** The JDK uses the first name resolver on the class path, and dnsjava has one too. */
class NameResolverIT {

    @TempDir private Path home;

    @BeforeEach
    void installWithoutCaches() throws IOException {
        Files.createSymbolicLink(home.resolve("lib"), LaunchedCluster.DIST.resolve("lib"));
    }

    @Test
    void aClusterUsesOurs() throws IOException {
        var command = new Installation(home, home).commandLines().cluster(List.of());

        assertOursIsFirst(command.get(command.indexOf("-cp") + 1));
    }

    @Test
    void theServiceImageUsesOurs() throws IOException {
        // Without an entrypoint beside it, the script only writes the class path.
        var script = Files.createDirectory(home.resolve("image")).resolve("service-training");
        Files.copy(LaunchedCluster.DIST.resolve("image/service-training"), script);
        ExternalCommand.of("sh", script.toString(), "60", "false")
                .run(Duration.ofMinutes(2))
                .orThrow();

        assertOursIsFirst(Files.readString(home.resolve("classpath")).strip());
    }

    /** Stops at a wildcard, whose order depends on the file system. */
    private static void assertOursIsFirst(String classPath) throws IOException {
        var jars = new ArrayList<URL>();
        for (var entry : classPath.split(File.pathSeparator, -1)) {
            if (entry.endsWith("*")) {
                break;
            }
            jars.add(Path.of(entry).toUri().toURL());
        }
        try (var loader = new URLClassLoader(jars.toArray(URL[]::new), null)) {
            var providers = ServiceLoader.load(InetAddressResolverProvider.class, loader);
            assertThat(providers.stream().findFirst().map(first -> first.type().getName()))
                    .contains(VmNameResolverProvider.class.getName());
        }
    }
}
