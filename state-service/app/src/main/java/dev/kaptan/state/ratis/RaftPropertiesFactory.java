package dev.kaptan.state.ratis;

import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

import java.io.File;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Builds the Ratis configuration from the member's settings. */
final class RaftPropertiesFactory {

    private static final RpcType SOLO = new SingleMemberRpc.SingleMemberRpcType();
    private static final RpcType PEERS = new PeerTransport.PeerRpcType();

    private static final long YEAR_SECONDS = 365L * 24 * 60 * 60;

    private RaftPropertiesFactory() {}

    static RaftProperties of(RatisSettings settings) {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(new File(settings.directory().toString())));
        // Disable Ratis' free space check, which would prevent startup on a small disk.
        RaftServerConfigKeys.setStorageFreeSpaceMin(properties, SizeInBytes.valueOf(0));
        // Keep Ratis from closing the member after a pause of over a minute, such as a laptop's
        // sleep.
        RaftServerConfigKeys.setCloseThreshold(properties, seconds(YEAR_SECONDS));
        transport(properties, settings);
        log(properties, settings);
        elections(properties, settings.transport());
        // Keep Ratis' retry cache short-lived. Callers handle retries, so it only wastes heap.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, seconds(1));
        return properties;
    }

    private static void transport(RaftProperties properties, RatisSettings settings) {
        var transport = settings.transport();
        if (transport == null) {
            RaftConfigKeys.Rpc.setType(properties, SOLO);
            return;
        }
        RaftConfigKeys.Rpc.setType(properties, PEERS);
        GrpcConfigKeys.Server.setHost(properties, transport.listen().getHostString());
        GrpcConfigKeys.Server.setPort(properties, transport.listen().getPort());
        // Send entries to followers without delay, because CommandQueue already batches writes.
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, millis(0));
        // Entries that arrive while a follower syncs share the next request, and its sync.
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, 1);
        // Retry an unreachable follower every 10 ms at first, then every 100 ms. By default, Ratis
        // backs off from 1 ms to 5 s and is slow to notice that a follower is back.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "10ms,50, 100ms,1000");
    }

    private static void log(RaftProperties properties, RatisSettings settings) {
        var segment = SizeInBytes.valueOf(settings.segmentBytes());
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, segment);
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, segment);
        // Cache only one closed log file in the heap instead of six.
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 1);
        // Do not record the commit index in the Raft log. That would add an entry and a disk sync
        // to every write.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Disable Ratis' automatic snapshots. SnapshotTrigger takes them instead and purges the log
        // after each.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    }

    /**
     * Sets the election timeouts. They are long for a single-member cluster, which never loses its
     * leader. A Ratis follower sleeps for a random timeout and starts an election only if it heard
     * nothing during that whole sleep, so it notices a dead leader after one to two timeouts.
     */
    private static void elections(
            RaftProperties properties, RatisSettings.@Nullable TransportSettings transport) {
        boolean singleMember = transport == null;
        long timeout = transport == null ? 20_000 : transport.electionTimeout().toMillis();
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(timeout));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(timeout * 7 / 4));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                properties, millis(singleMember ? 1 : 300));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, millis(singleMember ? 5 : 600));
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }

    private static TimeDuration seconds(long seconds) {
        return TimeDuration.valueOf(seconds, TimeUnit.SECONDS);
    }
}
