package dev.kaptan.client.meta;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;

/** References to objects, as Events and other objects carry them. */
public final class ObjectReferences {
    private ObjectReferences() {}

    /** Names an object, whatever becomes of it. */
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

    /** Also names the version that was seen. */
    public static ObjectReference toVersion(HasMetadata object) {
        var reference = to(object);
        reference.setResourceVersion(object.getMetadata().getResourceVersion());
        return reference;
    }
}
