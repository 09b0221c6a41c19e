package dev.kaptan.state.ratis;

import java.io.IOException;

/** Indicates that this member was removed from the cluster. */
public final class MemberRemovedException extends IOException {

    private static final long serialVersionUID = 1L;

    MemberRemovedException() {
        super("the member has been permanently removed from the cluster");
    }
}
