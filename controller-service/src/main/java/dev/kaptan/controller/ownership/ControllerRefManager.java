package dev.kaptan.controller.ownership;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the objects of one kind that an owner controls, and adopts or releases objects as their
 * labels start or stop matching. The counterpart of upstream's {@code ControllerRefManager}.
 */
public final class ControllerRefManager<T extends HasMetadata> {
    /**
     * Indexes objects without a controller by namespace, so that adoption need not scan all
     * objects.
     */
    private static final String ORPHANS = "orphans";

    private static final PatchContext STRATEGIC = PatchContext.of(PatchType.STRATEGIC_MERGE);

    /** The HTTP status of an owner reference patch that no longer applies to the object. */
    private static final int UNPROCESSABLE = 422;

    private final KubernetesClient client;
    private final Store<T> objects;
    private final @Nullable String finalizer;

    public ControllerRefManager(KubernetesClient client, Informer<T> objects) {
        this(client, objects, any -> true, null);
    }

    /**
     * Creates a manager that adopts only some objects, and may add a finalizer to them.
     *
     * @param adoptable whether an object may be adopted; must depend only on the object
     * @param finalizer the finalizer to add to adopted objects, or null
     */
    ControllerRefManager(
            KubernetesClient client,
            Informer<T> objects,
            Predicate<T> adoptable,
            @Nullable String finalizer) {
        this.client = client;
        this.objects =
                objects.index(CacheIndex.byController())
                        .index(
                                new CacheIndex<>(
                                        ORPHANS, object -> orphanIndexKeys(object, adoptable)))
                        .store();
        this.finalizer = finalizer;
    }

    private static <T extends HasMetadata> List<String> orphanIndexKeys(
            T object, Predicate<T> adoptable) {
        return OwnerReferences.controllerOf(object) == null && adoptable.test(object)
                ? List.of(object.getMetadata().getNamespace())
                : List.of();
    }

    /** Returns the objects whose controller reference points to the owner. */
    List<T> of(HasMetadata owner) {
        return objects.byIndex(CacheIndex.CONTROLLER, owner.getMetadata().getUid());
    }

    /** Adopts and releases objects, and returns those that the owner now controls. */
    public List<T> claim(HasMetadata owner, LabelSelector selector) {
        return claim(owner, selector, any -> true);
    }

    /** Claims objects, adopting only those that pass the filter. */
    List<T> claim(HasMetadata owner, LabelSelector selector, Predicate<T> filter) {
        var candidates = new ArrayList<>(of(owner));
        objects.byIndex(ORPHANS, owner.getMetadata().getNamespace()).stream()
                .filter(filter)
                .forEach(candidates::add);
        var ownershipChanges = OwnershipChanges.classify(candidates, owner, selector);
        ownershipChanges.release().forEach(object -> release(owner, object));
        if (ownershipChanges.adopt().isEmpty() || !canAdopt(owner)) {
            return ownershipChanges.owned();
        }
        var owned = new ArrayList<>(ownershipChanges.owned());
        for (var object : ownershipChanges.adopt()) {
            var adopted = adopt(owner, object);
            if (adopted != null) {
                owned.add(adopted);
            }
        }
        return owned;
    }

    /**
     * Returns whether the owner still exists and is not terminating. Bypasses the informer cache,
     * because the owner may have been recreated with another UID.
     */
    private boolean canAdopt(HasMetadata owner) {
        var fresh = client.resource(owner).get();
        return fresh != null
                && fresh.getMetadata().getUid().equals(owner.getMetadata().getUid())
                && !OwnerReferences.isTerminating(fresh);
    }

    private @Nullable T adopt(HasMetadata owner, T object) {
        var reference = OwnerReferences.controllerReference(owner);
        var more = finalizer == null ? "" : ",\"finalizers\":[\"" + finalizer + "\"]";
        return patch(object, client.getKubernetesSerialization().asJson(reference), more);
    }

    private void release(HasMetadata owner, T object) {
        patch(
                object,
                "{\"$patch\":\"delete\",\"uid\":\"" + owner.getMetadata().getUid() + "\"}",
                "");
    }

    private @Nullable T patch(T object, String reference, String more) {
        var patch =
                "{\"metadata\":{\"uid\":\""
                        + object.getMetadata().getUid()
                        + "\",\"ownerReferences\":["
                        + reference
                        + "]"
                        + more
                        + "}}";
        try {
            return client.resource(object).patch(STRATEGIC, patch);
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                    || rejected.getCode() == UNPROCESSABLE) {
                return null;
            }
            throw rejected;
        }
    }
}
