package dev.kaptan.api.engine.admission;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.ScopedThreadLocal;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Writes down what each plug-in did to a write. Nothing is written down unless somebody asked for
 * it by {@link #during}. For one thread.
 */
public final class AdmissionTrace {

    /**
     * What a plug-in did. One that neither changed, warned nor refused has no step.
     *
     * @param plugin upstream's name
     * @param by the webhook or policy, of plug-ins that ask several; else empty
     * @param changes a line a field
     * @param warnings that the client gets, or that a webhook was done without
     * @param refusal empty where the write went on
     */
    public record PluginStep(
            String plugin, String by, List<String> changes, List<String> warnings, String refusal) {
        public PluginStep {
            changes = List.copyOf(changes);
            warnings = List.copyOf(warnings);
        }
    }

    private static final String UNREACHED =
            "it could not be asked, and its failurePolicy lets writes pass";

    private static final ScopedThreadLocal<AdmissionTrace> CURRENT = new ScopedThreadLocal<>();

    private final List<PluginStep> steps = new ArrayList<>();
    private String plugin = "";
    private @Nullable ObjectNode before;
    private int warned;

    /** Follows the write that {@code writing} makes on this thread. */
    public <T> T during(Supplier<T> writing) {
        return CURRENT.during(this, writing);
    }

    /** In their order; of a write that had to begin again those of the last attempt. */
    public List<PluginStep> steps() {
        return List.copyOf(steps);
    }

    /**
     * Names the webhook or policy behind all that the current plug-in has done since the last call.
     */
    public static void credit(String by, AdmissionRequest request) {
        AdmissionTrace trace = current();
        if (trace != null) {
            trace.note(by, request);
        }
    }

    /** Says that a webhook could not be asked, and that its failure policy lets writes pass. */
    public static void creditSilence(String by) {
        AdmissionTrace trace = current();
        if (trace != null) {
            trace.steps.add(new PluginStep(trace.plugin, by, List.of(), List.of(UNREACHED), ""));
        }
    }

    static @Nullable AdmissionTrace current() {
        return CURRENT.get();
    }

    /** An attempt begins. */
    void begin() {
        steps.clear();
    }

    void follow(AdmissionPlugin asked, AdmissionRequest request, Runnable asking) {
        plugin = asked.name();
        look(request);
        try {
            asking.run();
        } catch (ApiException e) {
            note("", request);
            steps.add(new PluginStep(plugin, "", List.of(), List.of(), String.valueOf(e.getMessage())));
            throw e;
        }
        note("", request);
    }

    private void note(String by, AdmissionRequest request) {
        ObjectNode object = request.object();
        List<String> changes =
                before == null || object == null
                        ? List.of()
                        : FieldDiff.between(before, object);
        List<String> warnings = request.effects().warnings();
        List<String> recent = warnings.subList(Math.min(warned, warnings.size()), warnings.size());
        if (!changes.isEmpty() || !recent.isEmpty()) {
            steps.add(new PluginStep(plugin, by, changes, recent, ""));
        }
        look(request);
    }

    private void look(AdmissionRequest request) {
        ObjectNode object = request.object();
        before = object == null ? null : object.deepCopy();
        warned = request.effects().warnings().size();
    }
}
