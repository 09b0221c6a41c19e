package dev.kaptan.standalone.store.members;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.standalone.store.members.StoreMembershipClient.Member;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Removes a host's member from a store. Failed requests are retried, because a leadership transfer
 * or another membership change may be in progress, or a response may be lost.
 */
public final class StoreMemberRemover {

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final Supplier<List<Member>> list;
    private final LongConsumer removeMember;

    public StoreMemberRemover(StoreMembershipClient store) {
        this(store::list, store::remove);
    }

    StoreMemberRemover(Supplier<List<Member>> list, LongConsumer removeMember) {
        this.list = list;
        this.removeMember = removeMember;
    }

    /**
     * Removes the member on a host, unless it is the store's only member. Blocks until done.
     *
     * @param host the host in the member's peer URL
     * @param timeout how long to keep retrying
     * @throws MembershipRequestException with the last rejection
     */
    public void remove(String host, Duration timeout) throws InterruptedException {
        var deadline = Deadline.in(timeout);
        while (true) {
            try {
                removeFrom(host);
                return;
            } catch (MembershipRequestException rejected) {
                if (!deadline.pause(RETRY_INTERVAL)) {
                    throw rejected;
                }
            }
        }
    }

    private void removeFrom(String host) {
        var members = list.get();
        for (var member : members) {
            if (members.size() > 1 && host.equals(URI.create(member.peerUrl()).getHost())) {
                removeMember.accept(member.id());
            }
        }
    }
}
