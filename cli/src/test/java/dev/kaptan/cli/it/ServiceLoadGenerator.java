package dev.kaptan.cli.it;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Sends continuous requests to a Service from several hosts. */
record ServiceLoadGenerator(List<ExternalCommand.BackgroundProcess> clients)
        implements AutoCloseable {

    /** If one of three endpoints is down, this many consecutive successes cannot be chance. */
    private static final int CONSECUTIVE_SUCCESSES = 40;

    static ServiceLoadGenerator on(String address, SimulatedHost... hosts) {
        return new ServiceLoadGenerator(
                Stream.of(hosts).map(each -> each.requestContinuously(address)).toList());
    }

    /** Waits until all clients' requests succeed. */
    void awaitOnlySuccesses(Duration timeout) {
        for (var client : clients) {
            TestCluster.eventually(
                    "requests go on",
                    timeout,
                    () -> lines(client),
                    lines ->
                            lines.size() >= CONSECUTIVE_SUCCESSES
                                    && lines
                                            .subList(
                                                    lines.size() - CONSECUTIVE_SUCCESSES,
                                                    lines.size())
                                            .stream()
                                            .allMatch(line -> line.endsWith(" yes")));
        }
    }

    /**
     * Returns whether every client has had a failed request since the given time, in epoch
     * milliseconds.
     */
    boolean hasFailedSince(long epochMillis) {
        return clients.stream().allMatch(client -> lastFailure(client) > epochMillis);
    }

    /** Returns the start time of the last failed request, in epoch milliseconds. */
    long lastFailure() {
        return clients.stream().mapToLong(ServiceLoadGenerator::lastFailure).max().orElse(0);
    }

    private static long lastFailure(ExternalCommand.BackgroundProcess client) {
        return lines(client).stream()
                .filter(line -> line.endsWith(" no"))
                .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf(' '))))
                .max()
                .orElse(0);
    }

    /** Returns the complete lines of the output. */
    private static List<String> lines(ExternalCommand.BackgroundProcess client) {
        var output = client.output();
        return output.substring(0, output.lastIndexOf('\n') + 1).lines().toList();
    }

    @Override
    public void close() {
        clients.forEach(ExternalCommand.BackgroundProcess::close);
    }
}
