package dev.kaptan.controller.resourceclaim;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.loop.ControllerContext;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimTemplate;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives Pods the claims that they ask for by templates, and tells their names in {@code
 * status.resourceClaimStatuses}.
 */
final class PodResourceClaimCreator {

    private static final PatchContext STRATEGIC = PatchContext.of(PatchType.STRATEGIC_MERGE);

    private final ControllerContext context;
    private final Store<ResourceClaim> claims;
    private final Store<ResourceClaimTemplate> templates;
    private final ResourceClaimWriter writer;

    /**
     * Names of claims made, by uid and entry of their Pods: the mirror may lag behind when the
     * Pod's status could not be written, and a second claim would take devices for nothing.
     */
    private final Map<String, String> made = new ConcurrentHashMap<>();

    /**
     * @param claims with the index {@link CacheIndex#CONTROLLER}
     */
    PodResourceClaimCreator(
            ControllerContext context,
            Store<ResourceClaim> claims,
            Store<ResourceClaimTemplate> templates,
            ResourceClaimWriter writer) {
        this.context = context;
        this.claims = claims;
        this.templates = templates;
        this.writer = writer;
    }

    /** Makes what is missing. A Pod that runs already is entered into claims that it needs. */
    ReconcileResult ensure(Pod pod) {
        var named = new ArrayList<Map<String, String>>();
        for (PodResourceClaimEntry entry : PodResourceClaimEntry.of(pod)) {
            if (entry.generated() && !isThere(pod, entry)) {
                String name = nameOf(pod, entry);
                if (name == null) {
                    return ReconcileResult.retry();
                }
                if (!name.equals(entry.claim())) {
                    named.add(Map.of("name", entry.name(), "resourceClaimName", name));
                }
            }
        }
        if (!named.isEmpty()) {
            tell(pod, named);
        } else if (pod.getSpec().getNodeName() != null && !pod.getSpec().getNodeName().isEmpty()) {
            reserve(pod);
        }
        return ReconcileResult.done();
    }

    /** The Pod is gone, and so is what is known of it. */
    void forget(Pod pod) {
        for (PodResourceClaim entry : pod.getSpec().getResourceClaims()) {
            made.remove(key(pod, entry.getName()));
        }
    }

    private static String key(Pod pod, String entry) {
        return pod.getMetadata().getUid() + "/" + entry;
    }

    private boolean isThere(Pod pod, PodResourceClaimEntry entry) {
        var claim = claim(pod, entry.claim());
        if (claim != null) {
            made.remove(key(pod, entry.name()));
        }
        return claim != null && OwnerReferences.controls(pod, claim);
    }

    private @Nullable ResourceClaim claim(Pod pod, @Nullable String name) {
        return name == null ? null : claims.get(pod.getMetadata().getNamespace(), name);
    }

    /** The name of a claim that was made before, or of a new one; null if none can be made. */
    private @Nullable String nameOf(Pod pod, PodResourceClaimEntry entry) {
        var before =
                claims.by(CacheIndex.CONTROLLER, pod.getMetadata().getUid()).stream()
                        .filter(claim -> GeneratedResourceClaims.isFor(entry.name(), claim))
                        .filter(claim -> !OwnerReferences.terminating(claim))
                        .findFirst();
        if (before.isPresent()) {
            return before.get().getMetadata().getName();
        }
        String key = key(pod, entry.name());
        String unseen = made.get(key);
        if (unseen != null && exists(pod, unseen)) {
            return unseen;
        }
        String name = make(pod, entry.name());
        if (name != null) {
            made.put(key, name);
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

    private @Nullable String make(Pod pod, String entry) {
        String wanted = templateOf(pod, entry);
        var template = templates.get(pod.getMetadata().getNamespace(), wanted);
        if (template == null) {
            fail(
                    pod,
                    entry,
                    "resource claim template \"%1$s\": resourceclaimtemplate.resource.k8s.io \"%1$s\" not found"
                            .formatted(wanted));
            return null;
        }
        try {
            var claim = GeneratedResourceClaims.of(pod, entry, template);
            return context.client().resource(claim).create().getMetadata().getName();
        } catch (KubernetesClientException refused) {
            fail(pod, entry, "create ResourceClaim : " + FailureMessage.of(refused));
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

    private void tell(Pod pod, List<Map<String, String>> named) {
        var body =
                Map.of(
                        "metadata",
                        Map.of("uid", pod.getMetadata().getUid()),
                        "status",
                        Map.of("resourceClaimStatuses", named));
        String patch = context.client().getKubernetesSerialization().asJson(body);
        var told = context.client().resource(pod).status().patch(STRATEGIC, patch);
    }

    /** Needed for Pods that no scheduler placed; it enters all others itself. */
    private void reserve(Pod pod) {
        for (PodResourceClaimEntry entry : PodResourceClaimEntry.of(pod)) {
            var claim = claim(pod, entry.claim());
            if (claim != null
                    && !OwnerReferences.terminating(claim)
                    && (!entry.generated() || OwnerReferences.controls(pod, claim))
                    && ResourceClaimPlan.isAllocated(claim)
                    && ClaimReservations.mayAdd(claim, pod.getMetadata().getUid())) {
                writer.reserve(claim, pod);
            }
        }
    }
}
