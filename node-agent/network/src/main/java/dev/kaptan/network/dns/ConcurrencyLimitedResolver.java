package dev.kaptan.network.dns;

import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

import java.io.IOException;
import java.net.InetAddress;

/**
 * Keeps one client's questions from taking all the patience that there is for slow servers. What is
 * too much is refused at once, as CoreDNS does with {@code max_concurrent}.
 */
final class ConcurrencyLimitedResolver implements UpstreamResolver {

    /** Who asks; the machine itself where nothing is bound. */
    static final ScopedValue<InetAddress> CLIENT = ScopedValue.newInstance();

    static final int AT_ONCE = 500;
    static final int OF_ONE_CLIENT = 100;

    private final UpstreamResolver others;
    private final ClientConcurrencyLimiter turns = new ClientConcurrencyLimiter(AT_ONCE, OF_ONE_CLIENT);

    ConcurrencyLimitedResolver(UpstreamResolver others) {
        this.others = others;
    }

    @Override
    public Message resolve(Message question, boolean overTcp) throws IOException {
        var client = CLIENT.isBound() ? CLIENT.get() : InetAddress.getLoopbackAddress();
        if (!turns.take(client)) {
            return DnsResponder.reply(question, Rcode.REFUSED);
        }
        try {
            return others.resolve(question, overTcp);
        } finally {
            turns.giveBack(client);
        }
    }
}
