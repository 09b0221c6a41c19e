package dev.kaptan.gateway.audit;

/** The level of detail at which a request is audited. Each level includes the previous ones. */
enum AuditLevel {
    NONE("None"),
    METADATA("Metadata"),
    REQUEST("Request"),
    REQUEST_RESPONSE("RequestResponse");

    private final String wireName;

    AuditLevel(String wireName) {
        this.wireName = wireName;
    }

    String wireName() {
        return wireName;
    }

    boolean includes(AuditLevel other) {
        return compareTo(other) >= 0;
    }
}
