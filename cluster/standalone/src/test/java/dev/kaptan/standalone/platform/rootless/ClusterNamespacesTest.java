package dev.kaptan.standalone.platform.rootless;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class ClusterNamespacesTest {
    @ParameterizedTest
    @CsvSource({
        "kernel/apparmor_restrict_unprivileged_userns, 1, userns=0 | sudo tee -a /etc/sysctl.d/",
        "kernel/apparmor_restrict_unprivileged_userns, 0, if this is a container",
        "kernel/unprivileged_userns_clone, 0, echo kernel.unprivileged_userns_clone=1",
        "user/max_user_namespaces, 0, echo user.max_user_namespaces=",
        "user/max_user_namespaces, 96345, if this is a container"
    })
    void theRemedyNamesTheSettingThatDeniesNamespaces(
            String file, String value, String remedy, @TempDir Path settings) throws IOException {
        Files.createDirectories(settings.resolve(file).getParent());
        Files.writeString(settings.resolve(file), value + "\n");

        assertThat(ClusterNamespaces.remedy(settings)).contains(remedy);
    }

    @Test
    void theUsersRangesFollowEachOtherFromIdOne() {
        var lines =
                List.of(
                        "# comment",
                        "bob:100000:65536",
                        "ada:200000:1000",
                        "ada:x:y",
                        "ada:5:0",
                        "1000:200000:1000",
                        "1000:300000:10");

        assertThat(SubordinateIds.ranges(lines, List.of("ada", "1000")))
                .containsExactly("1", "200000", "1000", "1001", "300000", "10");
    }
}
