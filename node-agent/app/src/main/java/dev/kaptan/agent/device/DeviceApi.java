package dev.kaptan.agent.device;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** What the API server knows of devices. Calls block and throw the client's exceptions. */
public interface DeviceApi {

    @Nullable ResourceClaim claim(String namespace, String name);

    /** What drivers say of the devices of this node. */
    List<ResourceSlice> slices();

    /** Deletes it, unless it is gone. */
    void delete(ResourceSlice slice);
}
