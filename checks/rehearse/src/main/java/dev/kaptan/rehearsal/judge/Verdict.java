package dev.kaptan.rehearsal.judge;

import java.util.Locale;

/** What can go wrong in an upgrade, the most severe first. */
public enum Verdict {
    /** The server or Helm refuses an object. */
    REJECTED,
    /** An object with state is deleted, or a claim is no longer used. */
    DELETED,
    /** A rollout or a hook does not end, or a Pod could not start again. */
    NEVER_READY,
    /** A Service port loses all endpoints for good. */
    NO_ENDPOINTS,
    /** A value of a Secret changes. */
    CHANGED_SECRET,
    /** Pods are replaced although only labels or annotations changed, or replicas fall. */
    RESTARTED,
    /** A Service port loses all endpoints for a while. */
    GAP,
    /** An upgraded object is not what a new install gives. */
    DIFFERS;

    /** Returns the name in reports, such as {@code never-ready}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
