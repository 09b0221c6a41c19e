package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.ObjectLister;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The lister that an added admission plugin gets. */
record ServedObjectLister(ServedResource resource) implements ObjectLister {

    @Override
    public @Nullable ObjectNode get(String namespace, String name) {
        byte[] json = name.isEmpty() ? null : resource.json(resource.key(namespace, name));
        return json == null ? null : Json.parseObject(json);
    }

    @Override
    public List<ObjectNode> inNamespace(String namespace) {
        var selection =
                resource.selection(namespace, LabelSelector.EVERYTHING, FieldSelector.EVERYTHING);
        var current = resource.cache().consistent();
        // A plugin may admit a request because an object is absent.
        var failure = resource.cache().undecryptable().firstFailureIn(selection);
        if (failure != null) {
            throw ApiException.internalError(failure);
        }
        return resource.served(current.all(resource.prefix(namespace))).stream()
                .map(each -> Json.parseObject(each.json().bytes()))
                .toList();
    }
}
