package dev.kaptan.api.engine.admission.podsecurity;

import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.containers;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.plural;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.quoted;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.setters;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Pod Security checks that keep Pods from disabling AppArmor, seccomp, SELinux or /proc masking.
 */
final class SecurityProfileChecks {

    private static final String APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/";
    private static final String SECCOMP_OF_POD = "seccomp.security.alpha.kubernetes.io/pod";
    private static final String SECCOMP = "container.seccomp.security.alpha.kubernetes.io/";

    private static final Set<String> PROFILES = Set.of("RuntimeDefault", "Localhost");
    private static final int SECCOMP_IN_FIELDS = 19;
    private static final int USER_NAMESPACE_EXEMPT_SINCE = 35;

    private static final String ENGINE_TYPE = "container_engine_t";
    private static final int ENGINE_TYPE_ALLOWED = 31;
    private static final Set<String> SE_LINUX_TYPES =
            Set.of("", "container_t", "container_init_t", "container_kvm_t");

    private SecurityProfileChecks() {}

    static @Nullable PodSecurityViolation appArmor(PodSecurityView pod, int minor) {
        var forbidden = new TreeSet<String>();
        var violators = new ArrayList<String>();
        String setters = profileSetters(pod, "appArmorProfile", forbidden);
        if (!setters.isEmpty()) {
            violators.add(setters);
        }
        var annotations = new TreeSet<String>();
        pod.annotations()
                .properties()
                .forEach(each -> {
                    String value = each.getValue().asString("");
                    if (each.getKey().startsWith(APP_ARMOR) && !isAppArmorAllowed(value)) {
                        annotations.add(each.getKey() + "=\"" + value + "\"");
                    }
                });
        if (!annotations.isEmpty()) {
            violators.add(plural("annotation", annotations));
            forbidden.addAll(annotations);
        }
        return violators.isEmpty()
                ? null
                : new PodSecurityViolation(
                        plural("forbidden AppArmor profile", forbidden),
                        "%s must not set AppArmor profile type to %s"
                                .formatted(String.join(" and ", violators), quoted(forbidden)));
    }

    private static boolean isAppArmorAllowed(String profile) {
        return profile.isEmpty()
                || profile.equals("runtime/default")
                || profile.startsWith("localhost/");
    }

    /**
     * Describes the Pod and containers that set a forbidden profile type, and collects those types.
     */
    private static String profileSetters(PodSecurityView pod, String field, Set<String> forbidden) {
        Predicate<JsonNode> wrong =
                securityContext -> {
                    JsonNode profile = securityContext.path(field);
                    String type = profile.path("type").asString("");
                    boolean bad = profile.isObject() && !PROFILES.contains(type);
                    if (bad) {
                        forbidden.add(type);
                    }
                    return bad;
                };
        return setters(wrong.test(pod.security()), pod.containersWith(wrong));
    }

    static @Nullable PodSecurityViolation seccomp(PodSecurityView pod, int minor) {
        if (minor < SECCOMP_IN_FIELDS) {
            return seccompAnnotations(pod);
        }
        var forbidden = new TreeSet<String>();
        String setters = profileSetters(pod, "seccompProfile", forbidden);
        return setters.isEmpty()
                ? null
                : new PodSecurityViolation(
                        "seccompProfile",
                        "%s must not set securityContext.seccompProfile.type to %s"
                                .formatted(setters, quoted(forbidden)));
    }

    private static @Nullable PodSecurityViolation seccompAnnotations(PodSecurityView pod) {
        var names = new ArrayList<String>(List.of(SECCOMP_OF_POD));
        pod.containers().forEach(each -> names.add(SECCOMP + PodSecurityView.name(each)));
        var forbidden = new TreeSet<String>();
        for (String name : names) {
            JsonNode value = pod.annotations().path(name);
            if (value.isString() && !isSeccompAllowed(value.asString())) {
                forbidden.add(name + "=\"" + value.asString() + "\"");
            }
        }
        return forbidden.isEmpty()
                ? null
                : new PodSecurityViolation(
                        "seccompProfile",
                        "forbidden %s %s"
                                .formatted(
                                        plural("annotation", forbidden),
                                        String.join(", ", forbidden)));
    }

    private static boolean isSeccompAllowed(String profile) {
        return profile.equals("runtime/default")
                || profile.equals("docker/default")
                || profile.startsWith("localhost/");
    }

    static @Nullable PodSecurityViolation restrictedSeccomp(PodSecurityView pod, int minor) {
        if (PrivilegeChecks.isExemptWindowsPod(pod, minor)) {
            return null;
        }
        PodSecurityViolation wrong = seccomp(pod, minor);
        if (wrong != null || pod.security().path("seccompProfile").isObject()) {
            return wrong;
        }
        List<String> silent = pod.containersWith(each -> !each.path("seccompProfile").isObject());
        return silent.isEmpty()
                ? null
                : new PodSecurityViolation(
                        "seccompProfile",
                        "pod or %s must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\""
                                .formatted(containers(silent)));
    }

    static @Nullable PodSecurityViolation procMount(PodSecurityView pod, int minor) {
        return minor >= USER_NAMESPACE_EXEMPT_SINCE && pod.usesUserNamespace()
                ? null
                : maskedProcMount(pod, minor);
    }

    static @Nullable PodSecurityViolation maskedProcMount(PodSecurityView pod, int minor) {
        var forbidden = new TreeSet<String>();
        List<String> setting =
                pod.containersWith(each -> {
                    String type = each.path("procMount").asString("Default");
                    if (!type.equals("Default")) {
                        forbidden.add(type);
                    }
                    return !type.equals("Default");
                });
        return setting.isEmpty()
                ? null
                : new PodSecurityViolation(
                        "procMount",
                        "%s must not set securityContext.procMount to %s"
                                .formatted(containers(setting), quoted(forbidden)));
    }

    static @Nullable PodSecurityViolation seLinux(PodSecurityView pod, int minor) {
        var types = new TreeSet<String>();
        var fields = new TreeSet<String>();
        Predicate<JsonNode> wrong =
                each -> {
                    JsonNode options = each.path("seLinuxOptions");
                    String type = options.path("type").asString("");
                    boolean allowed =
                            SE_LINUX_TYPES.contains(type)
                                    || type.equals(ENGINE_TYPE) && minor >= ENGINE_TYPE_ALLOWED;
                    if (!allowed) {
                        types.add(type);
                    }
                    boolean user = !Json.text(options, "user").isEmpty();
                    boolean role = !Json.text(options, "role").isEmpty();
                    if (user) {
                        fields.add("user");
                    }
                    if (role) {
                        fields.add("role");
                    }
                    return !allowed || user || role;
                };
        String setters = setters(wrong.test(pod.security()), pod.containersWith(wrong));
        var details = new ArrayList<String>();
        if (!types.isEmpty()) {
            details.add(plural("type", types) + " " + quoted(types));
        }
        fields.descendingSet().forEach(field -> details.add(field + " may not be set"));
        return PodSecurityViolation.by(
                "seLinuxOptions",
                setters,
                "set forbidden securityContext.seLinuxOptions: " + String.join("; ", details));
    }
}
