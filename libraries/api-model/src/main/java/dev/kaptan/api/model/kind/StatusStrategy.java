package dev.kaptan.api.model.kind;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for kinds with a status subresource. A create drops the status, an update keeps the
 * old status, and a status update changes only the status and metadata.
 */
public class StatusStrategy implements KindStrategy {

    @Override
    public void prepareForCreate(ObjectNode object) {
        KindStrategySupport.resetStatus(object);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        KindStrategySupport.restoreField(object, old, "status");
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        KindStrategySupport.restoreField(object, old, "spec");
        if (statusUpdateKeepsMetadata()) {
            KindStrategySupport.restoreMetadata(object, old);
        }
    }

    /** Returns whether a status update also keeps the old labels, annotations and owners. */
    protected boolean statusUpdateKeepsMetadata() {
        return false;
    }

    @Override
    public List<String> resetFields(String subresource) {
        return statusUpdateKeepsMetadata() && !subresource.isEmpty()
                ? List.of("metadata", "spec")
                : KindStrategy.super.resetFields(subresource);
    }
}
