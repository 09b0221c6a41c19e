package dev.kaptan.state.ratis;

import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * A proposed entry on the leader. Records whether Ratis has appended it to the log, and so whether
 * it may still be committed.
 */
final class ProposedEntry implements Message {

    private final ByteString content;
    private volatile boolean appended;

    ProposedEntry(byte[] entry) {
        content = UnsafeByteOperations.unsafeWrap(entry);
    }

    @Override
    public ByteString getContent() {
        return content;
    }

    /** Records that Ratis is about to append the entry, after which it may be committed. */
    void markAppended() {
        appended = true;
    }

    boolean mayBeInTheLog() {
        return appended;
    }
}
