package dev.kaptan.agent.eviction;

/** How much of something is left: bytes, files or ids of processes. */
record SignalObservation(long available, long capacity) {}
