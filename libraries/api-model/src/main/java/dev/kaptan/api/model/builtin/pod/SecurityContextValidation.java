package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.PathValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.stream.Stream;

/**
 * Validates the security contexts of a Pod and its containers, and the host namespaces that it
 * uses, as upstream does.
 */
final class SecurityContextValidation {
    private static final int MAX_PROFILE_LENGTH = 4095;

    private SecurityContextValidation() {}

    static void validate(Field spec) {
        validateContext(spec.get("securityContext"));
        spec.get("securityContext", "seLinuxChangePolicy").checkOneOf("MountOption", "Recursive");
        Field shared = spec.get("shareProcessNamespace");
        shared.invalidIf(
                shared.flag() && spec.get("hostPID").flag(),
                "ShareProcessNamespace and HostPID cannot both be enabled");
        boolean hasUserNamespace = spec.get("hostUsers").isSet() && !spec.get("hostUsers").flag();
        if (hasUserNamespace) {
            validateUserNamespace(spec);
        }
        for (Field container : Containers.of(spec)) {
            Field context = container.get("securityContext");
            if (context.isSet()) {
                validateContext(context);
                validatePrivileges(context, hasUserNamespace);
            }
        }
    }

    private static void validateUserNamespace(Field spec) {
        String detail = "when `hostUsers` is false";
        spec.get("hostNetwork").forbidIfSet(detail);
        spec.get("hostPID").reportedAt(spec.get("HostPID")).forbidIfSet(detail);
        spec.get("hostIPC").reportedAt(spec.get("HostIPC")).forbidIfSet(detail);
        Containers.of(spec)
                .forEach(container -> container.get("volumeDevices").forbidIfSet(detail));
    }

    private static void validatePrivileges(Field context, boolean hasUserNamespace) {
        context.get("procMount")
                .invalidIf(
                        context.get("procMount").is("Unmasked") && !hasUserNamespace,
                        "`hostUsers` must be false to use `Unmasked`");
        Field escalation = context.get("allowPrivilegeEscalation");
        if (escalation.isSet() && !escalation.flag()) {
            String detail = "cannot set `allowPrivilegeEscalation` to false and ";
            context.invalidIf(context.get("privileged").flag(), detail + "`privileged` to true");
            context.invalidIf(
                    Json.strings(context.get("capabilities", "add").value())
                            .contains("CAP_SYS_ADMIN"),
                    detail + "`capabilities.Add` CAP_SYS_ADMIN");
        }
    }

    private static void validateContext(Field context) {
        if (context.isEmpty()) {
            return;
        }
        Stream.concat(
                        Stream.of("runAsUser", "runAsGroup", "fsGroup").map(context::get),
                        context.get("supplementalGroups").items().stream())
                .forEach(id -> id.requireBetween(0, Integer.MAX_VALUE));
        validateProfile(context.get("seccompProfile"), "seccomp")
                .checkIfSet(PathValidation::descending);
        Field appArmor = validateProfile(context.get("appArmorProfile"), "AppArmor");
        if (appArmor.isSet()) {
            appArmor.require("must be set when AppArmor type is Localhost");
        }
        appArmor.invalidIf(
                !appArmor.is(appArmor.text().strip()), "must not be padded with whitespace");
        appArmor.limitLength(MAX_PROFILE_LENGTH);
    }

    /** Returns the profile's {@code localhostProfile}. */
    private static Field validateProfile(Field profile, String what) {
        if (profile.isSet()) {
            profile.get("type")
                    .require(
                            "type is required when "
                                    + what.replace("App", "app")
                                    + "Profile is set");
        }
        Field name = profile.get("localhostProfile");
        if (!profile.get("type").is("Localhost")) {
            // Upstream shows the whole profile of seccomp.
            (what.equals("seccomp") ? name.with(profile.value()) : name)
                    .invalidIf(name.isSet(), "can only be set when " + what + " type is Localhost");
        } else if (!name.isSet()) {
            name.required("must be set when " + what + " type is Localhost");
        }
        return name;
    }
}
