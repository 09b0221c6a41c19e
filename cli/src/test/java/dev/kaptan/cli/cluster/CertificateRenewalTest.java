package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.pki.TestCredentials;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;

/** Tests a cluster that runs for longer than its certificates are valid. */
@Tag("integration")
class CertificateRenewalTest {

    @TempDir static Path directory;

    @Test
    void aRunningClusterRenewsCertificatesThatExpireSoon() throws Exception {
        try (var cluster = InProcessCluster.simulated(directory.resolve("data"), 1)) {
            var server = URI.create(cluster.options().server());
            var data = cluster.options().dataDirectory();
            var soon = Instant.now().plus(Duration.ofDays(20));
            var old = directory.resolve("old");
            var credentials = new TestCredentials(data);
            credentials.admin(old, server.toString(), soon);
            for (var name : new String[] {"apiserver.crt", "apiserver.key"}) {
                Files.copy(
                        old.resolve("pki").resolve(name),
                        data.resolve("pki").resolve(name),
                        StandardCopyOption.REPLACE_EXISTING);
            }
            var before = credentials.servedAt(server);

            assertThat(cluster.sendRequest("save any"))
                    .as("wakes the cluster up")
                    .startsWith("0\n");
            assertThat(cluster.sendRequest("save another"))
                    .as("after its services have started again")
                    .startsWith("0\n");
            var now = credentials.servedAt(server);
            assertThat(now).isNotEqualTo(before);
            assertThat(now.getNotAfter().toInstant()).isAfter(soon.plus(Duration.ofDays(300)));
            assertThat(cluster.client().namespaces().withName("default").get()).isNotNull();
        }
    }
}
