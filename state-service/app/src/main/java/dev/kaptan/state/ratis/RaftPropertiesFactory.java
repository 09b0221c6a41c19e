package dev.kaptan.state.ratis;

import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

import java.io.File;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Builds the Ratis configuration. Each override has a specific reason. */
final class RaftPropertiesFactory {

    private static final RpcType SOLO = new SingleMemberRpc.SingleMemberRpcType();
    private static final RpcType PEERS = new PeerTransport.PeerRpcType();

    private static final long YEAR_SECONDS = 365L * 24 * 60 * 60;

    private RaftPropertiesFactory() {}

    static RaftProperties of(RatisSettings settings) {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(new File(settings.directory().toString())));
        // Ratis' free space check would prevent startup on a small disk.
        RaftServerConfigKeys.setStorageFreeSpaceMin(properties, SizeInBytes.valueOf(0));
        // Otherwise Ratis would close the member after a laptop sleeps for more than a minute.
        RaftServerConfigKeys.setCloseThreshold(properties, seconds(YEAR_SECONDS));
        transport(properties, settings);
        log(properties, settings);
        elections(properties, settings.transport() == null);
        // Callers retry by themselves, so a long-lived retry cache would only waste heap.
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
        // Ratis waits this long between two messages to a follower. Entries are already batched in
        // the command queue.
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, millis(0));
        // The retry delay for a follower after the first failure and after many. The default polls
        // a dead follower every millisecond at first, and later takes five seconds to notice its
        // return.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "10ms,50, 100ms,1000");
    }

    private static void log(RaftProperties properties, RatisSettings settings) {
        var segment = SizeInBytes.valueOf(settings.segmentBytes());
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, segment);
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, segment);
        // Ratis keeps the entries of closed files in the heap, six files by default.
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 1);
        // Otherwise Ratis follows every entry with another that records the commit index, and syncs
        // again.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Snapshots are triggered by log size (see {@link SnapshotDirectory}), and each is followed
        // by a purge.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    }

    /**
     * A single member elects itself immediately and then stays idle. With peers, a dead leader must
     * be detected well within two seconds.
     */
    private static void elections(RaftProperties properties, boolean singleMember) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(singleMember ? 20_000 : 800));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(singleMember ? 30_000 : 1_400));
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
