package dev.kaptan.network.dns;

import org.xbill.DNS.Message;

import java.io.IOException;
import java.net.InetAddress;

/** Parses untrusted DNS messages and passes them to the responder. */
final class DnsQueryHandler {

    /**
     * The size of the message header (RFC 1035 section 4.1.1). A shorter message cannot be
     * answered.
     */
    private static final int HEADER_BYTES = 12;

    private static final int FLAGS = 2;
    private static final int QR_FLAG = 0x80;

    private final DnsResponder dnsResponder;

    DnsQueryHandler(DnsResponder dnsResponder) {
        this.dnsResponder = dnsResponder;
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
            return new Message(Byte.toUnsignedInt(bytes[0]) << 8 | Byte.toUnsignedInt(bytes[1]));
        }
    }

    Message answer(Message query, InetAddress client, boolean overTcp) {
        return ScopedValue.where(ConcurrencyLimitedResolver.CLIENT, client)
                .call(() -> dnsResponder.answer(query, overTcp));
    }
}
