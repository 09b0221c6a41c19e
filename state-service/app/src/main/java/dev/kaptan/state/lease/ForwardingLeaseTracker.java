package dev.kaptan.state.lease;

import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.log.ReplicatedLogException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Forwards keep-alive and time-to-live requests to the leader, because only the leader knows when
 * leases expire.
 */
public final class ForwardingLeaseTracker implements LeaseTracker {

    private static final int KEEP_ALIVE = 1;
    private static final int REMAINING = 2;

    private final Lessor local;
    private final ReplicatedLog<?> log;

    public ForwardingLeaseTracker(Lessor local, ReplicatedLog<?> log) {
        this.local = local;
        this.log = log;
    }

    @Override
    public @Nullable Long keepAlive(long id) {
        return log.isSingleMember() ? local.keepAlive(id) : forward(KEEP_ALIVE, id);
    }

    @Override
    public @Nullable Long remainingSeconds(long id) {
        return log.isSingleMember() ? local.remainingSeconds(id) : forward(REMAINING, id);
    }

    @Override
    public List<Long> expired() {
        return local.expired();
    }

    @Override
    public int count() {
        return local.count();
    }

    /** Handles a lease request that another member forwarded to this leader. */
    public static byte[] handleRequest(Lessor lessor, byte[] request) {
        var in = new BytesReader(request);
        int kind = in.tag();
        long id = in.number();
        var seconds =
                switch (kind) {
                    case KEEP_ALIVE -> lessor.keepAlive(id);
                    case REMAINING -> lessor.remainingSeconds(id);
                    default -> throw new IllegalArgumentException("unknown lease request type");
                };
        var out = new BytesWriter(16);
        out.flag(seconds != null);
        out.number(seconds == null ? 0 : seconds);
        return out.toByteArray();
    }

    /**
     * Sends a lease request to the leader, or throws {@link ReplicatedLogException} if no leader is
     * known.
     */
    private @Nullable Long forward(int kind, long id) {
        var request = new BytesWriter(16);
        request.tag(kind);
        request.number(id);
        var in = new BytesReader(log.queryLeader(request.toByteArray()));
        return in.flag() ? in.number() : null;
    }
}
