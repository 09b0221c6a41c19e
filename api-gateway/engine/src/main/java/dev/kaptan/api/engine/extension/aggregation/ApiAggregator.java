package dev.kaptan.api.engine.extension.aggregation;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.api.engine.endpoints.discovery.AggregatedGroupVersion;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.write.ObjectDeleter;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.storage.cache.CacheSyncLoop;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.ObjectSelection;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.builtin.extension.ApiServiceStrategy;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.service.ObjectIsolation;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Watches APIServices and determines which requests go to an extension API server. */
public final class ApiAggregator implements AutoCloseable {

    private static final Duration RESYNC_PERIOD = Duration.ofMinutes(10);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private static final Comparator<AggregatedGroupVersion> HIGHEST_PRIORITY_FIRST =
            Comparator.comparingInt(AggregatedGroupVersion::groupPriority)
                    .reversed()
                    .thenComparing(AggregatedGroupVersion::group)
                    .thenComparing(
                            Comparator.comparingInt(AggregatedGroupVersion::versionPriority)
                                    .reversed());

    private final ServedResource apiServices;
    private final ApiServiceEndpointResolver services;
    private final ApiServiceWriter writer;
    private final ExtensionServerInvoker caller;
    private final CrdRegistrationController crdRegistration;
    private final CacheSyncLoop syncLoop;
    private final ObjectIsolation<String> isolation = ObjectIsolation.logging("APIService");

    /**
     * The monitors of remote APIServices by group version path. The map is replaced, never
     * modified.
     */
    private volatile Map<String, ApiServiceMonitor> remote = Map.of();

    private volatile List<AggregatedGroupVersion> versions = List.of();

    public ApiAggregator(
            ResourceRegistry registry,
            WritePipeline pipeline,
            ObjectDeleter deletion,
            ExtensionServerInvoker caller,
            Clock clock) {
        var resources = registry.current();
        this.apiServices = resources.require("apiregistration.k8s.io", "v1", "apiservices");
        this.services = new ApiServiceEndpointResolver(resources);
        this.writer = new ApiServiceWriter(apiServices, pipeline, deletion, clock);
        this.caller = caller;
        this.crdRegistration = new CrdRegistrationController(registry, apiServices, writer);
        this.syncLoop =
                new CacheSyncLoop(
                        "APIServices",
                        () ->
                                apiServices
                                        .cache()
                                        .watch(ObjectSelection.all(apiServices.prefix("")), 0),
                        () -> {
                            reconcile();
                            reportLocal();
                            return isolation.endSync() ? RESYNC_PERIOD : RETRY_DELAY;
                        });
    }

    /** Loads all existing APIServices, then watches them for changes. */
    public void start() {
        reconcile();
        syncLoop.start();
        crdRegistration.start();
    }

    /**
     * Returns the target for a request that an extension server handles, or null for all other
     * requests.
     */
    public @Nullable ApiResponse route(RequestInfo request) {
        Map<String, ApiServiceMonitor> known = remote;
        if (known.isEmpty() || request.apiVersion().isEmpty()) {
            return null;
        }
        var service = known.get("/apis/" + request.apiGroup() + "/" + request.apiVersion());
        if (service == null) {
            return null;
        }
        var server = service.server();
        return server == null ? unavailable() : server;
    }

    private static Document unavailable() {
        byte[] text = "service unavailable\n".getBytes(US_ASCII);
        return new Document(
                503, "text/plain; charset=utf-8", Content.of(text), List.of(), Map.of());
    }

    /**
     * Returns the state of the aggregated group versions. The same list instance is returned until
     * it changes.
     */
    public List<AggregatedGroupVersion> versions() {
        return versions;
    }

    /** Starts monitoring new and changed APIServices, and stops monitoring deleted ones. */
    private void reconcile() {
        Map<String, ApiServiceMonitor> before = remote;
        Map<String, ApiServiceMonitor> now = new HashMap<>();
        for (CachedObject object : apiServices.cache().any().all(apiServices.prefix(""))) {
            RemoteApiServiceSpec api =
                    isolation.call(object.key(), () -> RemoteApiServiceSpec.of(object.tree()));
            if (api != null) {
                ApiServiceMonitor known = before.get(api.path());
                now.put(
                        api.path(),
                        known != null && known.api().equals(api) ? known : follower(api));
            }
        }
        remote = Map.copyOf(now);
        before.values().stream()
                .filter(each -> now.get(each.api().path()) != each)
                .forEach(ApiServiceMonitor::close);
        now.values().stream()
                .filter(each -> before.get(each.api().path()) != each)
                .forEach(ApiServiceMonitor::start);
        publishVersions();
    }

    /** Sets the Available condition on APIServices that this server serves itself. */
    private void reportLocal() {
        for (CachedObject object : apiServices.cache().any().all(apiServices.prefix(""))) {
            isolation.run(
                    object.key(),
                    () -> {
                        ObjectNode apiService = object.tree();
                        if (RemoteApiServiceSpec.of(apiService) == null
                                && !ApiServiceStrategy.LOCAL.isPresentIn(apiService)) {
                            writer.report(
                                    MetadataFields.name(apiService), ApiServiceStrategy.LOCAL);
                        }
                    });
        }
    }

    private ApiServiceMonitor follower(RemoteApiServiceSpec api) {
        return new ApiServiceMonitor(
                api,
                services,
                new ExtensionDiscoveryCheck(caller, api),
                condition -> writer.report(api.name(), condition),
                this::publishVersions);
    }

    private synchronized void publishVersions() {
        List<AggregatedGroupVersion> now =
                remote.values().stream()
                        .map(ApiServiceMonitor::version)
                        .sorted(HIGHEST_PRIORITY_FIRST)
                        .toList();
        if (!now.equals(versions)) {
            versions = now;
        }
    }

    @Override
    public void close() {
        syncLoop.close();
        crdRegistration.close();
        remote.values().forEach(ApiServiceMonitor::close);
    }
}
