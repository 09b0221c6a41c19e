package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.IgnoredFields;
import dev.kaptan.helpers.KaptanVersion;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

/**
 * Warns about the {@link IgnoredFields} of a write, if the cluster has one of Kaptan's nodes. An
 * API server on its own, as in envtest, treats these fields as upstream's does.
 */
public final class IgnoredFieldWarner implements ValidatingAdmissionPlugin {
    private final @Nullable ServedResource nodes;

    public IgnoredFieldWarner(ServedResources resources) {
        this.nodes = resources.find("", "v1", "nodes");
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view).stable();
        var kind = request.served().kind();
        var object = request.object();
        if (object == null
                || !kind.isTyped()
                || !(request.subresource().isEmpty()
                        || request.subresource().equals("ephemeralcontainers"))) {
            return;
        }
        var warnings = IgnoredFields.warnings(kind.schema(), object);
        var old = request.oldObject();
        if (!warnings.isEmpty() && old != null) {
            var known = IgnoredFields.warnings(kind.schema(), old);
            warnings = warnings.stream().filter(each -> !known.contains(each)).toList();
        }
        if (!warnings.isEmpty() && hasOwnNode()) {
            warnings.forEach(request::warn);
        }
    }

    private boolean hasOwnNode() {
        return nodes != null
                && nodes.cache().withOwnWrites().all(nodes.prefix("")).stream()
                        .anyMatch(node ->
                                Json.text(node.tree(), "status", "nodeInfo", "kubeletVersion")
                                        .contains(KaptanVersion.SEPARATOR));
    }
}
