package dev.kaptan.junit.internal;

/** An injected fault. */
public interface FaultRegistration extends Registration {

    /** Returns the number of requests or watches that the fault has affected. */
    int hits();
}
