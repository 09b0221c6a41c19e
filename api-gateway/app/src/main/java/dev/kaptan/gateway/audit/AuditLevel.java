package dev.kaptan.gateway.audit;

/** How much of a request is written down; each level includes those before it. */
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
