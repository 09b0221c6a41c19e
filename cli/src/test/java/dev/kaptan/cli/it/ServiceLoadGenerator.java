package dev.kaptan.cli.it;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Requests to a Service that never pause, from several machines. */
record ServiceLoadGenerator(List<ExternalCommand.BackgroundProcess> clients) implements AutoCloseable {

    /** If one of three endpoints answers nobody, so many answers in a row are no chance. */
    private static final int MANY = 40;

    static ServiceLoadGenerator on(String address, SimulatedHost... machines) {
        return new ServiceLoadGenerator(Stream.of(machines).map(each -> each.askAgainAndAgain(address)).toList());
    }

    /** Waits until all clients get answers alone. */
    void awaitAnswers(Duration longest) {
        for (var client : clients) {
            TestCluster.eventually(
                    "requests go on",
                    longest,
                    () -> lines(client),
                    lines ->
                            lines.size() >= MANY
                                    && lines.subList(lines.size() - MANY, lines.size()).stream()
                                            .allMatch(line -> line.endsWith(" yes")));
        }
    }

    /** Whether each client has asked in vain since a moment, in milliseconds of the clock. */
    boolean hasLostSince(long moment) {
        return clients.stream().allMatch(client -> lastLoss(client) > moment);
    }

    /** When the last request began that got no answer, in milliseconds of the clock. */
    long lastLoss() {
        return clients.stream().mapToLong(ServiceLoadGenerator::lastLoss).max().orElse(0);
    }

    private static long lastLoss(ExternalCommand.BackgroundProcess client) {
        return lines(client).stream()
                .filter(line -> line.endsWith(" no"))
                .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf(' '))))
                .max()
                .orElse(0);
    }

    /** Without the one that is being written. */
    private static List<String> lines(ExternalCommand.BackgroundProcess client) {
        var output = client.output();
        return output.substring(0, output.lastIndexOf('\n') + 1).lines().toList();
    }

    @Override
    public void close() {
        clients.forEach(ExternalCommand.BackgroundProcess::close);
    }
}
