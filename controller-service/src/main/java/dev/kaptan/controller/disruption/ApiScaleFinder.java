package dev.kaptan.controller.disruption;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.connect.InvalidNameException;
import dev.kaptan.client.connect.PathSegments;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.loop.ManagerContext;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.function.Function;

/**
 * Reads the scale of built-in kinds from informer caches, and of other kinds from the API server.
 */
final class ApiScaleFinder implements ScaleFinder {
    private final KubernetesClient client;
    private final Informer<Deployment> deployments;
    private final Informer<ReplicaSet> replicaSets;
    private final Informer<StatefulSet> statefulSets;
    private final Informer<ReplicationController> controllers;

    ApiScaleFinder(ManagerContext context) {
        client = context.client();
        deployments = context.informers().of(Deployment.class);
        replicaSets = context.informers().of(ReplicaSet.class);
        statefulSets = context.informers().of(StatefulSet.class);
        controllers = context.informers().of(ReplicationController.class);
    }

    @Override
    public @Nullable ControllerScale of(String namespace, OwnerReference controller) {
        return switch (controller.getApiVersion() + "/" + controller.getKind()) {
            case "apps/v1/ReplicaSet" -> ofReplicaSet(namespace, controller);
            case "apps/v1/StatefulSet" ->
                    of(statefulSets, namespace, controller, set -> set.getSpec().getReplicas());
            case "v1/ReplicationController" ->
                    of(controllers, namespace, controller, each -> each.getSpec().getReplicas());
            default -> fetch(namespace, controller);
        };
    }

    private static <T extends HasMetadata> @Nullable ControllerScale of(
            Informer<T> informer,
            String namespace,
            OwnerReference reference,
            Function<T, @Nullable Integer> replicas) {
        var owner = informer.store().get(namespace, reference.getName());
        if (owner == null || !owner.getMetadata().getUid().equals(reference.getUid())) {
            return null;
        }
        Integer desired = replicas.apply(owner);
        return new ControllerScale(reference.getUid(), desired == null ? 1 : desired);
    }

    private @Nullable ControllerScale ofReplicaSet(String namespace, OwnerReference reference) {
        var set = replicaSets.store().get(namespace, reference.getName());
        var above = set == null ? null : OwnerReferences.controllerOf(set);
        return above != null && above.getKind().equals("Deployment")
                ? of(deployments, namespace, above, each -> each.getSpec().getReplicas())
                : of(replicaSets, namespace, reference, each -> each.getSpec().getReplicas());
    }

    private @Nullable ControllerScale fetch(String namespace, OwnerReference controller) {
        try {
            return request(namespace, controller);
        } catch (InvalidNameException invalid) {
            return null; // no controller can have that name or API version
        }
    }

    private @Nullable ControllerScale request(String namespace, OwnerReference controller) {
        var version = controller.getApiVersion();
        var resources = client.getApiResources(version);
        if (resources == null) {
            return null;
        }
        var plural =
                resources.getResources().stream()
                        .filter(each -> each.getKind().equals(controller.getKind()))
                        .map(each -> each.getName())
                        .filter(name -> !name.contains("/"))
                        .findFirst()
                        .orElse(null);
        if (plural == null) {
            return null;
        }
        var path = plural + "/scale";
        if (resources.getResources().stream().noneMatch(each -> each.getName().equals(path))) {
            int slash = version.indexOf('/');
            throw new NoScaleException(
                    slash < 0 ? plural : plural + "." + version.substring(0, slash));
        }
        var text =
                client.raw(
                        "%s/%s/namespaces/%s/%s/%s/scale"
                                .formatted(
                                        version.contains("/") ? "/apis" : "/api",
                                        version,
                                        namespace,
                                        plural,
                                        PathSegments.encode(controller.getName())));
        if (text == null) {
            return null;
        }
        var scale =
                client.getKubernetesSerialization()
                        .unmarshal(text, GenericKubernetesResource.class);
        return scale.getAdditionalProperties().get("spec") instanceof Map<?, ?> spec
                        && spec.get("replicas") instanceof Number replicas
                ? new ControllerScale(controller.getUid(), replicas.intValue())
                : new ControllerScale(controller.getUid(), 0);
    }
}
