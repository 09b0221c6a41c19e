package dev.kaptan.agent.pressure;

/** How much of something is left: bytes, files or ids of processes. */
record Room(long available, long capacity) {}
