package dev.kaptan.rehearsal.judge;

import java.util.Locale;

/** What can go wrong in an upgrade, the most severe first. */
public enum Verdict {
    /** The server or Helm refuses an object. */
    REJECTED(
            "Follow the upgrade notes, and adapt your values. For an immutable field, delete the"
                    + " object first; --cascade=orphan keeps its Pods."),
    /** An object with state is deleted, or a claim is no longer used. */
    DELETED(
            "Back it up first. Look for a value that keeps the old name, or that names an existing"
                    + " claim or Secret."),
    /** A new major version of an image gets the data of the old one. */
    MAJOR_VERSION("Pin the image's tag in your values until you have migrated the data."),
    /** A rollout or a hook does not end, or a Pod could not start again. */
    NEVER_READY(
            "Create what is missing before the upgrade, or override the setting in your values."),
    /** The new chart does not read a value that the user sets. */
    IGNORED("Find the value's new name in the chart's values.yaml, and move your setting there."),
    /** More clients can reach the application. */
    EXPOSED("Set the Service's type and source ranges in your values."),
    /** An API serves less than before. */
    NARROWED("Move your manifests and clients to what the new CRD serves before you upgrade."),
    /** A ServiceAccount loses permissions. */
    FORBIDDEN("Grant the permissions with a binding of your own until the chart is fixed."),
    /** A Service port or a route loses all endpoints for good. */
    NO_ENDPOINTS("Compare the names and ports in your values with those of the new chart."),
    /** A NetworkPolicy blocks connections that it allowed. */
    BLOCKED("Allow the connections with a NetworkPolicy of your own before you upgrade."),
    /** Any other reference no longer finds its object. */
    UNRESOLVED("Compare the names in your values with those of the new chart."),
    /** A value of a Secret changes. */
    CHANGED_SECRET("Put the current value into your values, or name a Secret of your own."),
    /** Pods are replaced although only labels or annotations changed, or replicas fall. */
    RESTARTED(
            "Set the replicas in your values, and upgrade at a time when a restart does no harm."),
    /** A Service port loses all endpoints for a while. */
    GAP(
            "Raise the replicas in your values, or upgrade at a time when a short outage does no"
                    + " harm."),
    /** An upgraded object is not what a new install gives. */
    DIFFERS("Apply or replace the object yourself once, as the new chart renders it.");

    private final String userAdvice;

    Verdict(String userAdvice) {
        this.userAdvice = userAdvice;
    }

    /** Returns the name in reports, such as {@code never-ready}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns what somebody can do who only uses the chart. */
    public String userAdvice() {
        return userAdvice;
    }
}
