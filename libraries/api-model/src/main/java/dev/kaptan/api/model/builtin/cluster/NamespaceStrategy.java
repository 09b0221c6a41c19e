package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;

/**
 * The strategy for Namespaces. Their finalizers are in the spec and change only through the {@code
 * finalize} subresource.
 */
public final class NamespaceStrategy implements KindStrategy {

    private static final String NAME_LABEL = "kubernetes.io/metadata.name";
    private static final String FINALIZER = "kubernetes";

    /** Labels every namespace with its name, so that selectors can match it. */
    @Override
    public void applyDefaults(ObjectNode namespace) {
        ObjectNode status = Json.ensureObject(namespace, "status");
        status.putIfAbsent("phase", status.stringNode("Active"));
        String name = Json.text(namespace, "metadata", "name");
        if (!name.isEmpty()) {
            Json.ensureObject(namespace, "metadata", "labels").put(NAME_LABEL, name);
        }
    }

    @Override
    public void prepareForCreate(ObjectNode namespace) {
        if (validateName(Json.text(namespace, "metadata", "name")).isEmpty()) {
            applyDefaults(namespace); // a generated name was not known before
        }
        namespace.putObject("status").put("phase", "Active");
        ObjectNode spec = Json.ensureObject(namespace, "spec");
        ArrayNode finalizers =
                spec.get("finalizers") instanceof ArrayNode given
                        ? given
                        : spec.putArray("finalizers");
        boolean present =
                finalizers.valueStream().map(JsonNode::asString).anyMatch(FINALIZER::equals);
        if (!present) {
            finalizers.add(FINALIZER);
        }
    }

    @Override
    public void prepareForUpdate(ObjectNode namespace, ObjectNode old) {
        KindStrategySupport.restoreField(namespace, old, "spec");
        KindStrategySupport.restoreField(namespace, old, "status");
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode namespace, ObjectNode old) {
        KindStrategySupport.restoreField(namespace, old, "spec");
        Json.ensureObject(namespace, "status");
    }

    @Override
    public boolean recordsDeletionGracePeriod() {
        return false;
    }

    @Override
    public void prepareForDeletion(ObjectNode namespace, ObjectNode old, Instant now) {
        Json.ensureObject(namespace, "status").put("phase", "Terminating");
    }

    @Override
    public List<String> validateName(String name) {
        return NameValidation.dnsLabel(name);
    }

    @Override
    public void validateCreate(Field namespace) {
        Field finalizers = namespace.get("spec", "finalizers");
        finalizers
                .items()
                .forEach(each ->
                        each.reportedAt(finalizers)
                                .check(ObjectMetaValidation::qualifiedFinalizer));
    }

    @Override
    public void validateStatusUpdate(Field namespace, Field old) {
        Field phase = namespace.get("status", "phase").reportedAt("status.Phase");
        boolean isDeleted = namespace.get("metadata").has("deletionTimestamp");
        phase.invalidIf(
                !isDeleted && !phase.is("Active"),
                "may only be 'Active' if `deletionTimestamp` is empty");
        phase.invalidIf(
                isDeleted && !phase.is("Terminating"),
                "may only be 'Terminating' if `deletionTimestamp` is not empty");
    }

    @Override
    public List<String> resetFields(String subresource) {
        return subresource.isEmpty()
                ? List.of()
                : List.of(subresource.equals("status") ? "spec" : "status");
    }

    @Override
    public @Nullable SubresourceStrategy subresourceStrategy(String subresource) {
        return subresource.equals("finalize") ? new FinalizeStrategy() : null;
    }

    private static final class FinalizeStrategy implements SubresourceStrategy {
        @Override
        public void prepare(ObjectNode namespace, ObjectNode old) {
            KindStrategySupport.restoreField(namespace, old, "status");
        }

        @Override
        public void validate(Field namespace, Field old) {
            Field finalizers = namespace.get("spec", "finalizers");
            List<String> before = old.get("spec", "finalizers").texts();
            finalizers.items().stream()
                    .filter(each -> !before.contains(each.text()))
                    .forEach(each -> each.check(ObjectMetaValidation::qualifiedFinalizer));
        }
    }
}
