package dev.kaptan.standalone.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

class NamedClusterInitializerTest {

    @TempDir Path checkout;

    private List<Integer> ports(String name, Map<ClusterSetting, String> flags) throws IOException {
        var directory = checkout.resolve(".kaptan-" + name);
        DataDirectoryMarker.claim(directory);
        new NamedClusterInitializer(directory).prepare(name, flags);
        var config = new ConfigFile(directory).read();
        return List.of(
                config.number(ClusterSetting.PORT), config.number(ClusterSetting.STATE_PORT));
    }

    @Test
    void eachClusterGetsItsOwnPortsAndKeepsThem() throws IOException {
        var other = checkout.resolve(".kaptan-other");
        DataDirectoryMarker.claim(other);
        new ConfigFile(other)
                .write(
                        ClusterConfig.DEFAULTS.with(
                                Map.of(
                                        ClusterSetting.PORT,
                                        "6543",
                                        ClusterSetting.STATE_PORT,
                                        "2479")));

        var first = ports("first", Map.of());

        assertThat(first).doesNotContain(6443, 2379, 6543, 2479);
        assertThat(ports("second", Map.of())).doesNotContainAnyElementsOf(first);
        assertThat(ports("first", Map.of())).isEqualTo(first);
        assertThat(ports("third", Map.of(ClusterSetting.PORT, "21443")))
                .startsWith(21443)
                .doesNotContain(2379);
        assertThat(ClusterMetadata.read(checkout.resolve(".kaptan-first")).name())
                .isEqualTo("first");
    }

    /** As clones are created by parallel jobs, each in a temporary directory of its own. */
    @Test
    void clustersInDifferentParentsGetDifferentPortsAtTheSameTime() throws Exception {
        var jobs =
                IntStream.range(0, 4)
                        .<Callable<Integer>>mapToObj(job -> () -> portInParent("job-" + job))
                        .toList();

        try (var threads = Executors.newCachedThreadPool()) {
            assertThat(threads.invokeAll(jobs)).extracting(Future::get).doesNotHaveDuplicates();
        } finally {
            for (int job = 0; job < jobs.size(); job++) {
                ServiceCidrAllocator.of(checkout.resolve("job-" + job).resolve("data")).release();
            }
        }
    }

    private int portInParent(String parent) throws IOException {
        var directory = checkout.resolve(parent).resolve("data");
        DataDirectoryMarker.claim(directory);
        ServiceCidrAllocator.of(directory).choose(null);
        new NamedClusterInitializer(directory).assignPorts(Map.of());
        return new ConfigFile(directory).read().number(ClusterSetting.PORT);
    }
}
