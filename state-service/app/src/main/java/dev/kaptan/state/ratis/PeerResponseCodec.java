package dev.kaptan.state.ratis;

import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.ReplicatedLogException;

/** Encodes and decodes the response to a peer call: either a payload or an error. */
final class PeerResponseCodec {

    private static final int OK = 0;
    private static final int NOT_LEADING = 1;
    private static final int NOT_CHANGED = 2;
    private static final int FAILED = 3;
    private static final int NO_SPACE = 4;

    private PeerResponseCodec() {}

    static byte[] encodeSuccess(byte[] content) {
        var out = new BytesWriter(content.length + 1);
        out.tag(OK);
        out.raw(content);
        return out.toByteArray();
    }

    static byte[] encodeFailure(Throwable cause) {
        var out = new BytesWriter(64);
        switch (cause) {
            case ReplicatedLogException log
                    when log.reason() == ReplicatedLogException.Reason.NO_LEADER ->
                    out.tag(NOT_LEADING);
            case ReplicatedLogException log
                    when log.reason() == ReplicatedLogException.Reason.NO_SPACE ->
                    out.tag(NO_SPACE);
            case MembershipException membership -> {
                out.tag(NOT_CHANGED);
                out.tag(membership.reason().ordinal());
                out.text(String.valueOf(membership.getMessage()));
            }
            default -> {
                out.tag(FAILED);
                out.text(String.valueOf(cause.getMessage()));
            }
        }
        return out.toByteArray();
    }

    /**
     * Returns a reader positioned at the payload, or throws the exception that the peer reported.
     */
    static BytesReader read(byte[] response) {
        var in = new BytesReader(response);
        switch (in.tag()) {
            case OK -> {
                return in;
            }
            case NOT_LEADING -> throw ReplicatedLogException.noLeader(null);
            case NO_SPACE -> throw ReplicatedLogException.noSpace();
            case NOT_CHANGED ->
                    throw new MembershipException(
                            MembershipException.Reason.values()[in.tag()], in.text());
            default -> throw ReplicatedLogException.timeout(new IllegalStateException(in.text()));
        }
    }
}
