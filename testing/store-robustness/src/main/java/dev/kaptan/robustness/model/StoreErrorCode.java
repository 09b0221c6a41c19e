package dev.kaptan.robustness.model;

/** The reason for rejecting a well-formed request. A rejected request changes nothing. */
public enum StoreErrorCode {
    COMPACTED,
    FUTURE_REVISION,
    LEASE_NOT_FOUND,
    LEASE_EXISTS,
    DUPLICATE_KEY,
    /** The quota is exceeded. */
    NO_SPACE
}
