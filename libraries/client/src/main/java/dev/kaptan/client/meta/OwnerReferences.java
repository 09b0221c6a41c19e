package dev.kaptan.client.meta;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;

import org.jspecify.annotations.Nullable;

/** Creates and reads owner references. */
public final class OwnerReferences {
    private OwnerReferences() {}

    /** Returns the object's controller reference, or null. */
    public static @Nullable OwnerReference controllerOf(HasMetadata object) {
        for (var owner : object.getMetadata().getOwnerReferences()) {
            if (Boolean.TRUE.equals(owner.getController())) {
                return owner;
            }
        }
        return null;
    }

    /** Returns whether the owner is the object's controller, compared by UID. */
    public static boolean controls(HasMetadata owner, HasMetadata object) {
        var reference = controllerOf(object);
        return reference != null && reference.getUid().equals(owner.getMetadata().getUid());
    }

    /** Creates a controller reference to the owner, with {@code blockOwnerDeletion} set. */
    public static OwnerReference controllerReference(HasMetadata owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build();
    }

    /** Returns whether the object has a deletion timestamp. */
    @SuppressWarnings("NullAway") // the client's model is not annotated
    public static boolean isTerminating(HasMetadata object) {
        return object.getMetadata().getDeletionTimestamp() != null;
    }
}
