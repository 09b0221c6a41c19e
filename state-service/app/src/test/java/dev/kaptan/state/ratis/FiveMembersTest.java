package dev.kaptan.state.ratis;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.log.RecordingStateMachine;
import dev.kaptan.state.log.ReplicatedLogException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

@Tag("nightly")
class FiveMembersTest {

    @TempDir private Path directory;

    @Test
    void toleratesTwoFailuresIncludingTheLeaderButNotThree() throws IOException {
        try (var group = new TestRaftGroup<>(directory, 4 << 20, RecordingStateMachine::new)) {
            group.start("a", "b", "c", "d", "e");
            group.leader().log().append(bytes("by five"));
            group.stop(group.leader().name());
            group.stop(group.leader().name());
            group.follower().log().append(bytes("by three"));
            for (var member : group.members()) {
                member.log().barrier();
                assertThat(member.host().entries()).containsExactly("by five", "by three");
            }
            group.stop(group.follower().name());
            var left = group.members().getFirst();
            assertThatExceptionOfType(ReplicatedLogException.class)
                    .isThrownBy(() -> left.log().append(bytes("by two")));
            assertThatExceptionOfType(ReplicatedLogException.class)
                    .isThrownBy(() -> left.log().barrier());
        }
    }
}
