package dev.kaptan.api.engine.admission;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** All plug-ins in their order; the first that refuses decides. */
public final class AdmissionChain {

    private final List<AdmissionPlugin> plugins;

    public AdmissionChain(List<AdmissionPlugin> plugins) {
        this.plugins = List.copyOf(plugins);
    }

    /**
     * The chain that a server is configured with.
     *
     * @param builtIn plug-ins that can be enabled and disabled, in their order
     * @param always plug-ins that no configuration leaves out
     * @throws IllegalArgumentException where the configuration names a plug-in that does not exist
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
        plugins.addAll(config.further());
        return new AdmissionChain(plugins);
    }

    private static void requireKnown(String what, Set<String> wanted, Set<String> known) {
        for (String name : wanted) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(
                        "cannot %s the admission plug-in %s: the plug-ins are %s"
                                .formatted(what, name, known));
            }
        }
    }

    /** Begins an attempt to write. */
    public void mutate(AdmissionRequest request) {
        AdmissionTrace trace = AdmissionTrace.current();
        if (trace != null) {
            trace.begin();
        }
        ask(request, AdmissionPlugin::mutate);
        if (request.reinvocation().begin()) {
            ask(request, AdmissionPlugin::mutate);
        }
    }

    public void validate(AdmissionRequest request) {
        ask(request, AdmissionPlugin::validate);
    }

    private void ask(AdmissionRequest request, BiConsumer<AdmissionPlugin, AdmissionRequest> what) {
        AdmissionTrace trace = AdmissionTrace.current();
        for (AdmissionPlugin plugin : plugins) {
            if (!plugin.handles(request.operation())) {
                continue;
            }
            if (trace == null) {
                what.accept(plugin, request);
            } else {
                trace.follow(plugin, request, () -> what.accept(plugin, request));
            }
        }
    }
}
