package dev.kaptan.controller.garbagecollector;

/** The state of an owner that an object references. */
enum OwnerState {
    /** The owner exists. */
    SOLID,
    /** The owner is being deleted in the foreground and is waiting for its dependents. */
    WAITING,
    /** The owner does not exist, or was recreated with another UID. */
    ABSENT,
    /** The owner's kind is namespaced and the object is not, so the owner cannot be looked up. */
    UNRESOLVABLE
}
