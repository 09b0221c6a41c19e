package dev.kaptan.network.dns;

import org.xbill.DNS.Message;

import java.io.IOException;
import java.net.InetAddress;

/** Reads what clients send, whatever it is, and has it answered. */
final class DnsQueryHandler {

    /** Of a message (RFC 1035 section 4.1.1): without it nobody knows what to answer to. */
    private static final int HEADER_BYTES = 12;

    private static final int FLAGS = 2;
    private static final int IS_ANSWER = 0x80;

    private final DnsResponder answering;

    DnsQueryHandler(DnsResponder answering) {
        this.answering = answering;
    }

    /**
     * Reads a question. One that is broken behind its header has no parts, and is answered as such.
     *
     * @throws IOException for everything that must not be answered, answers among them: two servers
     *     could go on for ever
     */
    static Message read(byte[] bytes) throws IOException {
        if (bytes.length < HEADER_BYTES || (bytes[FLAGS] & IS_ANSWER) != 0) {
            throw new IOException("no question");
        }
        try {
            return new Message(bytes);
        } catch (IOException | RuntimeException e) {
            return new Message(Byte.toUnsignedInt(bytes[0]) << 8 | Byte.toUnsignedInt(bytes[1]));
        }
    }

    Message answer(Message query, InetAddress client, boolean overTcp) {
        return ScopedValue.where(ConcurrencyLimitedResolver.CLIENT, client)
                .call(() -> answering.answer(query, overTcp));
    }
}
