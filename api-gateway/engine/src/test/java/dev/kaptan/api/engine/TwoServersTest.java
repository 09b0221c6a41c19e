package dev.kaptan.api.engine;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import tools.jackson.databind.JsonNode;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Servers that share a store, with writers at both at the same time. */
@Timeout(300)
class TwoServersTest {

    private static final String ROOT = "/api/v1/namespaces/default/";
    private static final String MAP = ROOT + "configmaps/shared";
    private static final String SERVICES = "/api/v1/namespaces/many/services";
    private static final int WRITERS = 8;
    private static final int SERVICES_AT_ONCE = 40;

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());
    private final TestServer one = new TestServer(Clock.systemUTC(), store);
    private final TestServer two = new TestServer(Clock.systemUTC(), store);

    @BeforeEach
    void makeNamespace() {
        one.post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"many\"}}");
    }

    @AfterEach
    void stop() {
        two.close();
        one.close();
    }

    /** Runs a write for each writer, every other one on the other server. */
    private <T> List<T> atOnce(int writers, Function<ConcurrentWriter, T> write) throws Exception {
        var writes = new ArrayList<Callable<T>>();
        for (int i = 0; i < writers; i++) {
            var writer = new ConcurrentWriter(i % 2 == 0 ? one : two, i);
            writes.add(() -> write.apply(writer));
        }
        var results = new ArrayList<T>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var written : threads.invokeAll(writes)) {
                results.add(written.get());
            }
        }
        return results;
    }

    private record ConcurrentWriter(TestServer server, int number) {

        /** As every client does whose change met another one. */
        JsonNode untilItFits(Callable<JsonNode> write) {
            while (true) {
                try {
                    return write.call();
                } catch (ApiException e) {
                    assertThat(e.reason()).as(e.getMessage()).isEqualTo("Conflict");
                    assertThat(e).hasMessageContaining("the object has been modified");
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
            }
        }
    }

    @Test
    void noChangeOfOneObjectIsLost() throws Exception {
        one.post(
                ROOT + "configmaps",
                "{\"metadata\":{\"name\":\"shared\"},\"data\":{\"count\":\"0\"}}");
        var last = atOnce(3 * WRITERS, TwoServersTest::change);
        assertThat(last).hasSize(3 * WRITERS);
        for (var server : List.of(one, two)) {
            var data = server.get(MAP).path("data");
            assertThat(data.path("count").asString()).isEqualTo("" + WRITERS);
            assertThat(data.size()).as(data.toString()).isEqualTo(1 + 2 * WRITERS);
        }
    }

    /** A patch, an apply with a manager of its own, or one more by reading and writing. */
    private static JsonNode change(ConcurrentWriter writer) {
        var server = writer.server();
        int number = writer.number();
        return switch (number / 2 % 3) {
            case 0 ->
                    writer.untilItFits(() ->
                            server.merge(MAP, "{\"data\":{\"p%d\":\"x\"}}".formatted(number)));
            case 1 -> writer.untilItFits(() -> apply(server, number));
            default -> writer.untilItFits(() -> countUp(server));
        };
    }

    private static JsonNode apply(TestServer server, int number) {
        var body =
                "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"shared\"},\"data\":{\"a%d\":\"x\"}}"
                        .formatted(number);
        return TestServer.tree(
                server.send(
                        call("PATCH", MAP + "?fieldManager=m" + number, body)
                                .typed("application/apply-patch+yaml")));
    }

    private static JsonNode countUp(TestServer server) {
        var map = server.get(MAP);
        var data = Json.ensureObject(map, "data");
        data.put("count", "" + (Integer.parseInt(Json.text(data, "count")) + 1));
        return server.put(MAP, map);
    }

    /** Both servers draw the same numbers, as {@link TestServer} seeds them alike. */
    @Test
    void noAddressAndNoPortIsGivenTwice() throws Exception {
        for (int round = 0; round < 3; round++) {
            var prefix = "s" + round + "-";
            var made =
                    atOnce(
                            SERVICES_AT_ONCE,
                            writer -> {
                                var service = balanced(prefix + writer.number(), "");
                                return writer.server().post(SERVICES, service);
                            });
            var all = one.get(SERVICES).path("items");
            assertThat(all).hasSize(SERVICES_AT_ONCE);
            assertThat(all)
                    .extracting(each -> Json.text(each, "spec", "clusterIP"))
                    .doesNotHaveDuplicates()
                    .doesNotContain("");
            assertThat(all)
                    .extracting(
                            each -> Json.at(each, "spec", "ports").get(0).path("nodePort").asInt())
                    .doesNotHaveDuplicates()
                    .doesNotContain(0);
            assertThat(made).hasSize(SERVICES_AT_ONCE);
            var gone =
                    atOnce(
                            SERVICES_AT_ONCE,
                            writer -> {
                                // The other server made it.
                                int other = writer.number() ^ 1;
                                return writer.server().delete(SERVICES + "/" + prefix + other);
                            });
            assertThat(gone).hasSize(SERVICES_AT_ONCE);
        }
    }

    @Test
    void oneServiceAloneGetsTheAddressThatManyAskFor() throws Exception {
        var refusals =
                atOnce(
                        WRITERS,
                        writer -> {
                            var wish = "\"clusterIP\":\"10.96.7.7\",";
                            var service = balanced("w" + writer.number(), wish);
                            try {
                                return writer.server().post(SERVICES, service).path("none");
                            } catch (ApiException e) {
                                return e.getMessage();
                            }
                        });
        assertThat(refusals)
                .filteredOn(String.class::isInstance)
                .hasSize(WRITERS - 1)
                .allSatisfy(each -> assertThat(each.toString()).contains("10.96.7.7"));
        assertThat(two.get(SERVICES).path("items")).hasSize(1);
    }

    private static String balanced(String name, String more) {
        return "{\"metadata\":{\"name\":\"%s\"},\"spec\":{%s\"type\":\"NodePort\",\"ports\":[{\"port\":80}]}}"
                .formatted(name, more);
    }
}
