package dev.kaptan.api.engine.authorization.explain;

import dev.kaptan.api.engine.admission.AdmissionTrace.PluginStep;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * What became of a write that was rehearsed.
 *
 * @param steps what plug-ins did, in their order
 * @param failure the text that the client would get; empty where the write succeeds
 */
record AdmissionOutcome(List<PluginStep> steps, String failure) {

    AdmissionOutcome {
        steps = List.copyOf(steps);
    }

    ObjectNode json() {
        ObjectNode json = Json.object().put("allowed", failure.isEmpty()).put("failure", failure);
        ArrayNode array = json.putArray("steps");
        for (PluginStep step : steps) {
            ObjectNode entry = array.addObject().put("plugin", step.plugin()).put("by", step.by());
            step.changes().forEach(entry.putArray("changes")::add);
            step.warnings().forEach(entry.putArray("warnings")::add);
            entry.put("refusal", step.refusal());
        }
        return json;
    }

    /** For people, in their own lines. */
    List<String> words() {
        var lines = new ArrayList<String>();
        lines.add("");
        if (steps.isEmpty() && failure.isEmpty()) {
            lines.add("Admission lets it pass as it is.");
            return lines;
        }
        if (!steps.isEmpty()) {
            lines.add("What admission would do:");
        }
        boolean refused = false;
        for (PluginStep step : steps) {
            String who = step.by().isEmpty() ? step.plugin() : step.plugin() + " " + step.by();
            if (!step.changes().isEmpty()) {
                lines.add("  " + who + " changes");
                step.changes().forEach(each -> lines.add("    " + each));
            }
            step.warnings().forEach(each -> lines.add("  " + who + " warns: " + each));
            if (!step.refusal().isEmpty()) {
                refused = true;
                lines.add("  " + who + " refuses it: " + step.refusal());
            }
        }
        if (!failure.isEmpty() && !refused) {
            lines.add("It would fail: " + failure);
        }
        return lines;
    }
}
