package dev.kaptan.gateway.audit;

/** The moments of a request at which an event is written. */
enum AuditStage {
    REQUEST_RECEIVED("RequestReceived"),

    /** Of watches and streams alone: the answer has begun. */
    RESPONSE_STARTED("ResponseStarted"),
    RESPONSE_COMPLETE("ResponseComplete"),

    /** The server failed by a defect. */
    PANIC("Panic");

    private final String wireName;

    AuditStage(String wireName) {
        this.wireName = wireName;
    }

    String wireName() {
        return wireName;
    }
}
