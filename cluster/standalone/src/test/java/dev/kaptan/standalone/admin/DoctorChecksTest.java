package dev.kaptan.standalone.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.platform.DoctorReportPrinter;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;
import java.util.StringJoiner;

class DoctorChecksTest {

    @TempDir Path directory;

    @Test
    void reportsAnAdvertisedAddressOnlyIfTheHostLacksIt() throws Exception {
        DataDirectoryMarker.claim(directory);

        assertThat(reportWith("203.0.113.7"))
                .containsPattern("FIX .* does not have the address 203.0.113.7");
        assertThat(reportWith("127.0.0.1")).doesNotContain("advertise-address");
    }

    private String reportWith(String address) throws Exception {
        new ConfigFile(directory)
                .write(
                        ClusterConfig.DEFAULTS.with(
                                ClusterSetting.APISERVER_ADVERTISE_ADDRESS, address));
        var cluster = new ClusterHandle(new Installation(directory, null), directory);
        var report = new StringJoiner("\n");
        new DoctorChecks(cluster, new DoctorReportPrinter(report::add), Map.of()).checkHost();
        return report.toString();
    }
}
