package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.ClosedLoopLoad;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Clients of one server, each with its own connection that is opened before timing starts. */
final class ConnectedClients implements AutoCloseable {

    /** Sends one request. {@code number} is unique within a load run. */
    @FunctionalInterface
    interface NumberedRequest {
        void send(RawHttpConnection connection, int number) throws IOException;
    }

    private final List<RawHttpConnection> connections = new ArrayList<>();

    ConnectedClients(ApiServerEndpoint server, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            var connection = server.connect();
            connections.add(connection);
            connection.get("/version");
        }
    }

    List<RawHttpConnection> connections() {
        return List.copyOf(connections);
    }

    /** Sends the requests with the numbers 0 to {@code total - 1}. */
    ClosedLoopLoad.LoadResult times(int total, NumberedRequest request)
            throws InterruptedException {
        return ClosedLoopLoad.times(
                total,
                connections.size(),
                (client, number) -> request.send(connections.get(client), number));
    }

    ClosedLoopLoad.LoadResult during(Duration time, NumberedRequest request)
            throws InterruptedException {
        int count = connections.size();
        return ClosedLoopLoad.during(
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
