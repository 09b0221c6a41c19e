package dev.kaptan.api.engine.admission;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionPlugin;
import dev.kaptan.service.concurrent.ScopedThreadLocal;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Records what each admission plugin did to a write. Recording is active only inside {@link
 * #record}. Not thread-safe.
 */
public final class AdmissionTrace {

    /**
     * The effect of one plugin. Plugins that did not mutate, warn or reject have no step.
     *
     * @param plugin upstream's plugin name
     * @param by the webhook or policy, for plugins that call several; otherwise empty
     * @param changes one line per changed field
     * @param warnings the client's warnings, or a note that a webhook failed open
     * @param rejection the rejection message; empty if the write continued
     */
    public record PluginStep(
            String plugin,
            String by,
            List<String> changes,
            List<String> warnings,
            String rejection) {
        public PluginStep {
            changes = List.copyOf(changes);
            warnings = List.copyOf(warnings);
        }
    }

    private static final String FAILED_OPEN_MESSAGE =
            "the call failed, and its failurePolicy allows the write";

    private static final ScopedThreadLocal<AdmissionTrace> CURRENT = new ScopedThreadLocal<>();

    private final List<PluginStep> steps = new ArrayList<>();
    private String plugin = "";
    private @Nullable ObjectNode before;
    private int warned;

    /** Traces the write that {@code writing} performs on this thread. */
    public <T> T record(Supplier<T> writing) {
        return CURRENT.callWith(this, writing);
    }

    /** Returns the steps in order. For a retried write, they are those of the last attempt. */
    public List<PluginStep> steps() {
        return List.copyOf(steps);
    }

    /** Attributes the object's changes since the last step to the named webhook or policy. */
    public static void attributeTo(String by, AdmissionAttributes request) {
        AdmissionTrace trace = current();
        if (trace != null) {
            trace.recordStep(by, request);
        }
    }

    /** Records that a webhook call failed and that its failure policy allows the write. */
    public static void recordFailedOpen(String by) {
        AdmissionTrace trace = current();
        if (trace != null) {
            trace.steps.add(
                    new PluginStep(trace.plugin, by, List.of(), List.of(FAILED_OPEN_MESSAGE), ""));
        }
    }

    static @Nullable AdmissionTrace current() {
        return CURRENT.get();
    }

    /** Discards the recorded steps at the start of a new write attempt. */
    void begin() {
        steps.clear();
    }

    void tracePlugin(
            AdmissionPlugin tracedPlugin, AdmissionAttributes request, Runnable invocation) {
        plugin = tracedPlugin.name();
        snapshot(request);
        try {
            invocation.run();
        } catch (ApiException e) {
            recordStep("", request);
            steps.add(
                    new PluginStep(
                            plugin, "", List.of(), List.of(), String.valueOf(e.getMessage())));
            throw e;
        }
        recordStep("", request);
    }

    private void recordStep(String by, AdmissionAttributes request) {
        ObjectNode object = request.object();
        List<String> changes =
                before == null || object == null ? List.of() : FieldDiff.between(before, object);
        List<String> warnings = request.effects().warnings();
        List<String> recent = warnings.subList(Math.min(warned, warnings.size()), warnings.size());
        if (!changes.isEmpty() || !recent.isEmpty()) {
            steps.add(new PluginStep(plugin, by, changes, recent, ""));
        }
        snapshot(request);
    }

    private void snapshot(AdmissionAttributes request) {
        ObjectNode object = request.object();
        before = object == null ? null : object.deepCopy();
        warned = request.effects().warnings().size();
    }
}
