package dev.kaptan.client.event;

/** The type of an Event: Normal, or Warning if it needs attention. */
public enum EventType {
    /** Information. */
    NORMAL("Normal"),
    /** Something may be wrong. */
    WARNING("Warning");

    private final String wire;

    EventType(String wire) {
        this.wire = wire;
    }

    String wire() {
        return wire;
    }
}
