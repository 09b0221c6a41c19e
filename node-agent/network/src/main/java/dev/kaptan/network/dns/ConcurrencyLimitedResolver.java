package dev.kaptan.network.dns;

import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

import java.io.IOException;
import java.net.InetAddress;

/**
 * Limits concurrent upstream queries, so that one client cannot use all capacity while servers are
 * slow. Excess queries get REFUSED immediately, as with CoreDNS' {@code max_concurrent}.
 */
final class ConcurrencyLimitedResolver implements UpstreamResolver {

    /** The address of the client that sent the current query. Defaults to loopback if unbound. */
    static final ScopedValue<InetAddress> CLIENT = ScopedValue.newInstance();

    static final int MAX_CONCURRENT = 500;
    static final int MAX_PER_CLIENT = 100;

    private final UpstreamResolver upstream;
    private final ClientConcurrencyLimiter limiter =
            new ClientConcurrencyLimiter(MAX_CONCURRENT, MAX_PER_CLIENT);

    ConcurrencyLimitedResolver(UpstreamResolver upstream) {
        this.upstream = upstream;
    }

    @Override
    public Message resolve(Message question, boolean overTcp) throws IOException {
        var client = CLIENT.isBound() ? CLIENT.get() : InetAddress.getLoopbackAddress();
        if (!limiter.tryAcquire(client)) {
            return DnsResponder.reply(question, Rcode.REFUSED);
        }
        try {
            return upstream.resolve(question, overTcp);
        } finally {
            limiter.release(client);
        }
    }
}
