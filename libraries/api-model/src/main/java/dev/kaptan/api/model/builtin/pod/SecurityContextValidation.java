package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates user IDs, group IDs and seccomp and AppArmor profile names as upstream does. */
final class SecurityContextValidation {
    private static final int MAX_PROFILE_LENGTH = 4095;
    private static final String LOCALHOST = "Localhost";

    private SecurityContextValidation() {}

    /** Validates the {@code securityContext} of a Pod or a container. */
    static void validate(JsonNode context, String path, FieldErrors errors) {
        for (String id : List.of("runAsUser", "runAsGroup", "fsGroup")) {
            validateId(context.path(id), path + "." + id, errors);
        }
        JsonNode groups = context.path("supplementalGroups");
        for (int i = 0; i < groups.size(); i++) {
            validateId(groups.get(i), path + ".supplementalGroups[" + i + "]", errors);
        }
        JsonNode seccomp = context.path("seccompProfile");
        if (seccomp.isObject()) {
            String place = path + ".seccompProfile.localhostProfile";
            validateLocalhostProfile(seccomp, place, "seccomp", errors);
            PodVolumeValidation.validateRelativePath(localhostProfile(seccomp), place, errors);
        }
        JsonNode appArmor = context.path("appArmorProfile");
        if (appArmor.isObject()) {
            String place = path + ".appArmorProfile.localhostProfile";
            validateLocalhostProfile(appArmor, place, "AppArmor", errors);
            String name = localhostProfile(appArmor);
            if (!name.equals(name.strip())) {
                errors.invalid(place, name, "must not be padded with whitespace");
            }
            if (name.length() > MAX_PROFILE_LENGTH) {
                errors.tooLong(place, MAX_PROFILE_LENGTH);
            }
        }
    }

    private static void validateId(JsonNode id, String path, FieldErrors errors) {
        long value = id.asLong(0);
        if (value < 0 || value > Integer.MAX_VALUE) {
            errors.invalid(path, value, "must be between 0 and 2147483647, inclusive");
        }
    }

    private static String localhostProfile(JsonNode profile) {
        return profile.path("localhostProfile").asString("");
    }

    private static void validateLocalhostProfile(
            JsonNode profile, String place, String what, FieldErrors errors) {
        boolean localhost = profile.path("type").asString("").equals(LOCALHOST);
        if (localhost && localhostProfile(profile).isEmpty()) {
            errors.required(place, "must be set when " + what + " type is Localhost");
        } else if (!localhost && profile.has("localhostProfile")) {
            errors.invalid(
                    place,
                    localhostProfile(profile),
                    "can only be set when " + what + " type is Localhost");
        }
    }
}
