package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Arguments;
import dev.kaptan.benchmarks.Load;
import dev.kaptan.benchmarks.Report;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** What servers do right after they were started. Only one of them runs at a time. */
final class Starts {

    private static final Duration FIRST = Duration.ofSeconds(20);
    private static final Kind KIND = Kind.CONFIG_MAPS;

    private final List<Server> servers;
    private final int rounds;
    private final int clients;
    private final int objects;

    private record Restart(double seconds, long megabytes) {}

    Starts(List<Server> servers, Arguments arguments) {
        this.servers = servers;
        rounds = arguments.number("rounds", 3);
        clients = arguments.number("clients", 16);
        objects = arguments.number("objects", 100_000);
    }

    /** Creates on a new server, from the moment that it is ready. */
    Report cold() throws IOException, InterruptedException {
        var turns = Turns.of("cold", 0, rounds, (server, _) -> firstCreates(servers.get(server)));
        return Report.of("the first " + FIRST.toSeconds() + " s", "Kaptan", "the other", "times")
                .compare("creates a second", turns.own(), turns.other(), Load.Result::perSecond, 0)
                .compare("p99, ms", turns.own(), turns.other(), Load.Result::p99Millis, 1);
    }

    private Load.Result firstCreates(Server server) throws IOException, InterruptedException {
        try (var all = new Clients(server.start(), clients)) {
            return all.during(FIRST, Starts::create);
        } finally {
            server.reset();
        }
    }

    /** Starts servers that have many objects, until a list has looked at all of them. */
    Report full() throws IOException, InterruptedException {
        for (var server : servers) {
            try (var all = new Clients(server.start(), clients)) {
                all.times(objects, Starts::create);
            }
            server.stop();
        }
        var turns = Turns.of("restart", 0, rounds, (server, _) -> restart(servers.get(server)));
        return Report.of("a restart with " + objects + " objects", "Kaptan", "the other", "times")
                .compare(
                        "until they are listed, s", turns.own(), turns.other(), Restart::seconds, 1)
                .compare("resident memory, MB", turns.own(), turns.other(), Restart::megabytes, 0);
    }

    private static Restart restart(Server server) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        server.start().await(KIND.path() + "?labelSelector=of-no-object");
        var restart = new Restart((System.nanoTime() - begin) / 1e9, server.residentMegabytes());
        server.stop();
        return restart;
    }

    private static void create(Connection connection, int number) throws IOException {
        KIND.create(connection, "o" + number);
    }
}
