package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import java.io.IOException;
import java.net.http.HttpClient.Version;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** Watches ConfigMaps and resumes from the last event when a watch ends. */
final class FailoverWatcher {

    static final String END = "end";

    private final FailoverClient client;
    private final CountDownLatch begun = new CountDownLatch(1);

    FailoverWatcher(List<TestGateway> gateways, Version version) {
        this.client = new FailoverClient(gateways, version);
    }

    void awaitFirst() throws InterruptedException {
        begun.await();
    }

    /** Returns the names of the ConfigMaps created before {@link #END}, once per event received. */
    List<String> watchToTheEnd() throws IOException, InterruptedException {
        var seen = new ArrayList<String>();
        try {
            var list = client.send("GET", FailoverWriter.PATH, "", BodyHandlers.ofByteArray());
            var last = Json.text(Json.parseObject(list.body()), "metadata", "resourceVersion");
            while (true) {
                var path = FailoverWriter.PATH + "?watch=true&resourceVersion=" + last;
                var watch = begin(path);
                assertThat(watch.statusCode()).isEqualTo(200);
                begun.countDown();
                for (var line : (Iterable<String>) watch.body()::iterator) {
                    var event = Json.parseObject(line.getBytes(StandardCharsets.UTF_8));
                    assertThat(Json.text(event, "type")).as(line).isEqualTo("ADDED");
                    var name = Json.text(event, "object", "metadata", "name");
                    if (name.equals(END)) {
                        return seen;
                    }
                    seen.add(name);
                    last = Json.text(event, "object", "metadata", "resourceVersion");
                }
            }
        } finally {
            begun.countDown();
        }
    }

    /**
     * A server may close a connection while a request is in transit (RFC 9112, 9.3.1). An
     * established watch is never aborted.
     */
    private HttpResponse<Stream<String>> begin(String path)
            throws IOException, InterruptedException {
        try {
            return client.send("GET", path, "", BodyHandlers.ofLines());
        } catch (IOException unanswered) {
            return client.send("GET", path, "", BodyHandlers.ofLines());
        }
    }
}
