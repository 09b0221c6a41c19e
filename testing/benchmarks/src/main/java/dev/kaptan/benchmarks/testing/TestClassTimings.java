package dev.kaptan.benchmarks.testing;

import java.util.Arrays;

/**
 * What one test class took: milliseconds of time and of the process's CPU.
 *
 * @param answer from the start of the class to the first answer of its API server
 * @param ready from there until a Deployment is ready; on a mock, until it is created
 * @param heap megabytes that are alive then
 */
record TestClassTimings(double answer, double answerCpu, double ready, double readyCpu, double heap) {

    static TestClassTimings parse(String line) {
        var values = Arrays.stream(line.split(" ")).mapToDouble(Double::parseDouble).toArray();
        return new TestClassTimings(values[0], values[1], values[2], values[3], values[4]);
    }

    String line() {
        return answer + " " + answerCpu + " " + ready + " " + readyCpu + " " + heap;
    }
}
