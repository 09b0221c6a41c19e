package dev.kaptan.controller.resourceclaim;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimTemplate;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates the ResourceClaims that a Pod requests through templates, and records their names in
 * {@code status.resourceClaimStatuses}.
 */
final class PodResourceClaimCreator {

    private static final PatchContext APPLY =
            new PatchContext.Builder()
                    .withPatchType(PatchType.SERVER_SIDE_APPLY)
                    .withFieldManager("ResourceClaimController")
                    .withForce(true)
                    .build();

    private final ManagerContext context;
    private final Store<ResourceClaim> claims;
    private final Store<ResourceClaimTemplate> templates;
    private final ResourceClaimWriter writer;

    /**
     * The names of created claims, by Pod UID and {@code spec.resourceClaims} entry. Prevents a
     * duplicate claim if the Pod's status write fails while the informer cache is stale.
     */
    private final Map<String, String> created = new ConcurrentHashMap<>();

    /** Creates an instance. The claim store must have the {@link CacheIndex#CONTROLLER} index. */
    PodResourceClaimCreator(
            ManagerContext context,
            Store<ResourceClaim> claims,
            Store<ResourceClaimTemplate> templates,
            ResourceClaimWriter writer) {
        this.context = context;
        this.claims = claims;
        this.templates = templates;
        this.writer = writer;
    }

    /**
     * Creates the Pod's missing claims. If the Pod is already bound to a node, also reserves its
     * claims for it.
     */
    ReconcileResult ensure(Pod pod) {
        var named = new ArrayList<Map<String, String>>();
        for (PodResourceClaimEntry entry : PodResourceClaimEntry.of(pod)) {
            if (entry.generated() && !hasClaim(pod, entry)) {
                String name = findOrCreate(pod, entry);
                if (name == null) {
                    return ReconcileResult.retry();
                }
                if (!name.equals(entry.claim())) {
                    named.add(Map.of("name", entry.name(), "resourceClaimName", name));
                }
            }
        }
        if (!named.isEmpty()) {
            patchPodStatus(pod, named);
        } else if (pod.getSpec().getNodeName() != null && !pod.getSpec().getNodeName().isEmpty()) {
            reserve(pod);
        }
        return ReconcileResult.done();
    }

    /** Forgets the names of the claims that were created for a deleted Pod. */
    void forget(Pod pod) {
        for (PodResourceClaim entry : pod.getSpec().getResourceClaims()) {
            created.remove(key(pod, entry.getName()));
        }
    }

    private static String key(Pod pod, String entry) {
        return pod.getMetadata().getUid() + "/" + entry;
    }

    private boolean hasClaim(Pod pod, PodResourceClaimEntry entry) {
        var claim = claim(pod, entry.claim());
        if (claim != null) {
            created.remove(key(pod, entry.name()));
        }
        return claim != null && OwnerReferences.controls(pod, claim);
    }

    private @Nullable ResourceClaim claim(Pod pod, @Nullable String name) {
        return name == null ? null : claims.get(pod.getMetadata().getNamespace(), name);
    }

    /** Returns the name of an existing or newly created claim; null if none can be created. */
    private @Nullable String findOrCreate(Pod pod, PodResourceClaimEntry entry) {
        var before =
                claims.byIndex(CacheIndex.CONTROLLER, pod.getMetadata().getUid()).stream()
                        .filter(claim -> ResourceClaimFactory.isFor(entry.name(), claim))
                        .filter(claim -> !OwnerReferences.isTerminating(claim))
                        .findFirst();
        if (before.isPresent()) {
            return before.get().getMetadata().getName();
        }
        String key = key(pod, entry.name());
        String unseen = created.get(key);
        if (unseen != null && exists(pod, unseen)) {
            return unseen;
        }
        String name = createClaim(pod, entry.name());
        if (name != null) {
            created.put(key, name);
        }
        return name;
    }

    private boolean exists(Pod pod, String claim) {
        return context.client()
                        .resources(ResourceClaim.class)
                        .inNamespace(pod.getMetadata().getNamespace())
                        .withName(claim)
                        .get()
                != null;
    }

    private @Nullable String createClaim(Pod pod, String entry) {
        String desired = templateOf(pod, entry);
        var template = templates.get(pod.getMetadata().getNamespace(), desired);
        if (template == null) {
            fail(
                    pod,
                    entry,
                    "resource claim template \"%1$s\": resourceclaimtemplate.resource.k8s.io \"%1$s\" not found"
                            .formatted(desired));
            return null;
        }
        try {
            var claim = ResourceClaimFactory.of(pod, entry, template, context.release().get());
            return context.client().resource(claim).create().getMetadata().getName();
        } catch (KubernetesClientException rejected) {
            fail(pod, entry, "create ResourceClaim : " + FailureMessage.of(rejected));
            return null;
        }
    }

    private static String templateOf(Pod pod, String entry) {
        return pod.getSpec().getResourceClaims().stream()
                .filter(each -> entry.equals(each.getName()))
                .map(PodResourceClaim::getResourceClaimTemplateName)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
    }

    private void fail(Pod pod, String entry, String why) {
        context.events()
                .warning(
                        pod,
                        "FailedResourceClaimCreation",
                        "PodResourceClaim %s: %s".formatted(entry, why));
    }

    /** Applies the new entries together with the earlier ones, which would otherwise be removed. */
    private void patchPodStatus(Pod pod, List<Map<String, String>> named) {
        var entries = new LinkedHashMap<String, Object>();
        if (pod.getStatus() != null) {
            pod.getStatus()
                    .getResourceClaimStatuses()
                    .forEach(each -> entries.put(each.getName(), each));
        }
        named.forEach(each -> entries.put(each.get("name"), each));
        var metadata =
                Map.of("name", pod.getMetadata().getName(), "uid", pod.getMetadata().getUid());
        var body =
                Map.of(
                        "apiVersion",
                        "v1",
                        "kind",
                        "Pod",
                        "metadata",
                        metadata,
                        "status",
                        Map.of("resourceClaimStatuses", entries.values()));
        String patch = context.client().getKubernetesSerialization().asJson(body);
        var reported = context.client().resource(pod).status().patch(APPLY, patch);
    }

    /** Reserves allocated claims for a Pod that bypassed the scheduler. */
    private void reserve(Pod pod) {
        for (PodResourceClaimEntry entry : PodResourceClaimEntry.of(pod)) {
            var claim = claim(pod, entry.claim());
            if (claim != null
                    && !OwnerReferences.isTerminating(claim)
                    && (!entry.generated() || OwnerReferences.controls(pod, claim))
                    && ResourceClaimPlan.isAllocated(claim)
                    && ClaimReservations.mayAdd(claim, pod.getMetadata().getUid())) {
                writer.reserve(claim, pod);
            }
        }
    }
}
