package dev.kaptan.client.event;

/** The type of an Event: Normal, or Warning if it needs attention. */
public enum EventType {
    /** An informational event. */
    NORMAL("Normal"),
    /** An event that may need attention. */
    WARNING("Warning");

    private final String wire;

    EventType(String wire) {
        this.wire = wire;
    }

    String wire() {
        return wire;
    }
}
