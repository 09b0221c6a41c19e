package dev.kaptan.state.store;

import dev.kaptan.state.mvcc.CommandResult;
import dev.kaptan.state.mvcc.RequestRejectedException;

/** The outcome of applying a committed command. */
public sealed interface CommandOutcome {

    /** A successful command. {@code revision} is the store's revision right after it. */
    record Succeeded(long revision, CommandResult result) implements CommandOutcome {}

    record Failed(RequestRejectedException cause) implements CommandOutcome {}
}
