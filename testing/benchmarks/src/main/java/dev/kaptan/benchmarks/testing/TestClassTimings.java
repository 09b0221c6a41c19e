package dev.kaptan.benchmarks.testing;

import java.util.Arrays;

/**
 * The wall-clock and process CPU time of one test class, in milliseconds.
 *
 * @param firstResponse the time from the start of the class to its API server's first response
 * @param ready the further time until a Deployment is ready, or on a mock until it is created
 * @param heap the live heap at the end, in megabytes
 */
record TestClassTimings(
        double firstResponse, double firstResponseCpu, double ready, double readyCpu, double heap) {

    static TestClassTimings parse(String line) {
        var values = Arrays.stream(line.split(" ")).mapToDouble(Double::parseDouble).toArray();
        return new TestClassTimings(values[0], values[1], values[2], values[3], values[4]);
    }

    String line() {
        return firstResponse + " " + firstResponseCpu + " " + ready + " " + readyCpu + " " + heap;
    }
}
