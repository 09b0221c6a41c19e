package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient.Version;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;

/** Creates ConfigMaps one after another through whichever gateway is available. */
final class FailoverWriter {

    static final String PATH = "/api/v1/namespaces/default/configmaps";

    private final FailoverClient client;
    private final String name;
    private final List<String> written = new ArrayList<>();
    private boolean finished;

    FailoverWriter(List<TestGateway> gateways, Version version, String name) {
        this.client = new FailoverClient(gateways, version);
        this.name = name;
    }

    /** Writes until {@link #finish}; returns the names. */
    List<String> write() throws IOException, InterruptedException {
        try {
            while (!isFinished()) {
                create(name + "-" + count());
            }
            return written;
        } finally {
            finish();
        }
    }

    void writeOnce() throws IOException, InterruptedException {
        create(name);
    }

    /**
     * Retries if there is no response, because a server may close a connection while a request is
     * in transit (RFC 9112, 9.3.1).
     */
    private void create(String object) throws IOException, InterruptedException {
        var body = "{\"metadata\":{\"name\":\"%s\"}}".formatted(object);
        try {
            var response = client.send("POST", PATH, body, BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        } catch (IOException unanswered) {
            var response = client.send("POST", PATH, body, BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isIn(201, 409);
        }
        synchronized (this) {
            written.add(object);
            notifyAll();
        }
    }

    synchronized int count() {
        return written.size();
    }

    private synchronized boolean isFinished() {
        return finished;
    }

    synchronized void finish() {
        finished = true;
        notifyAll();
    }

    /** Waits until this many objects are written or a write fails. */
    synchronized void await(int count) throws InterruptedException {
        while (written.size() < count && !finished) {
            wait();
        }
    }
}
