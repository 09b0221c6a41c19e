package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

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

/** Tests concurrent writes through two servers that share a store. */
@Timeout(300)
class TwoServersTest {

    private static final String ROOT = "/api/v1/namespaces/default/";
    private static final String MAP = ROOT + "configmaps/shared";
    private static final String SERVICES = "/api/v1/namespaces/many/services";
    private static final int WRITERS = 8;
    private static final int CONCURRENT_SERVICES = 40;

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());
    private final TestServer one = new TestServer(Clock.systemUTC(), store);
    private final TestServer two = new TestServer(Clock.systemUTC(), store);

    @BeforeEach
    void createNamespace() {
        one.post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"many\"}}");
    }

    @AfterEach
    void stop() {
        two.close();
        one.close();
    }

    /** Runs one write per writer concurrently, alternating between the servers. */
    private <T> List<T> concurrently(int writers, Function<ConcurrentWriter, T> write)
            throws Exception {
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

        /** Retries on conflict, as every client does. */
        JsonNode retryOnConflict(Callable<JsonNode> write) {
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
        var last = concurrently(3 * WRITERS, TwoServersTest::change);
        assertThat(last).hasSize(3 * WRITERS);
        for (var server : List.of(one, two)) {
            var data = server.get(MAP).path("data");
            assertThat(data.path("count").asString()).isEqualTo("" + WRITERS);
            assertThat(data.size()).as(data.toString()).isEqualTo(1 + 2 * WRITERS);
        }
    }

    /** Sends a patch, an apply with its own field manager, or a read-modify-write increment. */
    private static JsonNode change(ConcurrentWriter writer) {
        var server = writer.server();
        int number = writer.number();
        return switch (number / 2 % 3) {
            case 0 ->
                    writer.retryOnConflict(() ->
                            server.merge(MAP, "{\"data\":{\"p%d\":\"x\"}}".formatted(number)));
            case 1 -> writer.retryOnConflict(() -> apply(server, number));
            default -> writer.retryOnConflict(() -> countUp(server));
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

    /**
     * Both servers draw the same random numbers, because {@link TestServer} gives them the same
     * seed.
     */
    @Test
    void noAddressOrPortIsAllocatedTwice() throws Exception {
        for (int round = 0; round < 3; round++) {
            var prefix = "s" + round + "-";
            var created =
                    concurrently(
                            CONCURRENT_SERVICES,
                            writer -> {
                                var service = loadBalancer(prefix + writer.number(), "");
                                return writer.server().post(SERVICES, service);
                            });
            var all = one.get(SERVICES).path("items");
            assertThat(all).hasSize(CONCURRENT_SERVICES);
            assertThat(all)
                    .extracting(each -> Json.text(each, "spec", "clusterIP"))
                    .doesNotHaveDuplicates()
                    .doesNotContain("");
            assertThat(all)
                    .extracting(
                            each -> Json.at(each, "spec", "ports").get(0).path("nodePort").asInt())
                    .doesNotHaveDuplicates()
                    .doesNotContain(0);
            assertThat(created).hasSize(CONCURRENT_SERVICES);
            var gone =
                    concurrently(
                            CONCURRENT_SERVICES,
                            writer -> {
                                // The other server created it.
                                int other = writer.number() ^ 1;
                                return writer.server().delete(SERVICES + "/" + prefix + other);
                            });
            assertThat(gone).hasSize(CONCURRENT_SERVICES);
        }
    }

    @Test
    void onlyOneServiceGetsAContendedAddress() throws Exception {
        var rejections =
                concurrently(
                        WRITERS,
                        writer -> {
                            var wish = "\"clusterIP\":\"10.96.7.7\",";
                            var service = loadBalancer("w" + writer.number(), wish);
                            try {
                                return writer.server().post(SERVICES, service).path("none");
                            } catch (ApiException e) {
                                return e.getMessage();
                            }
                        });
        assertThat(rejections)
                .filteredOn(String.class::isInstance)
                .hasSize(WRITERS - 1)
                .allSatisfy(each -> assertThat(each.toString()).contains("10.96.7.7"));
        assertThat(two.get(SERVICES).path("items")).hasSize(1);
    }

    private static String loadBalancer(String name, String more) {
        return "{\"metadata\":{\"name\":\"%s\"},\"spec\":{%s\"type\":\"NodePort\",\"ports\":[{\"port\":80}]}}"
                .formatted(name, more);
    }
}
