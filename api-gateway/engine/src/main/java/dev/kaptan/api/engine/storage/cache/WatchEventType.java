package dev.kaptan.api.engine.storage.cache;

/** Types of watch events that carry an object. */
public enum WatchEventType {
    ADDED,
    MODIFIED,
    DELETED
}
