package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicReference;

/** Tests IPAddresses and additional ServiceCIDRs (KEP-1880). */
class ServiceAddressesTest {

    private static final String SERVICES = "/api/v1/namespaces/default/services";
    private static final String NETWORKING = "/apis/networking.k8s.io/v1/";
    private static final String ADDRESSES = NETWORKING + "ipaddresses";
    private static final String RANGES = NETWORKING + "servicecidrs";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String service(String name, String ip) {
        return "{\"metadata\":{\"name\":\"%s\"},\"spec\":{\"clusterIP\":\"%s\",\"ports\":[{\"port\":80}]}}"
                .formatted(name, ip);
    }

    private String createService(String name, String ip) {
        return Json.text(cluster.post(SERVICES, service(name, ip)), "spec", "clusterIP");
    }

    private String rejection(String name, String ip) {
        return cluster.failure(call("POST", SERVICES, service(name, ip))).getMessage();
    }

    private void createServiceCidr(String name, String cidr) {
        cluster.post(
                RANGES,
                "{\"metadata\":{\"name\":\"%s\",\"finalizers\":[\"example.com/kept\"]},\"spec\":{\"cidrs\":[\"%s\"]}}"
                        .formatted(name, cidr));
    }

    @Test
    void everyAllocatedIpHasAnIpAddressObject() {
        String ip = createService("web", "");
        ObjectNode address = cluster.get(ADDRESSES + "/" + ip);
        assertThat(Json.at(address, "metadata", "labels"))
                .hasToString(
                        "{\"ipaddress.kubernetes.io/ip-family\":\"IPv4\",\"ipaddress.kubernetes.io/managed-by\":\"ipallocator\"}");
        assertThat(Json.at(address, "spec", "parentRef"))
                .hasToString(
                        "{\"resource\":\"services\",\"namespace\":\"default\",\"name\":\"web\"}");
        assertThat(cluster.get(ADDRESSES + "/10.96.0.1").toString()).contains("\"kubernetes\"");

        cluster.delete(SERVICES + "/web");
        assertThat(cluster.failure(call("GET", ADDRESSES + "/" + ip, "")).code()).isEqualTo(404);
    }

    /** Otherwise a new Service could get an IP that another Service still uses. */
    @Test
    void anIpStaysAllocatedWhenItsIpAddressIsDeleted() {
        createService("web", "10.96.0.9");
        String uid = Json.text(cluster.get(ADDRESSES + "/10.96.0.9"), "metadata", "uid");
        cluster.delete(ADDRESSES + "/10.96.0.9");
        assertThat(Json.text(cluster.get(ADDRESSES + "/10.96.0.9"), "metadata", "uid"))
                .isNotEqualTo(uid);
        assertThat(rejection("other", "10.96.0.9")).contains("provided IP is already allocated");
    }

    @Test
    void aUserCreatedIpAddressReservesTheIp() {
        cluster.post(
                ADDRESSES,
                "{\"metadata\":{\"name\":\"10.96.0.9\"},\"spec\":{\"parentRef\":{\"group\":\"example.com\",\"resource\":\"gates\",\"name\":\"g\"}}}");
        assertThat(rejection("web", "10.96.0.9")).contains("provided IP is already allocated");
        cluster.delete(ADDRESSES + "/10.96.0.9");
        assertThat(createService("web", "10.96.0.9")).isEqualTo("10.96.0.9");
    }

    @Test
    void allocatesFromAdditionalRangesUntilTheyAreDeleted() {
        assertThat(rejection("a", "172.20.0.5")).contains("valid IPs is 10.96.0.0/16");
        createServiceCidr("more", "172.20.0.0/24");
        assertThat(createService("a", "172.20.0.5")).isEqualTo("172.20.0.5");

        cluster.delete(RANGES + "/more");
        assertThat(rejection("b", "172.20.0.6")).contains("valid IPs is 10.96.0.0/16");
    }

    @Test
    void usesTheNextRangeWhenTheFirstIsFullOrTerminating() {
        cluster.merge(
                RANGES + "/kubernetes", "{\"metadata\":{\"finalizers\":[\"example.com/kept\"]}}");
        cluster.delete(RANGES + "/kubernetes");
        createServiceCidr("small", "172.20.0.0/30");
        createServiceCidr("next", "172.21.0.0/24");
        assertThat(createService("a", "")).startsWith("172.2");
        assertThat(createService("b", "")).startsWith("172.2");
        assertThat(createService("c", "")).startsWith("172.2");
        assertThat(createService("d", "")).startsWith("172.21.0.");
    }

    /** The repair at startup keeps the IP of a Service allocated. */
    @Test
    void recreatesALostIpAddress() {
        String ip = createService("web", "");
        String key = "/registry/ipaddresses/" + ip;
        cluster.store.delete(key, cluster.store.get(key).modRevision());

        try (var next = new TestServer(Clock.systemUTC(), cluster.store)) {
            assertThat(next.get(ADDRESSES + "/" + ip).toString()).contains("\"web\"");
            assertThat(next.failure(call("POST", SERVICES, service("b", ip))).getMessage())
                    .contains("provided IP is already allocated");
        }
    }

    /** The failing request allocated the IP, and the successful one uses it. */
    @Test
    void theIpStaysAllocatedWhenTheSameServiceIsCreatedConcurrently() {
        var faster = new AtomicReference<Runnable>(() -> {});
        try (var both = new TestServer(Clock.systemUTC(), beforeWebIsWritten(faster))) {
            faster.set(() -> both.post(SERVICES, service("web", "10.96.0.9")));
            var late = both.failure(call("POST", SERVICES, service("web", "10.96.0.9")));
            assertThat(late.reason()).isEqualTo("AlreadyExists");
            assertThat(both.failure(call("POST", SERVICES, service("other", "10.96.0.9"))))
                    .hasMessageContaining("provided IP is already allocated");
        }
    }

    /** Returns a store that runs an action once, just before the Service is written. */
    private static KeyValueStore beforeWebIsWritten(AtomicReference<Runnable> once) {
        var store = new InMemoryKeyValueStore(Clock.systemUTC());
        return (KeyValueStore)
                Proxy.newProxyInstance(
                        KeyValueStore.class.getClassLoader(),
                        new Class<?>[] {KeyValueStore.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("put")
                                    && arguments[0].toString().endsWith("/default/web")) {
                                once.getAndSet(() -> {}).run();
                            }
                            try {
                                return method.invoke(store, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }
}
