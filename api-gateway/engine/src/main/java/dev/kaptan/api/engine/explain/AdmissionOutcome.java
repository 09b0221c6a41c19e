package dev.kaptan.api.engine.explain;

import dev.kaptan.api.engine.admission.AdmissionTrace.PluginStep;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * The outcome of a dry-run write.
 *
 * @param steps what each plugin did, in order
 * @param failure the error message that the client would get; empty if the write succeeds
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
            entry.put("refusal", step.rejection());
        }
        return json;
    }

    /** Returns the outcome as human-readable lines. */
    List<String> describe() {
        var lines = new ArrayList<String>();
        lines.add("");
        if (steps.isEmpty() && failure.isEmpty()) {
            lines.add("Admission would accept it unchanged.");
            return lines;
        }
        if (!steps.isEmpty()) {
            lines.add("What admission would do:");
        }
        boolean rejected = false;
        for (PluginStep step : steps) {
            String who = step.by().isEmpty() ? step.plugin() : step.plugin() + " " + step.by();
            if (!step.changes().isEmpty()) {
                lines.add("  " + who + " changes");
                step.changes().forEach(each -> lines.add("    " + each));
            }
            step.warnings().forEach(each -> lines.add("  " + who + " warns: " + each));
            if (!step.rejection().isEmpty()) {
                rejected = true;
                lines.add("  " + who + " rejects it: " + step.rejection());
            }
        }
        if (!failure.isEmpty() && !rejected) {
            lines.add("It would fail: " + failure);
        }
        return lines;
    }
}
