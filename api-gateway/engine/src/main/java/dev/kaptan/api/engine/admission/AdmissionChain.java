package dev.kaptan.api.engine.admission;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Runs the admission plugins in order; the first rejection ends the request. */
public final class AdmissionChain {

    private final List<AdmissionPlugin> plugins;

    public AdmissionChain(List<AdmissionPlugin> plugins) {
        this.plugins = List.copyOf(plugins);
    }

    /**
     * Builds the chain from the configuration.
     *
     * @param builtIn the plugins that can be enabled and disabled, in order
     * @param always the plugins that cannot be disabled
     * @throws IllegalArgumentException if the configuration names an unknown plugin
     */
    public static AdmissionChain of(
            AdmissionConfig config, List<AdmissionPlugin> builtIn, List<AdmissionPlugin> always) {
        Set<String> names =
                builtIn.stream()
                        .map(AdmissionPlugin::name)
                        .collect(Collectors.toCollection(TreeSet::new));
        requireKnown("disable", config.disabled(), names);
        requireKnown("enable", config.enabled(), names);
        var plugins = new ArrayList<AdmissionPlugin>();
        builtIn.stream().filter(config::includes).forEach(plugins::add);
        plugins.addAll(always);
        plugins.addAll(config.additional());
        return new AdmissionChain(plugins);
    }

    private static void requireKnown(String what, Set<String> desired, Set<String> known) {
        for (String name : desired) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(
                        "cannot %s unknown admission plugin %s: the known plugins are %s"
                                .formatted(what, name, known));
            }
        }
    }

    /** Runs the mutating plugins. This is the first step of each write attempt. */
    public void mutate(AdmissionRequest request) {
        AdmissionTrace trace = AdmissionTrace.current();
        if (trace != null) {
            trace.begin();
        }
        invokePlugins(request, AdmissionPlugin::mutate);
        if (request.reinvocation().begin()) {
            invokePlugins(request, AdmissionPlugin::mutate);
        }
    }

    public void validate(AdmissionRequest request) {
        invokePlugins(request, AdmissionPlugin::validate);
    }

    private void invokePlugins(
            AdmissionRequest request, BiConsumer<AdmissionPlugin, AdmissionRequest> what) {
        AdmissionTrace trace = AdmissionTrace.current();
        for (AdmissionPlugin plugin : plugins) {
            if (!plugin.handles(request.operation())) {
                continue;
            }
            if (trace == null) {
                what.accept(plugin, request);
            } else {
                trace.tracePlugin(plugin, request, () -> what.accept(plugin, request));
            }
        }
    }
}
