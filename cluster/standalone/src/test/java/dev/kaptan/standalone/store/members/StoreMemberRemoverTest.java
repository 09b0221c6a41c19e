package dev.kaptan.standalone.store.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.standalone.store.members.StoreMembershipClient.Member;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

@Timeout(60)
class StoreMemberRemoverTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Member REMAINING = new Member(1, "a", "https://192.0.2.1:2380", List.of());
    private static final Member EGRESS = new Member(2, "b", "https://192.0.2.2:2380", List.of());

    private final List<Member> members = new ArrayList<>(List.of(REMAINING, EGRESS));
    private int rejections = 1;

    private List<Member> list() {
        return List.copyOf(members);
    }

    private void remove(long id) {
        if (!members.removeIf(each -> each.id() == id)) {
            throw new MembershipRequestException("member not found");
        }
    }

    private void maybeReject() {
        if (rejections-- > 0) {
            throw new MembershipRequestException("no leader");
        }
    }

    private List<Member> listAfterAnElection() {
        maybeReject();
        return list();
    }

    private void removeAfterLeadershipTransfer(long id) {
        maybeReject();
        remove(id);
    }

    private void removeAndLoseTheResponse(long id) {
        remove(id);
        maybeReject();
    }

    @Test
    void waitsForAnElection() throws InterruptedException {
        new StoreMemberRemover(this::listAfterAnElection, this::remove).remove("192.0.2.2", LONG);
        assertThat(members).containsExactly(REMAINING);
    }

    @Test
    void removesALeaderAfterLeadershipTransfer() throws InterruptedException {
        new StoreMemberRemover(this::list, this::removeAfterLeadershipTransfer)
                .remove("192.0.2.2", LONG);
        assertThat(members).containsExactly(REMAINING);
    }

    @Test
    void succeedsWhenTheRemovalResponseIsLost() throws InterruptedException {
        new StoreMemberRemover(this::list, this::removeAndLoseTheResponse)
                .remove("192.0.2.2", LONG);
        assertThat(members).containsExactly(REMAINING);
    }

    @Test
    void keepsTheLastMember() throws InterruptedException {
        members.remove(REMAINING);
        new StoreMemberRemover(this::list, this::remove).remove("192.0.2.2", LONG);
        assertThat(members).containsExactly(EGRESS);
    }

    @Test
    void reportsAPersistentRejection() {
        rejections = Integer.MAX_VALUE;
        var memberRemoval = new StoreMemberRemover(this::list, this::removeAfterLeadershipTransfer);
        assertThatThrownBy(() -> memberRemoval.remove("192.0.2.2", Duration.ofMillis(100)))
                .isInstanceOf(MembershipRequestException.class)
                .hasMessage("no leader");
    }
}
