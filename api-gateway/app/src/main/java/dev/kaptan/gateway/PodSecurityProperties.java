package dev.kaptan.gateway;

import dev.kaptan.api.engine.admission.podsecurity.LevelVersion;
import dev.kaptan.api.engine.admission.podsecurity.NamespacePolicy;
import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;
import dev.kaptan.helpers.UserException;

import org.springframework.boot.context.properties.bind.DefaultValue;

import java.util.Set;

/**
 * Upstream's {@code PodSecurityConfiguration}. Levels are written as {@code baseline:latest} or
 * {@code restricted:v1.30} and apply to Namespaces without labels.
 *
 * @param enforce the level whose violations are rejected
 * @param audit the level whose violations are audited
 * @param warn the level whose violations cause a warning
 * @param exemptNamespaces namespaces whose Pods are not checked
 * @param exemptUsers users whose Pods are not checked
 * @param exemptRuntimeClasses RuntimeClasses whose Pods are not checked
 */
public record PodSecurityProperties(
        @DefaultValue(PodSecurityProperties.PRIVILEGED) String enforce,
        @DefaultValue(PodSecurityProperties.PRIVILEGED) String audit,
        @DefaultValue(PodSecurityProperties.PRIVILEGED) String warn,
        @DefaultValue Set<String> exemptNamespaces,
        @DefaultValue Set<String> exemptUsers,
        @DefaultValue Set<String> exemptRuntimeClasses) {

    static final String PRIVILEGED = "privileged:latest";

    public PodSecurityProperties {
        level("enforce", enforce);
        level("audit", audit);
        level("warn", warn);
    }

    PodSecurityConfig config() {
        return new PodSecurityConfig(
                new NamespacePolicy(
                        level("enforce", enforce), level("audit", audit), level("warn", warn)),
                exemptNamespaces,
                exemptUsers,
                exemptRuntimeClasses);
    }

    private static LevelVersion level(String mode, String text) {
        try {
            return LevelVersion.parse(text);
        } catch (IllegalArgumentException e) {
            throw new UserException(
                    "kaptan.gateway.pod-security.%s: %s".formatted(mode, e.getMessage()), e);
        }
    }
}
