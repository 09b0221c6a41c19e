package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.util.List;

/** An API server with its store, in processes that the benchmark starts. */
interface ServerUnderTest {

    /** Returns when the server is ready. It has the objects that it had when it was stopped. */
    ApiServerEndpoint start() throws IOException, InterruptedException;

    /** Does nothing where the server does not run. */
    void stop() throws IOException, InterruptedException;

    /** Stops the server and removes its objects. */
    void reset() throws IOException, InterruptedException;

    /** The processes that run now. */
    List<ProcessUsage> processes();

    default double cpuSeconds() {
        return processes().stream().mapToDouble(ProcessUsage::cpuSeconds).sum();
    }

    default long residentMegabytes() {
        return processes().stream().mapToLong(ProcessUsage::residentMegabytes).sum();
    }
}
