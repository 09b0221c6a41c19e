package dev.kaptan.state;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of the state service.
 *
 * @param engine the storage engine: {@code ratis} for a Raft log on the local disk, or the name of
 *     a plugin such as {@code postgresql}
 * @param dataDir the directory of the log and the snapshots
 * @param listen the {@code host:port} for clients
 * @param allowAnonymous whether the client and peer ports may serve callers without a credential,
 *     who can then read and change all data
 * @param name this member's name
 * @param clusterToken distinguishes clusters on the same network
 * @param peerListen the {@code host:port} for other members; if unset, this member runs alone
 * @param initialCluster the initial members, including this one, as {@code
 *     name=http://host:port,...}; defaults to this member only
 * @param initialClusterState whether the cluster is new or this member joins an existing one;
 *     ignored once the data directory holds data
 * @param advertiseClientUrls the URLs at which clients reach this member; defaults to {@code
 *     listen}
 * @param historyRetention how long old revisions stay readable, or 0s for no time limit
 * @param historyRevisions how many revisions stay readable, or 0 for no limit
 * @param historyLimit the heap size that old revisions may use before they are compacted early
 * @param segmentSize the size of each preallocated log file, of which up to two stay in the heap
 * @param snapshotEvery the minimum number of log bytes between two snapshots
 * @param requestTimeout how long a write may take
 * @param electionTimeout how long a leader must be silent before a member may replace it; a member
 *     notices that after about twice this time
 * @param quota the heap size of keys and history above which writes are rejected; 0 means 2 GB, or
 *     60% of the heap if that is less
 * @param watchProgressInterval the interval between progress notifications on idle watches
 */
@ConfigurationProperties("kaptan.state")
public record StateProperties(
        @DefaultValue(RATIS) String engine,
        @DefaultValue("data/state") Path dataDir,
        @DefaultValue("127.0.0.1:2379") String listen,
        @DefaultValue("false") boolean allowAnonymous,
        @DefaultValue("default") String name,
        @DefaultValue("kaptan") String clusterToken,
        @DefaultValue Tls tls,
        @Nullable String peerListen,
        @DefaultValue PeerTls peerTls,
        @Nullable String initialCluster,
        @DefaultValue("new") InitialClusterState initialClusterState,
        @DefaultValue List<String> advertiseClientUrls,
        @DefaultValue("5m") Duration historyRetention,
        @DefaultValue("0") long historyRevisions,
        @DefaultValue("64MB") DataSize historyLimit,
        @DefaultValue("8MB") DataSize segmentSize,
        @DefaultValue("32MB") DataSize snapshotEvery,
        @DefaultValue("7s") Duration requestTimeout,
        @DefaultValue("800ms") Duration electionTimeout,
        @DefaultValue("0") DataSize quota,
        @DefaultValue("10m") Duration watchProgressInterval) {

    /** The built-in storage engine. */
    static final String RATIS = "ratis";

    public StateProperties {
        advertiseClientUrls = List.copyOf(advertiseClientUrls);
        requireName("name", name);
        requireName("cluster-token", clusterToken);
        requireNotNegative("history-retention", historyRetention.toNanos());
        requireNotNegative("history-revisions", historyRevisions);
        requirePositive("request-timeout", requestTimeout);
        requirePositive("watch-progress-interval", watchProgressInterval);
        if (electionTimeout.toMillis() < 400 || electionTimeout.toSeconds() >= 60) {
            throw new InvalidSettingException(
                    "election-timeout", "must be at least 400ms and less than 60s");
        }
        if (quota.toBytes() != 0) {
            requireAtLeast("quota", quota, DataSize.ofMegabytes(16));
        }
        requireAtLeast("history-limit", historyLimit, DataSize.ofMegabytes(1));
        requireAtLeast("segment-size", segmentSize, DataSize.ofMegabytes(8));
        requireAtLeast("snapshot-every", snapshotEvery, DataSize.ofMegabytes(1));
    }

    /** Returns the URLs at which clients reach this member. */
    public List<String> clientUrls() {
        return advertiseClientUrls.isEmpty()
                ? List.of((tls.certificate() == null ? "http://" : "https://") + listen)
                : advertiseClientUrls;
    }

    /**
     * The PEM files for client TLS. Omit both certificate and key to serve plaintext.
     *
     * @param certificate the serving certificate
     * @param key the private key of that certificate
     * @param clientCa the CA that signs client certificates; required unless etcd's authentication
     *     is enabled or {@code allow-anonymous} is set
     */
    // clientCa is a String because Spring binds an empty Path as null, which would disable client
    // authentication.
    public record Tls(@Nullable Path certificate, @Nullable Path key, @Nullable String clientCa) {}

    /**
     * The PEM files for peer TLS. Set all three. With {@code allow-anonymous}, none means
     * plaintext.
     *
     * @param certificate this member's server and client certificate, which must be valid for its
     *     host in {@code initial-cluster}
     * @param key the private key of that certificate
     * @param ca the CA of the other members' certificates
     */
    public record PeerTls(@Nullable Path certificate, @Nullable Path key, @Nullable Path ca) {}

    /** The values of etcd's {@code --initial-cluster-state} flag. */
    public enum InitialClusterState {
        NEW,
        EXISTING
    }

    private static void requireName(String property, String value) {
        if (!value.matches("[A-Za-z0-9._-]+")) {
            throw new InvalidSettingException(
                    property,
                    "'" + value + "' is not a valid name; use letters, digits, '.', '_' and '-'");
        }
    }

    private static void requirePositive(String property, Duration value) {
        if (!value.isPositive()) {
            throw new InvalidSettingException(
                    property, value + " is too short; use a positive duration such as 5m");
        }
    }

    private static void requireNotNegative(String property, long value) {
        if (value < 0) {
            throw new InvalidSettingException(property, "must not be negative; use 0 for no limit");
        }
    }

    private static void requireAtLeast(String property, DataSize value, DataSize least) {
        if (value.compareTo(least) < 0) {
            throw new InvalidSettingException(
                    property, value + " is too small; use at least " + least.toMegabytes() + "MB");
        }
    }
}
