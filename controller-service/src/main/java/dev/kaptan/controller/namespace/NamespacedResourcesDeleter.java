package dev.kaptan.controller.namespace;

import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.dynamic.ApiResource;
import dev.kaptan.controller.dynamic.DiscoveryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ParallelWriteExecutor;
import dev.kaptan.controller.loop.ParallelWriteExecutor.Result;

import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** Deletes the objects in a namespace, Pods first, and counts those that remain. */
final class NamespacedResourcesDeleter {
    private static final String BACKGROUND = "{\"propagationPolicy\":\"Background\"}";

    private final DynamicClient client;
    private final ParallelWriteExecutor executor;
    private final String namespace;

    NamespacedResourcesDeleter(
            DynamicClient client, ParallelWriteExecutor executor, String namespace) {
        this.client = client;
        this.executor = executor;
        this.namespace = namespace;
    }

    /** Deletes the objects of all resources. Only this can show that the namespace is empty. */
    NamespaceDeletionResult removeAll(DiscoveryClient.DiscoveredResources found)
            throws InterruptedException {
        var byPods =
                found.resources().stream()
                        .filter(each -> each.namespaced() && each.verbs().contains("delete"))
                        .filter(each -> !isEventsAlias(each))
                        .collect(Collectors.partitioningBy(each -> isCore(each, "pods")));
        var pods = remove(byPods.getOrDefault(true, List.of()), found.failed(), false);
        // Delete other objects only after all Pods are gone, so that Pods do not outlive their
        // NetworkPolicies (KEP-5080).
        return pods.remaining().isEmpty() && pods.failures().isEmpty()
                ? remove(byPods.getOrDefault(false, List.of()), found.failed(), false)
                : pods;
    }

    /** Checks only the resources that had objects left after an earlier attempt. */
    NamespaceDeletionResult removeRemaining(NamespaceDeletionResult earlier)
            throws InterruptedException {
        return remove(List.copyOf(earlier.remaining().keySet()), List.of(), true);
    }

    /**
     * The core group serves the same Events, and two concurrent deletions would double the work.
     */
    private static boolean isEventsAlias(ApiResource resource) {
        return resource.plural().equals("events") && resource.group().equals("events.k8s.io");
    }

    private static boolean isCore(ApiResource resource, String plural) {
        return resource.plural().equals(plural) && resource.group().isEmpty();
    }

    private NamespaceDeletionResult remove(
            List<ApiResource> resources, List<String> undiscovered, boolean again)
            throws InterruptedException {
        var results =
                executor.runAll(
                        resources.stream()
                                .<Callable<List<PartialObjectMetadata>>>map(
                                        each -> () -> remove(each, again))
                                .toList());
        var remaining = new HashMap<ApiResource, Integer>();
        var finalizers = new HashMap<String, Integer>();
        var failures = new ArrayList<String>();
        for (int i = 0; i < resources.size(); i++) {
            switch (results.get(i)) {
                case Result.Succeeded<List<PartialObjectMetadata>>(var left) -> {
                    for (var object : left) {
                        remaining.merge(resources.get(i), 1, Integer::sum);
                        object.getMetadata()
                                .getFinalizers()
                                .forEach(each -> finalizers.merge(each, 1, Integer::sum));
                    }
                }
                case Result.Failed<List<PartialObjectMetadata>>(var cause) ->
                        failures.add(
                                NamespaceDeletionResult.name(resources.get(i))
                                        + ": "
                                        + FailureMessage.of(cause));
            }
        }
        return new NamespaceDeletionResult(remaining, finalizers, undiscovered, failures);
    }

    /** Deletes the objects of one resource and returns those that remain. */
    private List<PartialObjectMetadata> remove(ApiResource resource, boolean again)
            throws InterruptedException {
        var path = resource.path(namespace);
        try {
            var objects = client.list(path);
            // A list omits the Secrets that cannot be decrypted.
            if (again
                    ? objects.stream().allMatch(NamespacedResourcesDeleter::awaitsFinalizers)
                    : objects.isEmpty() && !isCore(resource, "secrets")) {
                return objects;
            }
            delete(resource, path, objects);
            return client.list(path);
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                    || rejected.getCode() == HttpURLConnection.HTTP_BAD_METHOD) {
                return List.of();
            }
            throw rejected;
        }
    }

    private static boolean awaitsFinalizers(PartialObjectMetadata object) {
        return OwnerReferences.isTerminating(object)
                && !object.getMetadata().getFinalizers().isEmpty();
    }

    private void delete(ApiResource resource, String path, List<PartialObjectMetadata> objects)
            throws InterruptedException {
        if (resource.verbs().contains("deletecollection")) {
            client.delete(path, BACKGROUND);
            return;
        }
        for (var object : objects) {
            client.delete(resource.path(namespace, object.getMetadata().getName()), BACKGROUND);
        }
    }
}
