package dev.kaptan.state.store;

import dev.kaptan.state.mvcc.CommandResult;
import dev.kaptan.state.mvcc.RequestRejectedException;

/** What became of a command that the log delivered. */
public sealed interface CommandOutcome {

    /** {@code revision} is the store's, right after the command. */
    record Succeeded(long revision, CommandResult result) implements CommandOutcome {}

    record Failed(RequestRejectedException cause) implements CommandOutcome {}
}
