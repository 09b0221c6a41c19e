package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
import dev.kaptan.api.model.apply.FieldManager;
import dev.kaptan.api.model.apply.FieldManager.WriteInfo;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.release.KubernetesRelease;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.ArrayList;

/** Records the owners of fields in {@code metadata.managedFields}. */
public final class ManagedFieldsRecorder {

    private ManagedFieldsRecorder() {}

    /** Returns the field manager for one write. */
    static FieldManager manager(WriteTarget target, WriteScope writeScope, Clock clock) {
        return manager(target, writeScope, MetadataFields.format(clock.instant()));
    }

    private static FieldManager manager(WriteTarget target, WriteScope writeScope, String time) {
        var resource = target.resource();
        var writer =
                new WriteInfo(
                        target.manager(), target.subresource(), resource.kind().apiVersion(), time);
        return new FieldManager(resource::convert, writer, ignored(target, writeScope));
    }

    /** Records the client as the owner of a review or TokenRequest, which is never stored. */
    public static void recordUnstored(
            Kind kind, ApiRequest request, ObjectNode object, Clock clock) {
        var writer =
                new WriteInfo(
                        FieldManagerName.of(request),
                        request.info().subresource(),
                        kind.apiVersion(),
                        MetadataFields.format(clock.instant()));
        new FieldManager(
                        (same, version) ->
                                version.equals(kind.apiVersion())
                                        ? new TypedObject(same, kind.schema())
                                        : null,
                        writer)
                .update(null, object);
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
    static void update(PendingWrite pendingWrite, KubernetesRelease release, Clock clock) {
        if (pendingWrite.recorded() || pendingWrite.writeScope() == WriteScope.AS_COMPUTED) {
            return;
        }
        if (pendingWrite.target().subresource().equals("scale")) {
            updateByScale(pendingWrite);
        } else if (release.isAtLeast(KubernetesRelease.V1_37)) {
            manager(pendingWrite.target(), pendingWrite.writeScope(), clock)
                    .updateOrKeep(pendingWrite.oldObject(), pendingWrite.object());
        } else {
            manager(pendingWrite.target(), pendingWrite.writeScope(), clock)
                    .update(pendingWrite.oldObject(), pendingWrite.object());
        }
    }

    /**
     * Upstream tracks this write on the Scale, which omits zero replicas, and keeps no time. So
     * nobody owns the replicas after a scale to zero, and a later apply does not conflict.
     */
    private static void updateByScale(PendingWrite pendingWrite) {
        var manager = manager(pendingWrite.target(), pendingWrite.writeScope(), "");
        var old = pendingWrite.oldObject();
        var tracked = pendingWrite.object().deepCopy();
        if (old != null && replicas(old) > 0 && replicas(tracked) == 0) {
            Json.ensureObject(tracked, "spec").remove("replicas");
        }
        manager.update(old, tracked);
        KindStrategySupport.restoreMetadataField(pendingWrite.object(), tracked, "managedFields");
    }

    private static long replicas(ObjectNode object) {
        return Json.at(object, "spec", "replicas").asLong(0);
    }
}
