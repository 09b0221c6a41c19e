package dev.kaptan.cli.members;

import dev.kaptan.cli.members.StoreMembershipClient.Member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;


import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

@Timeout(60)
class MemberRemovalTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Member STAYS = new Member(1, "a", "https://192.0.2.1:2380", List.of());
    private static final Member GOES = new Member(2, "b", "https://192.0.2.2:2380", List.of());

    private final List<Member> members = new ArrayList<>(List.of(STAYS, GOES));
    private int refusals = 1;

    private List<Member> list() {
        return List.copyOf(members);
    }

    private void remove(long id) {
        if (!members.removeIf(each -> each.id() == id)) {
            throw new MembershipRequestException("member not found");
        }
    }

    private void refuse() {
        if (refusals-- > 0) {
            throw new MembershipRequestException("no leader");
        }
    }

    private List<Member> listAfterAnElection() {
        refuse();
        return list();
    }

    private void removeAfterAHandOver(long id) {
        refuse();
        remove(id);
    }

    private void removeAndLoseTheAnswer(long id) {
        remove(id);
        refuse();
    }

    @Test
    void anElectionIsWaitedFor() throws InterruptedException {
        new MemberRemoval(this::listAfterAnElection, this::remove).from("192.0.2.2", LONG);
        assertThat(members).containsExactly(STAYS);
    }

    @Test
    void aLeaderGoesWhenItHasHandedOver() throws InterruptedException {
        new MemberRemoval(this::list, this::removeAfterAHandOver).from("192.0.2.2", LONG);
        assertThat(members).containsExactly(STAYS);
    }

    @Test
    void aRemovalWhoseAnswerWasLostCounts() throws InterruptedException {
        new MemberRemoval(this::list, this::removeAndLoseTheAnswer).from("192.0.2.2", LONG);
        assertThat(members).containsExactly(STAYS);
    }

    @Test
    void theLastMemberStays() throws InterruptedException {
        members.remove(STAYS);
        new MemberRemoval(this::list, this::remove).from("192.0.2.2", LONG);
        assertThat(members).containsExactly(GOES);
    }

    @Test
    void aRefusalThatLastsIsTold() {
        refusals = Integer.MAX_VALUE;
        var departure = new MemberRemoval(this::list, this::removeAfterAHandOver);
        assertThatThrownBy(() -> departure.from("192.0.2.2", Duration.ofMillis(100)))
                .isInstanceOf(MembershipRequestException.class)
                .hasMessage("no leader");
    }
}
