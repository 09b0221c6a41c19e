package dev.kaptan.containers;

import dev.kaptan.conformance.Form;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.QuickStart;
import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs the e2e suite on the separate services, as {@code FormsIT} does on the other forms. */
@Tag("nightly")
@ExtendWith(DesktopExtension.class)
class ComposeSuiteIT {

    @Test
    void passesTheSuite(SimulatedDesktop desktop) throws IOException {
        desktop.provide("nginx", "nginx:1.27");
        desktop.provide("nginx", "nginx:1.28");
        try (var cluster = new ComposeCluster(desktop, ComposeCluster.SHORT_BUILD)) {
            cluster.up();
            var match = "--match=" + System.getProperty("kaptan.forms.match", "");
            for (var command :
                    List.of(
                            QuickStart.on(Path.of("../.."), cluster.kubeconfig()),
                            Form.COMPOSE.command(cluster.kubeconfig(), match))) {
                var result =
                        ExternalCommand.of(command.toArray(String[]::new))
                                .run(Duration.ofMinutes(16));
                result.orThrow();
                System.out.println(result.all());
            }
        }
    }
}
