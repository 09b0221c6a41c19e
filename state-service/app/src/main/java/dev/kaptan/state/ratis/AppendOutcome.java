package dev.kaptan.state.ratis;

/** The known outcome of an entry that was sent to a leader. */
enum AppendOutcome {
    COMMITTED,
    /** The entry will never be applied. It may be sent again. */
    NOT_APPENDED,
    /** The entry may be in the log and may be committed by the next leader. */
    OPEN,
    /** The member that received the entry is shutting down. */
    STOPPED
}
