package dev.kaptan.standalone.store;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.ReplicatedLogException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Adds members to a running store and waits until it lists them. Rejected requests are retried,
 * because the store may briefly have no leader or have another membership change in progress.
 */
final class StoreScaleUp {

    private final Supplier<LogStatus> status;
    private final Consumer<String> addMember;
    private final Duration timeout;

    /**
     * Creates a scale-up for a running store.
     *
     * @param addMember sends a new member's peer URL to the store
     * @param timeout the timeout of each step
     */
    StoreScaleUp(Supplier<LogStatus> status, Consumer<String> addMember, Duration timeout) {
        this.status = status;
        this.addMember = addMember;
        this.timeout = timeout;
    }

    /**
     * Waits until the store knows the member's address.
     *
     * @throws StartupException on timeout, with the last rejection if there was one
     */
    void awaitKnown(StoreMember member) {
        await(member.name() + " publishes its address", () -> isKnown(member));
    }

    /** Adds a member unless the store already knows it. Fails like {@link #awaitKnown}. */
    void add(StoreMember member) {
        await(
                member.name() + " is added",
                () -> {
                    // Check first, because an earlier attempt may have succeeded without a
                    // response.
                    if (!isKnown(member)) {
                        addMember.accept(member.peerUrl());
                    }
                    return true;
                });
    }

    /** Waits until the given number of members have caught up and become voters. */
    void awaitVoters(int voters) {
        await(voters + " members have caught up", () -> voters() == voters);
    }

    private boolean isKnown(StoreMember member) {
        return status.get().members().stream()
                .anyMatch(each -> each.peerUrl().equals(member.peerUrl()));
    }

    private long voters() {
        return status.get().members().stream()
                .filter(each -> each.name() != null && !each.learner())
                .count();
    }

    private void await(String what, BooleanSupplier attempt) {
        var deadline = Deadline.in(timeout);
        RuntimeException rejection = null;
        while (true) {
            try {
                if (attempt.getAsBoolean()) {
                    return;
                }
                rejection = null;
            } catch (MembershipException | ReplicatedLogException e) {
                rejection = e;
            }
            if (deadline.isExpired()) {
                throw failure(what, rejection);
            }
            pause();
        }
    }

    private static StartupException failure(String what, @Nullable RuntimeException rejection) {
        return new StartupException(
                "failed to scale up the store: timed out waiting until "
                        + what
                        + (rejection == null ? "" : ": " + rejection.getMessage()),
                rejection);
    }

    private static void pause() {
        try {
            Thread.sleep(50);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while starting", e);
        }
    }
}
