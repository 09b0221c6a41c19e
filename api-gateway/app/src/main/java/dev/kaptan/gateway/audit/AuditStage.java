package dev.kaptan.gateway.audit;

/** The stages of a request at which an audit event is emitted. */
enum AuditStage {
    REQUEST_RECEIVED("RequestReceived"),

    /** The response has started. Only for watches and streams. */
    RESPONSE_STARTED("ResponseStarted"),
    RESPONSE_COMPLETE("ResponseComplete"),

    /** The server failed because of a bug. */
    PANIC("Panic");

    private final String wireName;

    AuditStage(String wireName) {
        this.wireName = wireName;
    }

    String wireName() {
        return wireName;
    }
}
