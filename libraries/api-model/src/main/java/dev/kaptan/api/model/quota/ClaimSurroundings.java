package dev.kaptan.api.model.quota;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The objects on which the quota usage of a ResourceClaim depends. */
public interface ClaimSurroundings {

    List<ObjectNode> deviceClasses();

    List<ObjectNode> claims(String namespace);

    @Nullable ObjectNode pod(String namespace, String name);
}
