package dev.kaptan.runtime.docker;

/** Waits for the process of an exec or attach session to exit. */
@FunctionalInterface
interface ExitCodeWaiter {

    int await() throws InterruptedException;
}
