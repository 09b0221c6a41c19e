package dev.kaptan.agent.device;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The node's access to ResourceClaims and ResourceSlices. Calls block and throw the client's
 * exceptions.
 */
public interface DraApi {

    @Nullable ResourceClaim claim(String namespace, String name);

    /** Returns the ResourceSlices of this node. */
    List<ResourceSlice> slices();

    /** Deletes the slice if it still exists. */
    void delete(ResourceSlice slice);
}
