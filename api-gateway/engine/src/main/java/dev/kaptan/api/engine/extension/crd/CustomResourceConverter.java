package dev.kaptan.api.engine.extension.crd;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Converts custom resources between versions. */
@FunctionalInterface
interface CustomResourceConverter {

    /** The {@code None} strategy, which changes only {@code apiVersion}. */
    CustomResourceConverter NONE =
            (objects, apiVersion) ->
                    objects.stream()
                            .map(object -> object.deepCopy().put("apiVersion", apiVersion))
                            .toList();

    /**
     * Converts the objects to a version, preserving their order.
     *
     * @param objects objects of other versions; must not be modified
     * @throws dev.kaptan.api.model.status.ApiException InternalError if the conversion fails
     */
    List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion);
}
