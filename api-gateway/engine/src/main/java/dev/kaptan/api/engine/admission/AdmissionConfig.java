package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;
import dev.kaptan.helpers.UserException;
import dev.kaptan.plugin.admission.AdmissionPlugin;

import java.util.Set;

/**
 * Selects the plugins of the admission chain.
 *
 * @param enabled built-in plugins to enable that are off by default
 * @param disabled built-in and added plugins to disable
 * @param podSecurity the Pod Security defaults for unlabelled Namespaces, and the exemptions
 */
public record AdmissionConfig(
        Set<String> enabled, Set<String> disabled, PodSecurityConfig podSecurity) {

    /** The plugins that are enabled by default. */
    public static final AdmissionConfig BUILT_IN =
            new AdmissionConfig(Set.of(), Set.of(), PodSecurityConfig.PRIVILEGED);

    private static final Set<String> OFF_BY_DEFAULT =
            Set.of("OwnerReferencesPermissionEnforcement");

    /** Rejects a plugin that is both enabled and disabled with an IllegalArgumentException. */
    public AdmissionConfig {
        enabled = Set.copyOf(enabled);
        disabled = Set.copyOf(disabled);

        for (String name : enabled) {
            if (disabled.contains(name)) {
                throw new UserException(
                        "the admission plugin " + name + " cannot be both enabled and disabled");
            }
        }
    }

    /** Returns whether a plugin is enabled. */
    boolean includes(AdmissionPlugin plugin) {
        return OFF_BY_DEFAULT.contains(plugin.name())
                ? enabled.contains(plugin.name())
                : !disabled.contains(plugin.name());
    }
}
