package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.log.RecordingStateMachine;
import dev.kaptan.state.log.ReplicatedLogException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Tests three members, of which c has its own file system that the test fills up. */
@Tag("nightly")
@Timeout(180)
class OneMemberDiskFullTest {

    private static final String LARGE = "x".repeat(100_000);

    @TempDir private Path directory;
    private SmallDisk disk;
    private TestRaftGroup<Integer, RecordingStateMachine> group;

    @BeforeEach
    void start() throws Exception {
        disk = SmallDisk.mount(Files.createDirectories(directory.resolve("c")));
        group =
                new TestRaftGroup<>(
                        directory, TestRatisLogs.NO_SNAPSHOTS, RecordingStateMachine::new);
        group.start("a", "b", "c");
    }

    @AfterEach
    void stop() throws Exception {
        if (group != null) {
            group.close();
        }
        if (disk != null) {
            disk.close();
        }
    }

    @Test
    void aFollowerAcceptsNothingOnAFullDiskAndCatchesUpAfterwards() throws Exception {
        group.makeLeader("a");
        append("a", "before", 5);
        awaitEntriesOfC(5);
        long term = group.leader().log().term();
        var hog = disk.fill();
        append("a", "full", 40);
        assertThat(group.member("c").host().entries()).hasSizeLessThan(45);
        Files.delete(hog);
        awaitEntriesOfC(45);
        append("c", "after", 1);
        group.member("a").log().barrier();
        assertThat(group.member("c").host().entries())
                .isEqualTo(group.member("a").host().entries());
        assertThat(group.leader().log().term()).as("nobody called an election").isEqualTo(term);
        restartC(46);
    }

    @Test
    void aFollowerInstallsASnapshotOnceItHasSpace() throws Exception {
        group.makeLeader("a");
        append("a", "before", 5);
        awaitEntriesOfC(5);
        var hog = disk.fill();
        append("a", "full", 40);
        group.member("a").log().snapshot();
        append("a", "purged", 10);
        Files.delete(hog);
        awaitEntriesOfC(55);
        assertThat(group.member("c").host().applied()).as("one by one").isLessThan(45);
        restartC(55);
    }

    /** The space released from the reserve is filled too, and the leader is lost meanwhile. */
    @Test
    void aFollowerVotesAgainOnceItHasSpace() throws Exception {
        group.makeLeader("a");
        append("a", "before", 5);
        awaitEntriesOfC(5);
        var hog = disk.fill();
        append("a", "full", 15);
        TestRaftGroup.await("the reserve is given up", () -> !Files.exists(reserve()));
        var other = disk.fill("other");
        group.stop("a");
        Thread.sleep(5_000);
        Files.delete(hog);
        Files.delete(other);
        append("b", "after", 1);
        awaitEntriesOfC(21);
        restartC(21);
    }

    @Test
    void aLeaderReportsItsFullDiskToForwardingMembers() throws Exception {
        group.makeLeader("c");
        append("a", "before", 5);
        var hog = disk.fill();
        for (var name : new String[] {"a", "b", "c"}) {
            assertThatExceptionOfType(ReplicatedLogException.class)
                    .as(name)
                    .isThrownBy(() -> append(name, "full", 1))
                    .returns(
                            ReplicatedLogException.Reason.NO_SPACE, ReplicatedLogException::reason);
        }
        Files.delete(hog);
        append("a", "after", 1);
        awaitEntriesOfC(6);
    }

    /** A new leader starts its term with an entry in a new log file. */
    @Test
    void aMemberElectedOnAFullDiskUsesItsReserve() throws Exception {
        leaveCAloneWithTheNewestLog();
        var hog = disk.fillAlmost();
        group.restart("b");
        TestRaftGroup.await("c leads", () -> group.member("c").log().status().isLeader());
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(() -> append("b", "full", 1))
                .returns(ReplicatedLogException.Reason.NO_SPACE, ReplicatedLogException::reason);
        assertThat(group.member("c").log().isOperational()).isTrue();
        Files.delete(hog);
        append("b", "after", 1);
        awaitEntriesOfC(8);
    }

    /**
     * The reserve is used up as well. The member would otherwise stay leader indefinitely without
     * writing.
     */
    @Test
    void aMemberWithAFailedLogGivesUpLeadership() throws Exception {
        leaveCAloneWithTheNewestLog();
        Files.delete(reserve());
        var hog = disk.fillAlmost();
        group.restart("b");
        TestRaftGroup.await("its log has failed", () -> !group.member("c").log().isOperational());
        // b has not noticed yet, and its client must not get a no-space error. Avoid the common
        // pool, which Ratis uses to dispatch follower entries.
        var after =
                CompletableFuture.runAsync(
                        () -> append("b", "after", 1), Thread::startVirtualThread);
        group.restart("a");
        after.join();
        Files.delete(hog);
        restartC(8);
    }

    /**
     * Only c can be elected, with b's vote. Its open log file is so full that closing it frees no
     * space for the next.
     */
    private void leaveCAloneWithTheNewestLog() throws InterruptedException {
        group.makeLeader("c");
        append("c", "before", 5);
        group.stop("b");
        append("c", "without b", 2);
        group.stop("a");
        awaitEntriesOfC(7);
        // Wait until c notices that no member responds and steps down.
        Thread.sleep(5_000);
    }

    private void append(String member, String name, int count) {
        for (int i = 0; i < count; i++) {
            group.member(member).log().append((name + i + LARGE).getBytes(StandardCharsets.UTF_8));
        }
    }

    private Path reserve() {
        return directory.resolve("c").resolve("reserve");
    }

    private void awaitEntriesOfC(int count) {
        TestRaftGroup.await(
                "c has " + count + " entries",
                () -> group.member("c").host().entries().size() == count);
    }

    private void restartC(int entries) throws Exception {
        group.stop("c");
        group.restart("c");
        awaitEntriesOfC(entries);
    }
}
