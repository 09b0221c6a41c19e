package dev.kaptan.state.client;

import dev.kaptan.etcd.api.LeaseGrantRequest;
import dev.kaptan.etcd.api.LeaseTimeToLiveRequest;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Copies the leases of migrated keys to the target store. Each keeps its ID and restarts with its
 * full TTL, so it may expire later than in the source, but never earlier.
 */
final class LeaseMigrator {

    /** The TTL to grant in the target store if the lease has already expired in the source. */
    private static final long MIN_TTL_SECONDS = 1;

    private final MigrationStoreClient source;
    private final MigrationStoreClient target;
    private final Set<Long> ids = new LinkedHashSet<>();

    LeaseMigrator(MigrationStoreClient source, MigrationStoreClient target) {
        this.source = source;
        this.target = target;
    }

    void add(long id) {
        if (id != 0) {
            ids.add(id);
        }
    }

    int count() {
        return ids.size();
    }

    void grant() {
        ids.forEach(this::grant);
    }

    private void grant(long id) {
        var requested = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        long seconds = source.leases().leaseTimeToLive(requested).getGrantedTTL();
        var desired =
                LeaseGrantRequest.newBuilder()
                        .setID(id)
                        .setTTL(Math.max(MIN_TTL_SECONDS, seconds))
                        .build();
        try {
            target.leases().leaseGrant(desired);
        } catch (StatusRuntimeException e) {
            // Ignore FAILED_PRECONDITION: an earlier migration attempt already granted the lease.
            if (e.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                throw e;
            }
        }
    }
}
