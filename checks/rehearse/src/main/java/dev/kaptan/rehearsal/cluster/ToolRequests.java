package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.intercept.ClientRequest;
import dev.kaptan.cluster.intercept.RequestInterceptor;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Transition;
import dev.kaptan.rehearsal.tool.HelmRelease;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Observes one run of Helm or kubectl: what the server refuses, and what Helm stores. Thread-safe.
 */
public final class ToolRequests implements RequestInterceptor {

    private final ApiAccess api;
    private final Assumptions assumptions;
    private final PodBehavior pods;
    private final String releasePrefix;
    private final AtomicLong writes = new AtomicLong();
    private final Map<ObjectRef, Transition.Rejection> rejections = new ConcurrentSkipListMap<>();
    private volatile @Nullable List<Manifest> manifests;

    /**
     * @param manifests those that the tool applies; null if only Helm's Secret tells
     */
    ToolRequests(
            ApiAccess api,
            Assumptions assumptions,
            PodBehavior pods,
            String release,
            @Nullable List<Manifest> manifests) {
        this.api = api;
        this.assumptions = assumptions;
        this.pods = pods;
        this.manifests = manifests;
        releasePrefix = HelmRelease.secretPrefix(release);
    }

    /** Returns the number of requests so far that were meant to change something. */
    public long writes() {
        return writes.get();
    }

    public List<Transition.Rejection> rejections() {
        return List.copyOf(rejections.values());
    }

    /** Returns null if Helm has failed before it tried to store the release. */
    public @Nullable List<Manifest> manifests() {
        return manifests;
    }

    @Override
    public ApiResponse intercept(ClientRequest request, Next next) throws InterruptedException {
        var info = request.info();
        var name = request.name();
        var namespace = info.resource().equals("namespaces") ? "" : info.namespace();
        assumptions.withdraw(info.resource(), namespace, name);
        if (!request.changesObject()) {
            return next.proceed();
        }
        writes.incrementAndGet();
        pods.delayReadiness(true);
        if (manifests == null
                && info.verb().equals("create")
                && info.resource().equals("secrets")
                && name.startsWith(releasePrefix)) {
            manifests = HelmRelease.manifests(request.body());
        }
        try {
            return proceedInNamespace(
                    next,
                    namespace,
                    () -> new ObjectRef(info.apiGroup(), api.kindOf(info), namespace, name));
        } catch (ApiException rejection) {
            if (!isExpected(info, rejection)) {
                var ref = new ObjectRef(info.apiGroup(), api.kindOf(info), namespace, name);
                var details = rejection.status().details();
                rejections.putIfAbsent(
                        ref,
                        new Transition.Rejection(
                                ref,
                                String.valueOf(rejection.getMessage()),
                                details == null ? List.of() : details.causes()));
            }
            throw rejection;
        }
    }

    /** Supplies a missing namespace, unless a manifest has it. */
    private ApiResponse proceedInNamespace(Next next, String namespace, Supplier<ObjectRef> object)
            throws InterruptedException {
        try {
            return next.proceed();
        } catch (ApiException rejection) {
            if (!("namespaces \"" + namespace + "\" not found").equals(rejection.getMessage())
                    || Objects.requireNonNullElse(manifests, List.<Manifest>of()).stream()
                            .anyMatch(each ->
                                    each.kind().equals("Namespace")
                                            && each.name().equals(namespace))) {
                throw rejection;
            }
            assumptions.addNamespace(namespace, object.get());
            return next.proceed();
        }
    }

    /**
     * The tools delete hooks that may not exist, create CRDs that may, and retry a stale update.
     */
    private static boolean isExpected(RequestInfo info, ApiException rejection) {
        return (info.verb().equals("delete")
                        && rejection.code() == HttpURLConnection.HTTP_NOT_FOUND)
                || (rejection.reason().equals("AlreadyExists")
                        && info.resource().matches("namespaces|customresourcedefinitions"))
                || String.valueOf(rejection.getMessage()).contains("the object has been modified");
    }
}
