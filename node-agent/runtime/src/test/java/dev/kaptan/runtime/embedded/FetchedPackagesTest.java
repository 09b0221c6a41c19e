package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.Program;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Tests network tools and engine updates with the real apt and a mirror on loopback. */
@Tag("nightly")
class FetchedPackagesTest {

    /** With an epoch and a plus sign, which file names encode differently. */
    private static final String NEWER = "1:1+deb2";

    @TempDir private Path directory;

    private FakeAptRepository mirror;
    private List<String> settings;
    private Path programs;
    private NetworkToolsFetcher tools;
    private EngineUpdater updates;

    @BeforeEach
    void start() throws Exception {
        assumeThat(AptPackageFetcher.available()).as("needs apt").isTrue();
        mirror = new FakeAptRepository(directory);
        settings = new ArrayList<>(mirror.settings(directory));
        settings.add("Dir::State::lists=" + directory.resolve("host/lists"));
        Files.createDirectories(directory.resolve("host/lists/partial"));
        var engine = directory.resolve("engine");
        programs = engine.resolve("programs");
        tools =
                new NetworkToolsFetcher(
                        NetworkToolsFetcher.directory(engine), "iptables"::equals, settings, false);
        updates = new EngineUpdater(engine, tools, settings);
    }

    @AfterEach
    void stop() {
        if (mirror != null) {
            mirror.close();
        }
    }

    private void fetchEngine() throws Exception {
        new AptPackageFetcher(directory.resolve("work"), step -> {}, settings)
                .unpackEngine(true, Files.createDirectories(programs), programs);
    }

    /** Equivalent to {@code apt-get update} on the host. */
    private void refreshHostLists() throws Exception {
        var apt = new AptPackageFetcher(directory.resolve("host"), step -> {}, settings);
        assertThat(apt.refreshLists().succeeded()).isTrue();
    }

    private static String output(Path program) {
        return Program.of(program.toString()).run().reason();
    }

    @Test
    void fetchesOnlyMissingToolsAndKeepsAFailureUntilItSucceeds() throws Exception {
        mirror.truncatesDownloads = true;
        tools.fetch(step -> {});
        assertThat(tools.failure()).startsWith("network tools (bridge, ip, nft) cannot be fetched");
        assertThat(tools.needsFetch()).isTrue();

        mirror.truncatesDownloads = false;
        tools.fetch(step -> {});
        assertThat(tools.failure()).isNull();
        assertThat(tools.needsFetch()).isFalse();
        assertThat(output(tools.bin().resolve("nft"))).isEqualTo("nft 1");
        assertThat(output(tools.bin().resolve("ip"))).isEqualTo("ip 1");
        assertThat(tools.bin().resolve("iptables")).doesNotExist();
    }

    @Test
    void toolsAreFetchedAlthoughDpkgListsThemAsInstalled() throws Exception {
        var entry = "Package: %s\nStatus: install ok installed\nVersion: 1\nArchitecture: all\n\n";
        Files.writeString(
                directory.resolve("status"),
                entry.formatted("nftables") + entry.formatted("iproute2"));
        tools.fetch(step -> {});
        assertThat(output(tools.bin().resolve("nft"))).isEqualTo("nft 1");
    }

    @Test
    void newerPackagesAreReportedAndInstalled() throws Exception {
        fetchEngine();
        tools.fetch(step -> {});
        assertThat(updates.check()).as("the host has lists").isFalse();
        mirror.publish(NEWER, "exit 0");
        refreshHostLists();
        assertThat(updates.available()).isEmpty();

        assertThat(updates.check()).isTrue();
        assertThat(updates.available()).contains("runc " + NEWER, "nftables " + NEWER);

        assertThat(updates.update(step -> {})).contains("runc " + NEWER, "nftables " + NEWER);
        assertThat(output(programs.resolve("usr/bin/runc"))).isEqualTo("runc " + NEWER);
        assertThat(output(programs.resolve("bin/iptables"))).endsWith(NEWER);
        assertThat(output(tools.bin().resolve("nft"))).isEqualTo("nft " + NEWER);
        assertThat(updates.check()).isTrue();
        assertThat(updates.available()).isEmpty();
    }

    @Test
    void anEngineThatDoesNotRunReplacesNothing() throws Exception {
        fetchEngine();
        mirror.publish(NEWER, "exit 1");
        assertThatThrownBy(() -> updates.update(step -> {}))
                .hasMessageContaining("the current one stays");
        assertThat(output(programs.resolve("usr/bin/runc"))).isEqualTo("runc 1");
    }

    @Test
    void anUnreachableMirrorIsNotReportedAsUpToDate() throws Exception {
        fetchEngine();
        mirror.close();
        assertThatThrownBy(() -> updates.update(step -> {}))
                .hasMessageContaining("the package lists cannot be fetched");
    }

    @Test
    void anEngineWithoutRecordedVersionsCountsAsOutdated() throws Exception {
        Files.createDirectories(programs.resolve("usr/share/doc/containerd"));
        refreshHostLists();
        updates.check();
        assertThat(updates.available()).containsExactly("containerd 1");
        FileTrees.delete(programs);
        assertThat(updates.hasPackages()).isFalse();
    }

    @Test
    void oneDeadSourceDoesNotStopTheDownload() throws Exception {
        var sources = directory.resolve("sources.list");
        Files.writeString(
                sources,
                Files.readString(sources) + Files.readString(sources).replace(" ./", "/gone ./"));

        tools.fetch(step -> {});

        assertThat(tools.failure()).isNull();
        assertThat(output(tools.bin().resolve("nft"))).isEqualTo("nft 1");
    }

    @Test
    void aSilentMirrorIsReportedWithinTwentySeconds() throws Exception {
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Files.writeString(
                    directory.resolve("sources.list"),
                    "deb [trusted=yes] http://127.0.0.1:%d ./\n".formatted(silent.getLocalPort()));
            long start = System.nanoTime();

            tools.fetch(step -> {});

            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .isLessThan(Duration.ofSeconds(20));
            assertThat(tools.failure()).contains("nothing has arrived");
        }
    }

    @Test
    void aDistributionWithoutPastaGivesTheOtherTools() throws Exception {
        var withUplink =
                new NetworkToolsFetcher(
                        directory.resolve("tools"), "iptables"::equals, settings, true);

        withUplink.fetch(step -> {});

        assertThat(output(withUplink.bin().resolve("nft"))).isEqualTo("nft 1");
        assertThat(withUplink.needsFetch()).isFalse();
    }
}
