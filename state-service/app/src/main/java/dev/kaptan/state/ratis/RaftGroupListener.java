package dev.kaptan.state.ratis;

/** Receives the events of a member's Raft group. Only {@link #onElected} may block. */
interface RaftGroupListener {

    /** Called when this member is elected, before it appends the first entry of its term. */
    void onElected();

    /**
     * Called when this member is the leader and has applied all entries that earlier leaders
     * committed.
     */
    void onLeaderReady();

    /** Called when the membership has changed, or a pending change may have been rolled back. */
    void onConfigurationChanged();

    /** Called once when the log can no longer be written. */
    void onLogFailed();
}
