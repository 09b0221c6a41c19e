package dev.kaptan.client.meta;

import dev.kaptan.helpers.net.AddressClaims;

import io.fabric8.kubernetes.api.model.HasMetadata;

/** Reads the {@link AddressClaims} of an Ingress, a Service, a ListenerSet or a route. */
public final class ObjectClaims {

    private ObjectClaims() {}

    public static AddressClaims of(HasMetadata object) {
        var annotations = object.getMetadata().getAnnotations();
        return AddressClaims.of(
                object.getMetadata().getCreationTimestamp(),
                annotations == null ? null : annotations.get(AddressClaims.ANNOTATION));
    }
}
