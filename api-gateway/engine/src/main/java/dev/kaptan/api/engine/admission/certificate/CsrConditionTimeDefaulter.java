package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Fills in missing timestamps on CertificateSigningRequest conditions. The cleanup of old requests
 * relies on them. This plugin cannot be disabled, because upstream does this in its registry.
 */
public final class CsrConditionTimeDefaulter implements MutatingAdmissionPlugin {

    private static final String UPDATE = "lastUpdateTime";
    private static final String TRANSITION = "lastTransitionTime";

    private final Clock clock;

    public CsrConditionTimeDefaulter(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void mutate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        if (!SignerPermissionChecker.isUpdateOf(request, "approval")
                && !SignerPermissionChecker.isUpdateOf(request, "status")) {
            return;
        }
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        for (ObjectNode condition : conditions(request.requireObject())) {
            if (Json.text(condition, UPDATE).isEmpty()) {
                condition.put(UPDATE, now);
            }
            if (Json.text(condition, TRANSITION).isEmpty()) {
                String before = transition(condition, request.oldObject());
                condition.put(TRANSITION, before.isEmpty() ? now : before);
            }
        }
    }

    /**
     * Returns the existing transition time of an unchanged condition, or an empty string for a new
     * one.
     */
    private static String transition(ObjectNode condition, @Nullable ObjectNode old) {
        return old == null
                ? ""
                : conditions(old).stream()
                        .filter(each ->
                                each.path("type").equals(condition.path("type"))
                                        && each.path("status").equals(condition.path("status")))
                        .map(each -> Json.text(each, TRANSITION))
                        .findFirst()
                        .orElse("");
    }

    private static List<ObjectNode> conditions(ObjectNode object) {
        return Json.objectsAt(object, "status", "conditions");
    }
}
