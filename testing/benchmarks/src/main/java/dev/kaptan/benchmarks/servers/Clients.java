package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Load;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Clients of one server, each on a connection of its own that is open before the clock runs. */
final class Clients implements AutoCloseable {

    /** One request; no two of a load have the same number. */
    @FunctionalInterface
    interface Request {
        void send(Connection connection, int number) throws IOException;
    }

    private final List<Connection> connections = new ArrayList<>();

    Clients(Endpoint server, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            var connection = server.connect();
            connections.add(connection);
            connection.get("/version");
        }
    }

    List<Connection> connections() {
        return List.copyOf(connections);
    }

    /** Sends the requests with the numbers 0 to {@code total - 1}. */
    Load.Result times(int total, Request request) throws InterruptedException {
        return Load.times(
                total,
                connections.size(),
                (client, number) -> request.send(connections.get(client), number));
    }

    Load.Result during(Duration time, Request request) throws InterruptedException {
        int count = connections.size();
        return Load.during(
                time,
                count,
                (client, number) -> request.send(connections.get(client), number * count + client));
    }

    @Override
    public void close() throws IOException {
        for (var connection : connections) {
            connection.close();
        }
    }
}
