package dev.kaptan.cli.members;

import dev.kaptan.cli.members.StoreMembershipClient.Member;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Takes the member of a machine out of a store. The store is asked again where it refuses: a leader
 * that is to go hands over first, another change may be under way, and an answer may get lost.
 */
public final class MemberRemoval {

    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Supplier<List<Member>> list;
    private final LongConsumer remove;

    public MemberRemoval(StoreMembershipClient store) {
        this(store::list, store::remove);
    }

    MemberRemoval(Supplier<List<Member>> list, LongConsumer remove) {
        this.list = list;
        this.remove = remove;
    }

    /**
     * Returns when the store has no member on a host, or no other member.
     * @param host as in the member's peer URL
     * @param patience after which no further attempt begins
     * @throws MembershipRequestException with the last refusal
     */
    public void from(String host, Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                removeFrom(host);
                return;
            } catch (MembershipRequestException refused) {
                if (System.nanoTime() - end >= 0) {
                    throw refused;
                }
                Thread.sleep(PAUSE);
            }
        }
    }

    private void removeFrom(String host) {
        var members = list.get();
        for (var member : members) {
            if (members.size() > 1 && host.equals(URI.create(member.peerUrl()).getHost())) {
                remove.accept(member.id());
            }
        }
    }
}
