package dev.kaptan.network.dns;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Message;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;

/** Parses untrusted DNS messages and passes them to the responder. */
final class DnsQueryHandler {

    private static final Logger LOG = LoggerFactory.getLogger(DnsQueryHandler.class);

    /**
     * The size of the message header (RFC 1035 section 4.1.1). A shorter message cannot be
     * answered.
     */
    private static final int HEADER_BYTES = 12;

    private static final int FLAGS = 2;
    private static final int QR_FLAG = 0x80;

    /** The size limit of a UDP message, unless the client uses EDNS (RFC 1035, RFC 6891). */
    private static final int MIN_UDP_PAYLOAD = 512;

    /** The largest size that clients commonly offer. */
    static final int MAX_UDP_PAYLOAD = 4096;

    private final DnsResponder dnsResponder;
    private final ClusterResponseCache responses;

    DnsQueryHandler(DnsResponder dnsResponder, ClusterResponseCache responses) {
        this.dnsResponder = dnsResponder;
        this.responses = responses;
    }

    /** Replaces a datagram with its response and returns true, if that takes no lookup. */
    boolean respondFromCache(ByteBuffer datagram) {
        return responses.respond(datagram);
    }

    /** Returns the response to a datagram. May wait for upstream servers. */
    byte[] respondToDatagram(byte[] datagram, InetAddress client) throws IOException {
        var query = read(datagram);
        var generation = responses.generation();
        var response = respond(query, client, false);
        var options = query.getOPT();
        int size =
                options == null
                        ? MIN_UDP_PAYLOAD
                        : Math.clamp(options.getPayloadSize(), MIN_UDP_PAYLOAD, MAX_UDP_PAYLOAD);
        var wire = DnsMessageWriter.truncateToFit(response, size);
        if (dnsResponder.dependsOnlyOnCluster(response)) {
            generation.put(datagram, response, wire);
        }
        return wire;
    }

    /**
     * Parses a query. If only its header is valid, returns a message without a question, which is
     * answered with an error.
     *
     * @throws IOException if the bytes are too short or are a response; answering a response could
     *     cause a loop between two servers
     */
    static Message read(byte[] bytes) throws IOException {
        if (bytes.length < HEADER_BYTES || (bytes[FLAGS] & QR_FLAG) != 0) {
            throw new IOException("not a DNS query");
        }
        try {
            return new Message(bytes);
        } catch (IOException | RuntimeException e) {
            LOG.debug("malformed DNS query", e);
            return new Message(Byte.toUnsignedInt(bytes[0]) << 8 | Byte.toUnsignedInt(bytes[1]));
        }
    }

    Message respond(Message query, InetAddress client, boolean overTcp) {
        return ScopedValue.where(ConcurrencyLimitedResolver.CLIENT, client)
                .call(() -> dnsResponder.respond(query, overTcp));
    }
}
