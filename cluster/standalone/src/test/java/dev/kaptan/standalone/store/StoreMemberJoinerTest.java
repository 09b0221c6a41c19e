package dev.kaptan.standalone.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.store.members.StoreMembershipClient;
import dev.kaptan.testing.FreePort;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

@Tag("integration")
class StoreMemberJoinerTest {

    private static final StoreMember OWN =
            new StoreMember("second", "state", "192.0.2.2", 2379, 2380);

    /**
     * The host lost power just after its member became a voter, before the member learned of it.
     * With two members, the other has no quorum without it.
     */
    @Test
    @Timeout(60)
    void aMemberWithDataStartsEvenIfTheOthersDoNotRespond(@TempDir Path directory)
            throws Exception {
        var pki = new ClusterPki(directory, Clock.systemUTC());
        pki.ensure(
                new CertificateSubjects(
                        "https://a:1", "https://a:1", List.of("a"), "10.96.0.1", List.of()));
        var nobody = URI.create("https://127.0.0.1:" + FreePort.any());
        var plane =
                new ControlPlaneConfig(
                        "192.0.2.2",
                        6443,
                        "second",
                        "10.244.0.0/16",
                        "kaptan",
                        List.of(nobody),
                        true);
        try (var store = new StoreMembershipClient(ClusterOptions.store(plane.others(), pki))) {
            assertThat(new StoreMemberJoiner(plane, OWN).addMember(store, true))
                    .isEqualTo("second=https://192.0.2.2:2380");
        }
    }
}
