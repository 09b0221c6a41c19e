package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.apply.FieldManager;
import dev.kaptan.api.model.apply.FieldManager.WriteInfo;
import dev.kaptan.api.model.kind.Kind;

import java.time.Clock;
import java.util.ArrayList;

/** Records the owners of fields in {@code metadata.managedFields}. */
final class ManagedFieldsRecorder {

    private ManagedFieldsRecorder() {}

    /** Returns the field manager for one write. */
    static FieldManager manager(WriteTarget target, WriteScope writeScope, Clock clock) {
        var resource = target.resource();
        var writer =
                new WriteInfo(
                        target.manager(),
                        target.subresource(),
                        resource.kind().apiVersion(),
                        MetadataFields.format(clock.instant()));
        return new FieldManager(resource::convert, writer, ignored(target, writeScope));
    }

    /** Returns the fields that this write must not own, because it cannot change them. */
    private static String[] ignored(WriteTarget target, WriteScope writeScope) {
        Kind kind = target.resource().kind();
        var paths = new ArrayList<>(kind.strategy().resetFields(target.subresource()));
        if (writeScope == WriteScope.MAIN && kind.subresource("status") != null) {
            paths.add("status");
        }
        if (writeScope == WriteScope.STATUS && !kind.isTyped()) {
            paths.add("metadata");
        }
        return paths.toArray(String[]::new);
    }

    /**
     * Updates {@code managedFields}, unless that was already done for this write or the write's
     * scope is {@code AS_COMPUTED}.
     */
    static void update(PendingWrite pendingWrite, Clock clock) {
        if (!pendingWrite.recorded() && pendingWrite.writeScope() != WriteScope.AS_COMPUTED) {
            manager(pendingWrite.target(), pendingWrite.writeScope(), clock)
                    .update(pendingWrite.oldObject(), pendingWrite.object());
        }
    }
}
