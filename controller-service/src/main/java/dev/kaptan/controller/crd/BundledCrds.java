package dev.kaptan.controller.crd;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.loop.BuiltInObjects;

import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Kinds of one group that come with the cluster. One that it has already, in whatever release, is
 * left alone.
 */
public final class BundledCrds {

    /**
     * Later applications of a project's own files by {@code kubectl apply --server-side} count as
     * changes of the same manager, and so meet no conflict.
     */
    private static final String MANAGER = "kubectl";

    private final KubernetesClient client;
    private final String group;
    private final List<String> versions;
    private final List<String> kinds;
    private final Function<String, CustomResourceDefinition> definition;

    /**
     * @param versions in which any of the kinds may be served
     * @param kinds their plural names
     * @param definition of a kind, by that name
     */
    public BundledCrds(
            KubernetesClient client,
            String group,
            List<String> versions,
            List<String> kinds,
            Function<String, CustomResourceDefinition> definition) {
        this.client = client;
        this.group = group;
        this.versions = List.copyOf(versions);
        this.kinds = List.copyOf(kinds);
        this.definition = definition;
    }

    /**
     * Makes those that are missing.
     *
     * @return whether all kinds are served
     */
    public boolean ensure() {
        var served = served();
        var missing = kinds.stream().filter(kind -> !served.contains(kind)).toList();
        for (var kind : missing) {
            var known =
                    client.apiextensions()
                            .v1()
                            .customResourceDefinitions()
                            .withName(kind + "." + group);
            if (known.get() == null) {
                var made =
                        client.resource(definition.apply(kind))
                                .fieldManager(MANAGER)
                                .serverSideApply();
            }
        }
        return missing.isEmpty();
    }

    /**
     * Queues a key some seconds after each deletion of one of the CRDs, to call {@link #ensure}.
     */
    public <K> void afterDeletion(SharedInformers informers, WorkQueue<K> queue, K key) {
        var names = kinds.stream().map(kind -> kind + "." + group).toList();
        BuiltInObjects.afterDeletion(
                informers.of(
                        WatchedResource.metadata("apiextensions.k8s.io/v1", "customresourcedefinitions")),
                names::contains,
                queue,
                key);
    }

    private Set<String> served() {
        return versions.stream()
                .map(version -> client.getApiResources(group + "/" + version))
                .filter(list -> list != null)
                .flatMap(list -> list.getResources().stream())
                .map(APIResource::getName)
                .collect(Collectors.toSet());
    }

    /** Reads the definition {@code KIND.yaml} beside a class. */
    public static CustomResourceDefinition read(
            Class<?> beside, String kind, KubernetesSerialization serialization) {
        try (InputStream in = beside.getResourceAsStream(kind + ".yaml")) {
            return serialization.unmarshal(in, CustomResourceDefinition.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
