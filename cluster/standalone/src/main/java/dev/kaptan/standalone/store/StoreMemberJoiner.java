package dev.kaptan.standalone.store;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.CpuQuota;
import dev.kaptan.service.ProgressDeadline;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.store.members.MembershipRequestException;
import dev.kaptan.standalone.store.members.StoreMembershipClient;
import dev.kaptan.standalone.store.members.StoreMembershipClient.Member;
import dev.kaptan.state.log.LogStatus;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Joins this host's member to a store whose other members run on other hosts. */
final class StoreMemberJoiner {

    private static final Duration TIMEOUT = CpuQuota.stretch(Duration.ofMinutes(2));
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final ControlPlaneConfig plane;
    private final StoreMember localMember;

    StoreMemberJoiner(ControlPlaneConfig plane, StoreMember localMember) {
        this.plane = plane;
        this.localMember = localMember;
    }

    /**
     * Adds the member to the store. Rejected requests are retried, because the store may briefly
     * have no leader or have another membership change in progress.
     *
     * @param hasData whether the member has data from an earlier join attempt
     * @return the member list in the form of etcd's {@code --initial-cluster}
     * @throws StartupException on timeout, with the last rejection
     */
    String addMember(StoreMembershipClient store, boolean hasData) {
        var deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                var known = find(store.list());
                if (known != null && known.hasStarted() && !hasData) {
                    // Remove the stale member: it ran on this host before a reset and has lost its
                    // Raft state.
                    store.remove(known.id());
                    known = null;
                }
                if (known == null) {
                    store.add(localMember.peerUrl());
                }
                return initialCluster(store.list());
            } catch (MembershipRequestException rejected) {
                if (hasData) {
                    // Start despite the rejection: the store may need this member for a quorum, and
                    // the member already knows its peers.
                    return initialCluster(List.of());
                }
                if (deadline.isExpired()) {
                    throw new StartupException(
                            "the other members did not add this node to the store: "
                                    + rejected.getMessage(),
                            rejected);
                }
                pause();
            }
        }
    }

    private @Nullable Member find(List<Member> members) {
        return members.stream()
                .filter(each -> each.peerUrl().equals(localMember.peerUrl()))
                .findFirst()
                .orElse(null);
    }

    private String initialCluster(List<Member> members) {
        return members.stream()
                        .filter(each ->
                                each.hasStarted() && !each.peerUrl().equals(localMember.peerUrl()))
                        .map(each -> each.name() + "=" + each.peerUrl() + ",")
                        .collect(Collectors.joining())
                + localMember.name()
                + "="
                + localMember.peerUrl();
    }

    /**
     * Waits until the started member has caught up and is a voter.
     *
     * @param storeBytes the size of the member's files, which grows while it receives a snapshot
     * @throws StartupException if the other members cannot reach it
     */
    void awaitPromotion(Supplier<LogStatus> status, LongSupplier storeBytes) {
        var deadline = new ProgressDeadline(System::nanoTime);
        while (!isVoter(status.get())) {
            if (deadline.isExceeded(
                    List.of(status.get().appliedIndex(), storeBytes.getAsLong()), TIMEOUT)) {
                throw new StartupException(
                        "the other nodes cannot reach this node at %s: open ports %d, %d and %d to them, then run kaptan up"
                                .formatted(
                                        plane.address(),
                                        plane.port(),
                                        localMember.port(),
                                        localMember.peerPort()),
                        null);
            }
            pause();
        }
    }

    private static boolean isVoter(LogStatus status) {
        return status.leader() != 0
                && status.members().stream()
                        .anyMatch(each ->
                                each.id() == status.self().id()
                                        && each.name() != null
                                        && !each.learner());
    }

    private static void pause() {
        try {
            Thread.sleep(RETRY_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while joining the store", e);
        }
    }
}
