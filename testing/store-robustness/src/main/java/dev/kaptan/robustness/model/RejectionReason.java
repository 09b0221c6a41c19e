package dev.kaptan.robustness.model;

/** The reason for refusing a valid request. A refused request changes nothing. */
public enum RejectionReason {
    COMPACTED,
    FUTURE_REVISION,
    LEASE_NOT_FOUND,
    LEASE_EXISTS,
    DUPLICATE_KEY,
    /** The quota is used up. */
    NO_SPACE
}
