package dev.kaptan.api.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.ApiServerConfig.ServiceAccountKeys;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;
import dev.kaptan.api.engine.endpoints.discovery.HealthCheck;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.engine.extension.aggregation.AggregationConfig;
import dev.kaptan.api.engine.extension.metrics.KubeletStatsReader;
import dev.kaptan.api.engine.rest.componentstatus.ComponentHealthReader;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.User;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** An API server on the in-memory store, with request helpers. */
final class TestServer implements AutoCloseable {

    static final User ADMIN = User.of("admin", User.MASTERS_GROUP, User.AUTHENTICATED_GROUP);

    final KeyValueStore store;
    final ApiServer server;

    TestServer() {
        this(Clock.systemUTC());
    }

    TestServer(Clock clock) {
        this(clock, DefaultRoles.store(clock));
    }

    /**
     * Creating the default roles and bindings is most of a start, so a first server does it for the
     * others.
     */
    private static final class DefaultRoles {
        static final Map<String, byte[]> ENTRIES = bootstrap();

        private static Map<String, byte[]> bootstrap() {
            try (var first =
                    new TestServer(
                            Clock.systemUTC(), new InMemoryKeyValueStore(Clock.systemUTC()))) {
                return first.store.list("/registry/", null, 0, 0).entries().stream()
                        .filter(entry ->
                                entry.key().matches("/registry/(cluster)?role(binding)?s/.*"))
                        .collect(Collectors.toMap(Entry::key, DefaultRoles::withOwnUid));
            }
        }

        /** Each server generates the same sequence of UIDs. */
        private static byte[] withOwnUid(Entry entry) {
            var object = Json.parseObject(entry.value());
            object.withObject("metadata").put("uid", UUID.randomUUID().toString());
            return object.toString().getBytes(UTF_8);
        }

        static KeyValueStore store(Clock clock) {
            var store = new InMemoryKeyValueStore(clock);
            ENTRIES.forEach((key, value) -> store.put(key, value, 0));
            return store;
        }
    }

    TestServer(Clock clock, KeyValueStore store) {
        this(clock, store, AdmissionConfig.BUILT_IN);
    }

    TestServer(Clock clock, KeyValueStore store, AdmissionConfig admission) {
        this(clock, store, admission, WebhookCaller.NONE);
    }

    TestServer(
            Clock clock, KeyValueStore store, AdmissionConfig admission, WebhookCaller webhooks) {
        this(clock, store, admission, webhooks, KubeletStatsReader.NONE);
    }

    TestServer(
            Clock clock,
            KeyValueStore store,
            AdmissionConfig admission,
            WebhookCaller webhooks,
            KubeletStatsReader usage) {
        this(clock, store, admission, webhooks, usage, AggregationConfig.NONE);
    }

    /** Creates a server with extension API servers. */
    TestServer(Clock clock, KeyValueStore store, AggregationConfig extensions) {
        this(
                clock,
                store,
                AdmissionConfig.BUILT_IN,
                WebhookCaller.NONE,
                KubeletStatsReader.NONE,
                extensions);
    }

    TestServer(
            Clock clock,
            KeyValueStore store,
            AdmissionConfig admission,
            WebhookCaller webhooks,
            KubeletStatsReader usage,
            AggregationConfig extensions) {
        this(
                clock,
                store,
                ValueTransformer.PLAIN,
                admission,
                webhooks,
                usage,
                extensions,
                ServedApis.all(KubernetesRelease.DEFAULT),
                Plugins.NONE);
    }

    /** Creates a server that encrypts objects at rest. */
    TestServer(KeyValueStore store, ValueTransformer values) {
        this(
                Clock.systemUTC(),
                store,
                values,
                AdmissionConfig.BUILT_IN,
                WebhookCaller.NONE,
                KubeletStatsReader.NONE,
                AggregationConfig.NONE,
                ServedApis.all(KubernetesRelease.DEFAULT),
                Plugins.NONE);
    }

    TestServer(KubernetesRelease release) {
        this(release, new InMemoryKeyValueStore(Clock.systemUTC()));
    }

    TestServer(KubernetesRelease release, KeyValueStore store) {
        this(ServedApis.all(release), store);
    }

    TestServer(ServedApis apis, KeyValueStore store) {
        this(
                Clock.systemUTC(),
                store,
                ValueTransformer.PLAIN,
                AdmissionConfig.BUILT_IN,
                WebhookCaller.NONE,
                KubeletStatsReader.NONE,
                AggregationConfig.NONE,
                apis,
                Plugins.NONE);
    }

    /** Creates a server with added plugins. */
    TestServer(Set<String> disabledAdmission, Plugin... plugins) {
        this(
                Clock.systemUTC(),
                new InMemoryKeyValueStore(Clock.systemUTC()),
                ValueTransformer.PLAIN,
                new AdmissionConfig(Set.of(), disabledAdmission, PodSecurityConfig.PRIVILEGED),
                WebhookCaller.NONE,
                KubeletStatsReader.NONE,
                AggregationConfig.NONE,
                ServedApis.all(KubernetesRelease.DEFAULT),
                Plugins.of(plugins));
    }

    private static List<ComponentHealthReader.ComponentCheckResult> components() {
        return List.of(
                new ComponentHealthReader.ComponentCheckResult("scheduler", true, "ok"),
                new ComponentHealthReader.ComponentCheckResult(
                        "controller-manager", false, "connection refused"));
    }

    private TestServer(
            Clock clock,
            KeyValueStore store,
            ValueTransformer values,
            AdmissionConfig admission,
            WebhookCaller webhooks,
            KubeletStatsReader usage,
            AggregationConfig extensions,
            ServedApis apis,
            Plugins plugins) {
        this.store = store;
        KeyPair keys = keys();
        this.server =
                ApiServer.start(
                        new ApiServerConfig(
                                new ApiServerConfig.Storage(store, values),
                                new ApiServerConfig.Network(
                                        "10.96.0.0/16", "127.0.0.1", 6443, false),
                                ApiServerConfig.Security.of(
                                        new ServiceAccountKeys(
                                                keys.getPrivate(),
                                                keys.getPublic(),
                                                "https://kubernetes.default.svc.cluster.local")),
                                new ApiServerConfig.Backends(
                                        webhooks, usage, TestServer::components, extensions),
                                new ApiServerConfig.Features(apis, admission, plugins),
                                ApiServerConfig.Instance.EMBEDDED,
                                clock,
                                new SynchronizedRandom(42)));
        awaitReadiness();
    }

    private void awaitReadiness() {
        long end = System.nanoTime() + 60_000_000_000L;
        while (!server.readiness().stream().allMatch(HealthCheck::passed)) {
            if (System.nanoTime() > end) {
                throw new AssertionError("not ready: " + server.readiness());
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Generates an EC key pair. */
    static KeyPair keys() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A seeded, thread-safe random generator. */
    private static final class SynchronizedRandom implements RandomGenerator {
        private final SplittableRandom random;

        SynchronizedRandom(long seed) {
            random = new SplittableRandom(seed);
        }

        @Override
        public synchronized long nextLong() {
            return random.nextLong();
        }
    }

    /** A request that is sent with {@link #send}. */
    record Call(
            String method,
            String pathAndQuery,
            String contentType,
            String accept,
            String body,
            User user) {

        Call as(User other) {
            return new Call(method, pathAndQuery, contentType, accept, body, other);
        }

        Call accepting(String other) {
            return new Call(method, pathAndQuery, contentType, other, body, user);
        }

        Call typed(String other) {
            return new Call(method, pathAndQuery, other, accept, body, user);
        }
    }

    static Call call(String method, String pathAndQuery, String body) {
        return new Call(method, pathAndQuery, "application/json", "application/json", body, ADMIN);
    }

    ApiResponse send(Call call) {
        return send(call, call.body().getBytes(UTF_8));
    }

    /** Sends a request with a binary body. */
    ApiResponse send(Call call, byte[] body) {
        int questionMark = call.pathAndQuery().indexOf('?');
        String path =
                questionMark < 0
                        ? call.pathAndQuery()
                        : call.pathAndQuery().substring(0, questionMark);
        var query = query(questionMark < 0 ? "" : call.pathAndQuery().substring(questionMark + 1));
        var info = RequestInfoFactory.parse(call.method(), path, query);
        return server.serve(
                new ApiRequest(
                        call.method(),
                        info,
                        query,
                        call.accept(),
                        call.contentType(),
                        "test",
                        call.user(),
                        () -> body));
    }

    private static QueryParameters query(String text) {
        Map<String, List<String>> values = new HashMap<>();
        for (String pair : text.split("&")) {
            if (!pair.isEmpty()) {
                String[] parts = pair.split("=", 2);
                values.computeIfAbsent(parts[0], key -> new ArrayList<>())
                        .add(parts.length < 2 ? "" : URLDecoder.decode(parts[1], UTF_8));
            }
        }
        return new QueryParameters(values);
    }

    static String text(ApiResponse response) {
        var out = new ByteArrayOutputStream();
        try {
            ((ApiResponse.Document) response).content().writeTo(out);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return out.toString(UTF_8);
    }

    static ObjectNode tree(ApiResponse response) {
        return Json.parseObject(text(response).getBytes(UTF_8));
    }

    static int code(ApiResponse response) {
        return ((ApiResponse.Document) response).code();
    }

    ObjectNode get(String path) {
        return tree(send(call("GET", path, "")));
    }

    ObjectNode post(String path, String body) {
        return tree(send(call("POST", path, body)));
    }

    ObjectNode put(String path, JsonNode body) {
        return tree(send(call("PUT", path, body.toString())));
    }

    ObjectNode merge(String path, String body) {
        return tree(send(call("PATCH", path, body).typed("application/merge-patch+json")));
    }

    ObjectNode delete(String path) {
        return tree(send(call("DELETE", path, "")));
    }

    /** Sends a request that must fail and returns its exception. */
    ApiException failure(Call call) {
        try {
            send(call);
        } catch (ApiException e) {
            return e;
        }
        throw new AssertionError(call + " did not fail");
    }

    @Override
    public void close() {
        server.close();
        store.close();
    }
}
