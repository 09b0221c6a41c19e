package dev.kaptan.client.meta;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;

/** Creates object references for Events and other objects. */
public final class ObjectReferences {
    private ObjectReferences() {}

    /** Returns a reference to the object without its resourceVersion. */
    public static ObjectReference to(HasMetadata object) {
        var metadata = object.getMetadata();
        return new ObjectReferenceBuilder()
                .withApiVersion(object.getApiVersion())
                .withKind(object.getKind())
                .withNamespace(metadata.getNamespace())
                .withName(metadata.getName())
                .withUid(metadata.getUid())
                .build();
    }

    /** Returns a reference that includes the observed resourceVersion. */
    public static ObjectReference toVersion(HasMetadata object) {
        var reference = to(object);
        reference.setResourceVersion(object.getMetadata().getResourceVersion());
        return reference;
    }
}
