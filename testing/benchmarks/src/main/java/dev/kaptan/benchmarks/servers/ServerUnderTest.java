package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.util.List;

/** An API server with its store, in processes that the benchmark starts. */
interface ServerUnderTest {

    /** Starts the server and waits until it is ready. Objects from earlier runs are kept. */
    ApiServerEndpoint start() throws IOException, InterruptedException;

    /** Stops the server. Does nothing if it is not running. */
    void stop() throws IOException, InterruptedException;

    /** Stops the server and removes its objects. */
    void reset() throws IOException, InterruptedException;

    /** Returns the currently running processes. */
    List<ProcessUsage> processes();

    default double cpuSeconds() {
        return processes().stream().mapToDouble(ProcessUsage::cpuSeconds).sum();
    }

    default long residentMegabytes() {
        return processes().stream().mapToLong(ProcessUsage::residentMegabytes).sum();
    }
}
