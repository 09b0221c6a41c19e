package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.kubernetes.BenchmarkNodes;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Creates and deletes Pods at the rate for which upstream states its API latency SLO. */
final class PodChurn {

    private static final int CHANGES_PER_SECOND = 20;
    private static final int CLIENTS = 10;
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":{
             "nodeSelector":{"%s":"true"},
             "terminationGracePeriodSeconds":0,"containers":[{"name":"c","image":"busybox:1.36"}]}}
            """;

    private PodChurn() {}

    /**
     * Returns the 99th percentile of the latency of the changes. Each is timed from when it was
     * due, so a stalled server cannot hide by delaying later requests.
     */
    static double p99Millis(ApiServerEndpoint server, Duration duration)
            throws IOException, InterruptedException {
        var millis = new double[Math.toIntExact(duration.toSeconds() * CHANGES_PER_SECOND)];
        try (var clients = new ConnectedClients(server, CLIENTS)) {
            var connections = clients.connections();
            long begin = System.nanoTime();
            ClosedLoopLoad.times(
                    millis.length,
                    CLIENTS,
                    (client, number) -> {
                        long due = begin + TimeUnit.SECONDS.toNanos(number) / CHANGES_PER_SECOND;
                        TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                        change(connections.get(client), client, number / CLIENTS);
                        millis[number] = (System.nanoTime() - due) / 1e6;
                    });
        }
        return MeasurementSample.of(millis).quantile(0.99);
    }

    private static void change(RawHttpConnection connection, int client, int step)
            throws IOException {
        var name = "churn-" + client + "-" + step / 2;
        if (step % 2 == 0) {
            connection.post(PODS, POD.formatted(name, BenchmarkNodes.LABEL));
        } else {
            connection.delete(PODS + "/" + name);
        }
    }
}
