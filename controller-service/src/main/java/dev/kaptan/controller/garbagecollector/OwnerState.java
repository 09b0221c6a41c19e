package dev.kaptan.controller.garbagecollector;

/** The state of an owner that an object references. */
enum OwnerState {
    /** The owner exists. */
    SOLID,
    /** The owner is being deleted in the foreground and is waiting for its dependents. */
    WAITING,
    /** The owner does not exist, or was recreated with another UID. */
    ABSENT
}
