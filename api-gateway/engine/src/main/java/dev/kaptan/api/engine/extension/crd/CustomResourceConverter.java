package dev.kaptan.api.engine.extension.crd;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Brings custom objects from one version to another. */
@FunctionalInterface
interface CustomResourceConverter {

    /** Strategy {@code None}: versions differ in nothing but their name. */
    CustomResourceConverter NONE =
            (objects, apiVersion) ->
                    objects.stream()
                            .map(object -> object.deepCopy().put("apiVersion", apiVersion))
                            .toList();

    /**
     * The objects in another version, in their order.
     *
     * @param objects of other versions; not to be changed
     * @throws dev.kaptan.api.model.status.ApiException InternalError where they cannot be converted
     */
    List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion);
}
