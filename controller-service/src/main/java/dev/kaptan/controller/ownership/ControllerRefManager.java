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
 * Finds the objects of one kind that belong to an owner, and writes owner references, so that
 * objects come to and leave an owner with their labels.
 */
public final class ControllerRefManager<T extends HasMetadata> {
    /** Objects without a controller by namespace, so that adoption need not visit all objects. */
    private static final String ORPHANS = "orphans";

    private static final PatchContext STRATEGIC = PatchContext.of(PatchType.STRATEGIC_MERGE);

    /** A refused patch of an owner reference means that the object is not ours (any more). */
    private static final int UNPROCESSABLE = 422;

    private final KubernetesClient client;
    private final Store<T> objects;
    private final @Nullable String finalizer;

    public ControllerRefManager(KubernetesClient client, Informer<T> objects) {
        this(client, objects, any -> true, null);
    }

    /**
     * @param adoptable whether an object may be adopted; a pure function of the object
     * @param finalizer given to what is adopted, or null
     */
    ControllerRefManager(
            KubernetesClient client,
            Informer<T> objects,
            Predicate<T> adoptable,
            @Nullable String finalizer) {
        this.client = client;
        this.objects =
                objects.index(CacheIndex.byController())
                        .index(new CacheIndex<>(ORPHANS, object -> placeOfOrphan(object, adoptable)))
                        .store();
        this.finalizer = finalizer;
    }

    private static <T extends HasMetadata> List<String> placeOfOrphan(
            T object, Predicate<T> adoptable) {
        return OwnerReferences.controllerOf(object) == null && adoptable.test(object)
                ? List.of(object.getMetadata().getNamespace())
                : List.of();
    }

    /** The objects that refer to the owner as their controller. */
    List<T> of(HasMetadata owner) {
        return objects.by(CacheIndex.CONTROLLER, owner.getMetadata().getUid());
    }

    /** Adopts and releases objects, and returns those that the owner controls now. */
    public List<T> claim(HasMetadata owner, LabelSelector selector) {
        return claim(owner, selector, any -> true);
    }

    /** Likewise, but adopts only objects that suit. */
    List<T> claim(HasMetadata owner, LabelSelector selector, Predicate<T> suits) {
        var candidates = new ArrayList<>(of(owner));
        objects.by(ORPHANS, owner.getMetadata().getNamespace()).stream()
                .filter(suits)
                .forEach(candidates::add);
        var claims = OwnershipChanges.among(candidates, owner, selector);
        claims.release().forEach(object -> release(owner, object));
        if (claims.adopt().isEmpty() || !stillThere(owner)) {
            return claims.owned();
        }
        var owned = new ArrayList<>(claims.owned());
        for (var object : claims.adopt()) {
            var adopted = adopt(owner, object);
            if (adopted != null) {
                owned.add(adopted);
            }
        }
        return owned;
    }

    /**
     * Asks the server, past the mirror: an owner that was deleted and made anew under its name must
     * not adopt for its predecessor.
     */
    private boolean stillThere(HasMetadata owner) {
        var fresh = client.resource(owner).get();
        return fresh != null
                && fresh.getMetadata().getUid().equals(owner.getMetadata().getUid())
                && !OwnerReferences.terminating(fresh);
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
        } catch (KubernetesClientException refused) {
            if (refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                    || refused.getCode() == UNPROCESSABLE) {
                return null;
            }
            throw refused;
        }
    }
}
