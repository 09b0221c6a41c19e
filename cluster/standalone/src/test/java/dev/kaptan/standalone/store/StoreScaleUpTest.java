package dev.kaptan.standalone.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.ReplicatedLogException;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

class StoreScaleUpTest {

    private static final StoreMember SECOND =
            new StoreMember("member-2", "state-2", "127.0.0.1", 2389, 2390);

    private final List<LogStatus.Member> members = new ArrayList<>();
    private int announced;

    /** Tracks only peer URLs, and rejects a duplicate as the store does. */
    private void announce(String peerUrl) {
        announced++;
        if (members.stream().anyMatch(each -> each.peerUrl().equals(peerUrl))) {
            throw new MembershipException(
                    MembershipException.Reason.PEER_URL_EXISTS, "is there already");
        }
        members.add(new LogStatus.Member(members.size() + 1, null, peerUrl, List.of(), false));
    }

    private StoreScaleUp growth(Consumer<String> announce, Duration timeout) {
        announce("https://127.0.0.1:2380");
        announced = 0;
        return new StoreScaleUp(
                () -> new LogStatus(1, members.getFirst(), 1, 1, 1, members), announce, timeout);
    }

    @Test
    void retriesWhileTheStoreHasNoLeader() {
        var growth =
                growth(
                        url -> {
                            if (announced++ < 2) {
                                throw ReplicatedLogException.noLeader(null);
                            }
                            announce(url);
                        },
                        Duration.ofMinutes(1));

        growth.add(SECOND);

        assertThat(members).last().returns(SECOND.peerUrl(), LogStatus.Member::peerUrl);
    }

    @Test
    void doesNotAddAMemberAgainAfterALostResponse() {
        var growth =
                growth(
                        url -> {
                            announce(url);
                            throw ReplicatedLogException.timeout(null);
                        },
                        Duration.ofMinutes(1));

        growth.add(SECOND);

        assertThat(announced).isOne();
        assertThat(members).hasSize(2);
    }

    @Test
    void reportsWhyScalingUpFailed() {
        var growth =
                growth(
                        url -> {
                            throw ReplicatedLogException.noLeader(null);
                        },
                        Duration.ZERO);

        assertThatThrownBy(() -> growth.add(SECOND))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll("until member-2 is added", "no leader is elected")
                .hasCauseInstanceOf(ReplicatedLogException.class);
    }
}
