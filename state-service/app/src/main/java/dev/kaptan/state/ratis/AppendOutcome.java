package dev.kaptan.state.ratis;

/** The known outcome of an entry that was sent to a leader. */
enum AppendOutcome {
    COMMITTED,
    /** The entry will never be applied. It may be sent again. */
    NOT_APPENDED,
    /** The outcome is unknown: the entry may be in the log, and the next leader may commit it. */
    OPEN,
    /** The member that received the entry is shutting down. */
    STOPPED
}
