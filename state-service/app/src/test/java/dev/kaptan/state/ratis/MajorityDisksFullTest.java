package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.log.RecordingStateMachine;
import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.log.ReplicatedLogException.Reason;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tests three members with one file system each, where the followers' file systems fill up. */
@Tag("nightly")
@Timeout(180)
class MajorityDisksFullTest {

    private static final String LARGE = "x".repeat(100_000);

    /** Each attempt may take up to the request timeout. */
    private static final int TRIES = 20;

    @TempDir private Path directory;
    private final Map<String, SmallDisk> disks = new HashMap<>();
    private TestRaftGroup<Integer, RecordingStateMachine> group;
    private TestRaftGroup.RunningMember<Integer, RecordingStateMachine> leader;

    @BeforeEach
    void start() throws Exception {
        for (var name : List.of("a", "b", "c")) {
            disks.put(name, SmallDisk.mount(Files.createDirectories(directory.resolve(name))));
        }
        group =
                new TestRaftGroup<>(
                        directory, TestRatisLogs.NO_SNAPSHOTS, RecordingStateMachine::new);
        group.start("a", "b", "c");
        leader = group.leader();
        for (int i = 0; i < 5; i++) {
            assertThat(rejection(leader)).isNull();
        }
    }

    @AfterEach
    void stop() throws Exception {
        if (group != null) {
            group.close();
        }
        for (var disk : disks.values()) {
            disk.close();
        }
    }

    @Test
    void rejectsWritesWithoutSpaceAndAcceptsThemOnceItIsFreed() throws Exception {
        var hogs = fillDisksOfFollowers();
        awaitRejection(leader, Reason.NO_SPACE);
        for (var follower : followers()) {
            assertThat(rejection(follower)).as(follower.name()).isEqualTo(Reason.NO_SPACE);
        }
        Files.delete(hogs.getFirst());
        awaitRejection(leader, null);
        Files.delete(hogs.getLast());
        TestRaftGroup.await("all have the same entries", this::haveTheSameEntries);
    }

    private List<Path> fillDisksOfFollowers() throws Exception {
        var hogs = new ArrayList<Path>();
        for (var follower : followers()) {
            hogs.add(disks.get(follower.name()).fill());
        }
        return hogs;
    }

    private List<TestRaftGroup.RunningMember<Integer, RecordingStateMachine>> followers() {
        return group.members().stream().filter(each -> each != leader).toList();
    }

    /** The first writes may be accepted and then block. */
    private static void awaitRejection(
            TestRaftGroup.RunningMember<?, ?> member, @Nullable Reason desired) {
        var seen = new ArrayList<@Nullable Reason>();
        while (seen.size() < TRIES) {
            var reason = rejection(member);
            seen.add(reason);
            if (reason == desired) {
                return;
            }
            pause();
        }
        assertThat(seen).contains(desired);
    }

    private static @Nullable Reason rejection(TestRaftGroup.RunningMember<?, ?> member) {
        try {
            member.log().append(LARGE.getBytes(StandardCharsets.UTF_8));
            return null;
        } catch (ReplicatedLogException e) {
            return e.reason();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(500);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private boolean haveTheSameEntries() {
        var entries = leader.host().entries();
        return group.members().stream().allMatch(each -> each.host().entries().equals(entries));
    }
}
