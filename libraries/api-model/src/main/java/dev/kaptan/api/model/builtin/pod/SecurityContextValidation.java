package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** What upstream asks of users, groups, and the names of seccomp and AppArmor profiles. */
final class SecurityContextValidation {
    private static final int LONGEST = 4095;
    private static final String LOCALHOST = "Localhost";

    private SecurityContextValidation() {}

    /**
     * @param context the {@code securityContext} of a Pod or a container
     */
    static void validate(JsonNode context, String path, FieldErrors errors) {
        for (String id : List.of("runAsUser", "runAsGroup", "fsGroup")) {
            id(context.path(id), path + "." + id, errors);
        }
        JsonNode groups = context.path("supplementalGroups");
        for (int i = 0; i < groups.size(); i++) {
            id(groups.get(i), path + ".supplementalGroups[" + i + "]", errors);
        }
        JsonNode seccomp = context.path("seccompProfile");
        if (seccomp.isObject()) {
            String place = path + ".seccompProfile.localhostProfile";
            requireOnlyWhereMeant(seccomp, place, "seccomp", errors);
            PodVolumeValidation.relative(name(seccomp), place, errors);
        }
        JsonNode appArmor = context.path("appArmorProfile");
        if (appArmor.isObject()) {
            String place = path + ".appArmorProfile.localhostProfile";
            requireOnlyWhereMeant(appArmor, place, "AppArmor", errors);
            String name = name(appArmor);
            if (!name.equals(name.strip())) {
                errors.invalid(place, name, "must not be padded with whitespace");
            }
            if (name.length() > LONGEST) {
                errors.tooLong(place, LONGEST);
            }
        }
    }

    private static void id(JsonNode id, String path, FieldErrors errors) {
        long value = id.asLong(0);
        if (value < 0 || value > Integer.MAX_VALUE) {
            errors.invalid(path, value, "must be between 0 and 2147483647, inclusive");
        }
    }

    private static String name(JsonNode profile) {
        return profile.path("localhostProfile").asString("");
    }

    private static void requireOnlyWhereMeant(
            JsonNode profile, String place, String what, FieldErrors errors) {
        boolean meant = profile.path("type").asString("").equals(LOCALHOST);
        if (meant && name(profile).isEmpty()) {
            errors.required(place, "must be set when " + what + " type is Localhost");
        } else if (!meant && profile.has("localhostProfile")) {
            errors.invalid(
                    place, name(profile), "can only be set when " + what + " type is Localhost");
        }
    }
}
