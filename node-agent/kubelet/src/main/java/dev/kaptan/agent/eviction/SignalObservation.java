package dev.kaptan.agent.eviction;

/** The available amount and the capacity of a resource, in bytes, inodes or PIDs. */
record SignalObservation(long available, long capacity) {}
