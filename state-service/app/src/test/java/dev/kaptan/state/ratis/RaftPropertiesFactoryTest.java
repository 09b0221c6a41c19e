package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Trap 6 of the design document: Ratis' defaults are unsuitable for a store. */
class RaftPropertiesFactoryTest {

    private static final long SEGMENT = 16 << 20;
    private static final Path DIRECTORY = Path.of("/var/lib/kaptan");

    @Test
    void storesFilesInTheConfiguredDirectory() {
        assertThat(RaftServerConfigKeys.storageDir(singleMember()))
                .singleElement()
                .hasToString(DIRECTORY.toString());
    }

    /** A preallocated file can be synced without changing its length. */
    @Test
    void preallocatesLogFiles() {
        assertThat(RaftServerConfigKeys.Log.segmentSizeMax(singleMember()).getSize())
                .isEqualTo(SEGMENT);
        assertThat(RaftServerConfigKeys.Log.preallocatedSize(singleMember()).getSize())
                .isEqualTo(SEGMENT);
    }

    @Test
    void disablesAutomaticSnapshotsAndPurgesCoveredEntries() {
        assertThat(RaftServerConfigKeys.Snapshot.autoTriggerEnabled(singleMember())).isFalse();
        assertThat(RaftServerConfigKeys.Log.purgeUptoSnapshotIndex(singleMember())).isTrue();
        assertThat(RaftServerConfigKeys.Log.purgeGap(singleMember())).isEqualTo(1);
        assertThat(RaftServerConfigKeys.Snapshot.retentionFileNum(singleMember())).isEqualTo(2);
    }

    @Test
    void expiresTheRetryCacheAfterOneSecond() {
        assertThat(RaftServerConfigKeys.RetryCache.expiryTime(withPeers()))
                .isEqualTo(TimeDuration.valueOf(1, TimeUnit.SECONDS));
    }

    /** With Ratis' default of 10 ms, a single writer would be limited to 100 appends per second. */
    @Test
    void doesNotDelayASingleWriter() {
        assertThat(RaftServerConfigKeys.Log.Appender.waitTimeMin(withPeers()).getDuration())
                .isZero();
    }

    /** A leader failure must be detected well within two seconds. */
    @Test
    void electsWithinTwoSeconds() {
        assertThat(RaftServerConfigKeys.Rpc.timeoutMin(withPeers()).toLong(TimeUnit.MILLISECONDS))
                .isEqualTo(800);
        assertThat(RaftServerConfigKeys.Rpc.timeoutMax(withPeers()).toLong(TimeUnit.MILLISECONDS))
                .isEqualTo(1_400);
    }

    private static RaftProperties singleMember() {
        return RaftPropertiesFactory.of(settings(null));
    }

    private static RaftProperties withPeers() {
        return RaftPropertiesFactory.of(
                settings(
                        new RatisSettings.TransportSettings(
                                new InetSocketAddress("127.0.0.1", 2380),
                                null,
                                Duration.ofMillis(800))));
    }

    private static RatisSettings settings(RatisSettings.TransportSettings transport) {
        return new RatisSettings(
                DIRECTORY,
                "test",
                "one",
                List.of(new RatisSettings.Peer("one", "127.0.0.1:2380")),
                SEGMENT,
                SEGMENT,
                Duration.ofSeconds(7),
                List.of(),
                transport,
                false);
    }
}
