package dev.kaptan.api.engine.aggregation;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.api.engine.cache.CachedObject;
import dev.kaptan.api.engine.cache.ChangeFollower;
import dev.kaptan.api.engine.cache.Selection;
import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.request.ApiResponse.Content;
import dev.kaptan.api.engine.request.ApiResponse.Document;
import dev.kaptan.api.engine.request.RequestInfo;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.ResourceRegistry;
import dev.kaptan.api.engine.write.ObjectDeletion;
import dev.kaptan.api.engine.write.WritePipeline;
import dev.kaptan.api.model.builtin.extension.ApiServiceStrategy;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows the APIServices, and knows which requests go to the Service of one. */
public final class Aggregation implements AutoCloseable {

    private static final Duration IDLE = Duration.ofMinutes(10);

    private static final Comparator<RemoteVersion> MOST_IMPORTANT_FIRST =
            Comparator.comparingInt(RemoteVersion::groupPriority)
                    .reversed()
                    .thenComparing(RemoteVersion::group)
                    .thenComparing(
                            Comparator.comparingInt(RemoteVersion::versionPriority).reversed());

    private final Resource apiServices;
    private final ServiceLookup services;
    private final ApiServiceWriter writer;
    private final ExtensionCaller caller;
    private final CustomApiRegistration custom;
    private final ChangeFollower follower;

    /** By the path of the version; replaced as a whole. */
    private volatile Map<String, RemoteFollower> remote = Map.of();

    private volatile List<RemoteVersion> versions = List.of();

    public Aggregation(
            ResourceRegistry registry,
            WritePipeline pipeline,
            ObjectDeletion deletion,
            ExtensionCaller caller,
            Clock clock) {
        var resources = registry.current();
        this.apiServices = resources.require("apiregistration.k8s.io", "v1", "apiservices");
        this.services = new ServiceLookup(resources);
        this.writer = new ApiServiceWriter(apiServices, pipeline, deletion, clock);
        this.caller = caller;
        this.custom = new CustomApiRegistration(registry, apiServices, writer);
        this.follower =
                new ChangeFollower(
                        "APIServices",
                        () -> apiServices.cache().watch(Selection.all(apiServices.prefix("")), 0),
                        () -> {
                            reconcile();
                            reportLocal();
                            return IDLE;
                        });
    }

    /** Knows all APIServices that are there, and follows their changes from then on. */
    public void start() {
        reconcile();
        follower.start();
        custom.start();
    }

    /** Where a request goes that another server answers; null for all others. */
    public @Nullable ApiResponse answer(RequestInfo request) {
        Map<String, RemoteFollower> known = remote;
        if (known.isEmpty() || request.apiVersion().isEmpty()) {
            return null;
        }
        var follower = known.get("/apis/" + request.apiGroup() + "/" + request.apiVersion());
        if (follower == null) {
            return null;
        }
        var server = follower.server();
        return server == null ? unavailable() : server;
    }

    private static Document unavailable() {
        byte[] text = "service unavailable\n".getBytes(US_ASCII);
        return new Document(
                503, "text/plain; charset=utf-8", Content.of(text), List.of(), Map.of());
    }

    /** What is known of the versions that others answer; the same list until that changes. */
    public List<RemoteVersion> versions() {
        return versions;
    }

    /** Begins to look after new and changed APIServices, and ends with those that are gone. */
    private void reconcile() {
        Map<String, RemoteFollower> before = remote;
        Map<String, RemoteFollower> now = new HashMap<>();
        for (CachedObject object : apiServices.cache().any().all(apiServices.prefix(""))) {
            RemoteApi api = RemoteApi.of(object.tree());
            if (api != null) {
                RemoteFollower known = before.get(api.path());
                now.put(
                        api.path(),
                        known != null && known.api().equals(api) ? known : follower(api));
            }
        }
        remote = Map.copyOf(now);
        before.values().stream()
                .filter(each -> now.get(each.api().path()) != each)
                .forEach(RemoteFollower::close);
        now.values().stream()
                .filter(each -> before.get(each.api().path()) != each)
                .forEach(RemoteFollower::start);
        describe();
    }

    /** An APIService whose Service was taken away is this server's own again. */
    private void reportLocal() {
        for (CachedObject object : apiServices.cache().any().all(apiServices.prefix(""))) {
            ObjectNode apiService = object.tree();
            if (RemoteApi.of(apiService) == null && !ApiServiceStrategy.LOCAL.isIn(apiService)) {
                writer.report(Meta.name(apiService), ApiServiceStrategy.LOCAL);
            }
        }
    }

    private RemoteFollower follower(RemoteApi api) {
        return new RemoteFollower(
                api,
                services,
                new ServerCheck(caller, api),
                condition -> writer.report(api.name(), condition),
                this::describe);
    }

    private synchronized void describe() {
        List<RemoteVersion> now =
                remote.values().stream()
                        .map(RemoteFollower::version)
                        .sorted(MOST_IMPORTANT_FIRST)
                        .toList();
        if (!now.equals(versions)) {
            versions = now;
        }
    }

    @Override
    public void close() {
        follower.close();
        custom.close();
        remote.values().forEach(RemoteFollower::close);
    }
}
