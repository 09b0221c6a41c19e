package dev.kaptan.runtime.docker;

/** Waits for the process behind a session to exit. */
@FunctionalInterface
interface ExitCodeWaiter {

    int await() throws InterruptedException;
}
