package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedStateMachine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Opens single-member logs with small segment files for tests. */
public final class TestRatisLogs {

    /** The size of one log file. */
    public static final long SEGMENT_BYTES = 1 << 20;

    /** Larger than any test appends, so only explicitly requested snapshots are taken. */
    static final long NO_SNAPSHOTS = 1 << 30;

    private TestRatisLogs() {}

    /**
     * @param snapshotBytes log bytes after which the next snapshot is due
     */
    public static <R> RatisLog<R> open(
            Path directory, long snapshotBytes, ReplicatedStateMachine<R> host) throws IOException {
        return open(directory, "test", snapshotBytes, host);
    }

    static <R> RatisLog<R> open(
            Path directory, String clusterToken, long snapshotBytes, ReplicatedStateMachine<R> host)
            throws IOException {
        return open(directory, clusterToken, snapshotBytes, Duration.ofSeconds(20), host);
    }

    static <R> RatisLog<R> open(
            Path directory,
            String clusterToken,
            long snapshotBytes,
            Duration requestTimeout,
            ReplicatedStateMachine<R> host)
            throws IOException {
        return new RatisLog<>(
                new RatisSettings(
                        directory,
                        clusterToken,
                        "one",
                        List.of(new RatisSettings.Peer("one", "localhost:0")),
                        SEGMENT_BYTES,
                        snapshotBytes,
                        requestTimeout),
                host,
                message -> {});
    }
}
