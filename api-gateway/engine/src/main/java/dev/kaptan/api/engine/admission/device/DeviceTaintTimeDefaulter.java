package dev.kaptan.api.engine.admission.device;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;

/**
 * Sets {@code timeAdded} on device taints, from which tolerationSeconds count. This plugin cannot
 * be disabled, because upstream does this when it applies defaults.
 */
public final class DeviceTaintTimeDefaulter implements MutatingAdmissionPlugin {

    private static final String GROUP = "resource.k8s.io";
    private static final String TIME_ADDED = "timeAdded";

    private final Clock clock;

    public DeviceTaintTimeDefaulter(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode object = request.object();
        if (object == null) {
            return;
        }
        if (request.isFor(GROUP, "resourceslices")) {
            for (ObjectNode device : Json.objectsAt(object, "spec", "devices")) {
                Json.objectsAt(device, "taints").forEach(this::setIfAbsent);
                Json.objectsAt(device, "basic", "taints").forEach(this::setIfAbsent); // v1beta1
            }
        } else if (request.isFor(GROUP, "devicetaintrules")
                && Json.at(object, "spec", "taint") instanceof ObjectNode taint) {
            ObjectNode old = request.oldObject();
            if (old != null && changesOnlyEffect(taint, Json.at(old, "spec", "taint"))) {
                taint.remove(TIME_ADDED);
            }
            setIfAbsent(taint);
        }
    }

    /** Returns whether the taint has a new effect, but still the time of the old one. */
    private static boolean changesOnlyEffect(JsonNode taint, JsonNode old) {
        return !taint.path("effect").equals(old.path("effect"))
                && taint.path(TIME_ADDED).equals(old.path(TIME_ADDED));
    }

    private void setIfAbsent(ObjectNode taint) {
        if (Json.text(taint, TIME_ADDED).isEmpty()) {
            taint.put(TIME_ADDED, MetadataFields.format(clock.instant()));
        }
    }
}
