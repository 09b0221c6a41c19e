package dev.kaptan.cli.store;

import dev.kaptan.cli.config.StoreMember;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.members.MembershipRequestException;
import dev.kaptan.cli.members.StoreMembershipClient;
import dev.kaptan.cli.members.StoreMembershipClient.Member;
import dev.kaptan.cli.startup.StartupException;
import dev.kaptan.service.ProgressDeadline;
import dev.kaptan.state.log.LogStatus;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Brings this machine's member into a store whose other members are on other machines. */
final class StoreMemberJoin {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final ControlPlaneConfig plane;
    private final StoreMember own;

    StoreMemberJoin(ControlPlaneConfig plane, StoreMember own) {
        this.plane = plane;
        this.own = own;
    }

    /**
     * Announces the member to the others. The store is asked again where it refuses: it may have no leader for a moment, or another change of members under way.
     * @param hasData whether the member has begun to join before
     * @return the members as a starting one is told of them
     * @throws StartupException with the last refusal
     */
    String announce(StoreMembershipClient store, boolean hasData) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                var known = find(store.list());
                if (known != null && known.hasStarted() && !hasData) {
                    // It was on this machine before a reset, and has forgotten its votes.
                    store.remove(known.id());
                    known = null;
                }
                if (known == null) {
                    store.add(own.peerUrl());
                }
                return initialCluster(store.list());
            } catch (MembershipRequestException refused) {
                if (hasData) {
                    // It may vote already, so that the others need it to answer. Its data says who
                    // they are.
                    return initialCluster(List.of());
                }
                if (System.nanoTime() > end) {
                    throw new StartupException(
                            "the other machines do not take this one into the store: "
                                    + refused.getMessage(),
                            refused);
                }
                pause();
            }
        }
    }

    private @Nullable Member find(List<Member> members) {
        return members.stream()
                .filter(each -> each.peerUrl().equals(own.peerUrl()))
                .findFirst()
                .orElse(null);
    }

    private String initialCluster(List<Member> members) {
        return members.stream()
                        .filter(each -> each.hasStarted() && !each.peerUrl().equals(own.peerUrl()))
                        .map(each -> each.name() + "=" + each.peerUrl() + ",")
                        .collect(Collectors.joining())
                + own.name()
                + "="
                + own.peerUrl();
    }

    /**
     * Returns when the started member has caught up and votes.
     * @param storeBytes size of the member's files, which grows while it receives a snapshot
     * @throws StartupException if the others do not reach it
     */
    void awaitVote(Supplier<LogStatus> status, LongSupplier storeBytes) {
        var deadline = new ProgressDeadline(System::nanoTime);
        while (!votes(status.get())) {
            if (deadline.isExceeded(
                    List.of(status.get().appliedIndex(), storeBytes.getAsLong()), PATIENCE)) {
                throw new StartupException(
                        "the other machines do not reach this one at %s: open its ports %d, %d and %d for them, then ./kaptan up"
                                .formatted(
                                        plane.address(), plane.port(), own.port(), own.peerPort()),
                        null);
            }
            pause();
        }
    }

    private static boolean votes(LogStatus status) {
        return status.leader() != 0
                && status.members().stream()
                        .anyMatch(each ->
                                each.id() == status.self().id()
                                        && each.name() != null
                                        && !each.learner());
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while joining the store", e);
        }
    }
}
