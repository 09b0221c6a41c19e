package dev.kaptan.standalone.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.client.StoreStatusReport.MemberReport;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

class RestartPermitTest {

    private static MemberReport member(String role) {
        var problem = role.equals("unreachable") ? "connection refused" : "";
        return new MemberReport("1", role, "", "", role, 0, 0, 0, 0, 0, List.of(), problem);
    }

    @ParameterizedTest
    @CsvSource({
        "leader, true",
        "leader follower, true",
        "leader follower follower, true",
        "leader follower unreachable, false",
        "leader follower unreachable learner learner, false",
        "leader follower follower unreachable, false",
        "leader follower follower follower unreachable, true",
        "leader follower follower unreachable unreachable, false"
    })
    void aMemberMayRestartUnlessAFailedOneLeavesNoQuorum(String roles, boolean permitted) {
        var members = Stream.of(roles.split(" ")).map(RestartPermitTest::member).toList();
        assertThat(RestartPermit.quorumProblem(members) == null).isEqualTo(permitted);
    }
}
