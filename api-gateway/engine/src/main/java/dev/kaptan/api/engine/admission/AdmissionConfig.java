package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;

import java.util.List;
import java.util.Set;

/**
 * Selects the plugins of the admission chain.
 *
 * @param enabled built-in plugins to enable that are off by default
 * @param disabled built-in plugins to disable
 * @param additional plugins that run after the built-in ones
 * @param podSecurity the Pod Security defaults for unlabelled Namespaces, and the exemptions
 */
public record AdmissionConfig(
        Set<String> enabled,
        Set<String> disabled,
        List<AdmissionPlugin> additional,
        PodSecurityConfig podSecurity) {

    /** Only the built-in plugins that are enabled by default. */
    public static final AdmissionConfig BUILT_IN = new AdmissionConfig(Set.of(), List.of());

    /** Rejects a plugin that is both enabled and disabled with an IllegalArgumentException. */
    public AdmissionConfig {
        enabled = Set.copyOf(enabled);
        disabled = Set.copyOf(disabled);
        additional = List.copyOf(additional);
        for (String name : enabled) {
            if (disabled.contains(name)) {
                throw new IllegalArgumentException(
                        "the admission plugin " + name + " cannot be both enabled and disabled");
            }
        }
    }

    public AdmissionConfig(Set<String> disabled, List<AdmissionPlugin> additional) {
        this(Set.of(), disabled, additional, PodSecurityConfig.PRIVILEGED);
    }

    /** Returns whether a built-in plugin is enabled. */
    boolean includes(AdmissionPlugin plugin) {
        return plugin.isEnabledByDefault()
                ? !disabled.contains(plugin.name())
                : enabled.contains(plugin.name());
    }
}
