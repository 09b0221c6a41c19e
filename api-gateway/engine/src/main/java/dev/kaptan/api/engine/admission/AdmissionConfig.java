package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;

import java.util.List;
import java.util.Set;

/**
 * Which plug-ins a server's admission chain has.
 *
 * @param enabled names of built-in plug-ins that are off by default
 * @param disabled names of built-in plug-ins that are left out
 * @param further plug-ins behind the built-in ones
 * @param podSecurity for Namespaces that say nothing, and who is exempt
 */
public record AdmissionConfig(
        Set<String> enabled,
        Set<String> disabled,
        List<AdmissionPlugin> further,
        PodSecurityConfig podSecurity) {

    /** The built-in plug-ins that are on by default, and no others. */
    public static final AdmissionConfig BUILT_IN = new AdmissionConfig(Set.of(), List.of());

    /**
     * @throws IllegalArgumentException where a plug-in is both enabled and disabled
     */
    public AdmissionConfig {
        enabled = Set.copyOf(enabled);
        disabled = Set.copyOf(disabled);
        further = List.copyOf(further);
        for (String name : enabled) {
            if (disabled.contains(name)) {
                throw new IllegalArgumentException(
                        "the admission plug-in " + name + " cannot be enabled and disabled");
            }
        }
    }

    public AdmissionConfig(Set<String> disabled, List<AdmissionPlugin> further) {
        this(Set.of(), disabled, further, PodSecurityConfig.PRIVILEGED);
    }

    /** Whether a built-in plug-in takes part. */
    boolean includes(AdmissionPlugin plugin) {
        return plugin.onByDefault()
                ? !disabled.contains(plugin.name())
                : enabled.contains(plugin.name());
    }
}
