package dev.kaptan.api.engine.admission;

import dev.kaptan.plugin.admission.AdmissionPlugin;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs the admission plugins in order; the first rejection ends the request. */
public final class AdmissionChain {

    private final List<MutatingAdmissionPlugin> mutating;
    private final List<ValidatingAdmissionPlugin> validating;

    /**
     * Builds the chain from the configuration.
     *
     * @param inTree the built-in plugins that run before the added ones
     * @param added returns the added plugins, given the names of the built-in ones
     * @param external the built-in plugins that run after them
     * @param always the plugins that run last and cannot be disabled
     * @throws IllegalArgumentException if the configuration names an unknown plugin, or an added
     *     plugin has the name of a built-in one
     */
    public AdmissionChain(
            AdmissionConfig config,
            List<AdmissionPlugin> inTree,
            Function<List<String>, List<AdmissionPlugin>> added,
            List<AdmissionPlugin> external,
            List<AdmissionPlugin> always) {
        var builtIn =
                Stream.of(inTree, external, always)
                        .flatMap(List::stream)
                        .map(AdmissionPlugin::name)
                        .toList();
        var own = added.apply(builtIn);
        var optional = Stream.of(inTree, own, external).flatMap(List::stream).toList();
        var names = new TreeSet<>(optional.stream().map(AdmissionPlugin::name).toList());
        requireKnown("disable", config.disabled(), names);
        requireKnown("enable", config.enabled(), names);
        var all =
                Stream.concat(optional.stream().filter(config::includes), always.stream()).toList();
        mutating = ofType(all, MutatingAdmissionPlugin.class);
        validating = ofType(all, ValidatingAdmissionPlugin.class);
    }

    private static <T> List<T> ofType(List<AdmissionPlugin> all, Class<T> type) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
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
    public void mutate(AdmissionAttributes request) {
        AdmissionTrace trace = AdmissionTrace.current();
        if (trace != null) {
            trace.begin();
        }
        invokePlugins(request, mutating, MutatingAdmissionPlugin::mutate);
        if (request.reinvocation().begin()) {
            invokePlugins(request, mutating, MutatingAdmissionPlugin::mutate);
        }
    }

    public void validate(AdmissionAttributes request) {
        invokePlugins(request, validating, ValidatingAdmissionPlugin::validate);
    }

    private static <T extends AdmissionPlugin> void invokePlugins(
            AdmissionAttributes request, List<T> plugins, BiConsumer<T, AdmissionAttributes> what) {
        AdmissionTrace trace = AdmissionTrace.current();
        for (T plugin : plugins) {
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
