package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.SysctlNames;

import java.util.HashSet;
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

    static void validate(Field spec) {
        var names = new HashSet<String>();
        for (Field sysctl : spec.get("securityContext", "sysctls").items()) {
            Field field = sysctl.get("name");
            String name = SysctlNames.normalize(field.text());
            if (name.isEmpty()) {
                field.required("");
            } else if (name.length() > MAX_NAME_LENGTH || !NAME.matcher(name).matches()) {
                field.invalid(
                        "must have at most %d characters and match regex %s"
                                .formatted(MAX_NAME_LENGTH, NAME));
            } else {
                field.requireNew(name, names);
            }
            String hostFlag =
                    name.startsWith("net.")
                            ? "hostNetwork"
                            : IPC.matcher(name).matches() ? "hostIPC" : "";
            if (spec.get(hostFlag).flag()) {
                field.invalid(name, "may not be specified when '" + hostFlag + "' is true");
            }
        }
    }
}
