package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.helpers.SysctlNames;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/** Validates a Pod's sysctls as upstream does. */
final class SysctlValidation {
    private static final Pattern IPC =
            Pattern.compile(
                    "kernel\\.(sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)|fs\\.mqueue\\..*");

    private static final int MAX_NAME_LENGTH = 253;
    private static final String SEGMENT = "[a-z0-9]([-_a-z0-9]*[a-z0-9])?";
    private static final Pattern NAME =
            Pattern.compile("^(" + SEGMENT + "[\\./])*" + SEGMENT + "$");

    private SysctlValidation() {}

    static void validate(JsonNode spec, String path, FieldErrors errors) {
        List<ObjectNode> sysctls = Json.objectsAt(spec, "securityContext", "sysctls");
        var names = new HashSet<String>();
        for (int i = 0; i < sysctls.size(); i++) {
            String name = SysctlNames.normalize(sysctls.get(i).path("name").asString(""));
            String place = "%s.securityContext.sysctls[%d].name".formatted(path, i);
            if (name.isEmpty()) {
                errors.required(place);
            } else if (name.length() > MAX_NAME_LENGTH || !NAME.matcher(name).matches()) {
                errors.invalid(
                        place,
                        name,
                        "must have at most %d characters and match regex %s"
                                .formatted(MAX_NAME_LENGTH, NAME));
            } else if (!names.add(name)) {
                errors.duplicate(place, name);
            }
            String hostFlag =
                    name.startsWith("net.")
                            ? "hostNetwork"
                            : IPC.matcher(name).matches() ? "hostIPC" : "";
            if (spec.path(hostFlag).asBoolean(false)) {
                errors.invalid(place, name, "may not be specified when '" + hostFlag + "' is true");
            }
        }
    }
}
