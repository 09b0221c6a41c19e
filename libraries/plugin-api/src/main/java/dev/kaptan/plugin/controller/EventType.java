package dev.kaptan.plugin.controller;

/** The {@code type} of an Event. */
public enum EventType {
    /** An informational Event. */
    NORMAL,
    /** An Event that may need attention. */
    WARNING
}
