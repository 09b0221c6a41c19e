package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.BooleanNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the fields that only Linux or only Windows supports, as upstream does (KEP-2802). */
final class OperatingSystemValidation {
    private static final List<String> LINUX_FIELDS =
            List.of("hostUsers", "hostPID", "hostIPC", "shareProcessNamespace");
    private static final Set<String> PORTABLE_OPTIONS = Set.of("runAsNonRoot", "windowsOptions");
    private static final int MAX_CREDENTIAL_BYTES = 64 * 1024;
    private static final int MAX_USER_LENGTH = 104;

    /**
     * An optional domain and a backslash, then a user name that is more than periods and spaces.
     */
    private static final Pattern USER_NAME =
            Pattern.compile(
                    "(([^\\\\/:*?\"<>|.\\p{Cntrl}][^\\\\/:*?\"<>|\\p{Cntrl}]{0,14}|[a-zA-Z0-9][-.a-zA-Z0-9]{0,254})\\\\)?(?![."
                        + " ]+$)[^\"/\\\\:;|=,+*?<>@\\[\\]\\p{Cntrl}]{1,104}");

    private OperatingSystemValidation() {}

    static void validate(Field spec) {
        Field os = spec.get("os");
        if (os.isSet()) {
            os.get("name").require();
            os.get("name").reportedAt(os).requireOneOf("linux", "windows");
        }
        if (Containers.isWindows(spec)) {
            LINUX_FIELDS.forEach(
                    name -> spec.get(name).forbidIfSet("cannot be set for a windows pod"));
        }
        Stream.concat(Stream.of(spec), Containers.of(spec).stream())
                .map(owner -> owner.get("securityContext"))
                .filter(context -> !context.isEmpty())
                .forEach(context -> validateContext(context, os.get("name").text()));
        validateHostProcesses(spec);
    }

    private static void validateContext(Field context, String os) {
        Field options = context.get("windowsOptions");
        if (os.equals("linux")) {
            options.forbidIfSet("windows options cannot be set for a linux pod");
        } else if (os.equals("windows")) {
            context.keys().stream()
                    .filter(name -> !PORTABLE_OPTIONS.contains(name))
                    .forEach(
                            name -> context.get(name).forbidden("cannot be set for a windows pod"));
        }
        options.get("gmsaCredentialSpecName").checkIfSet(NameValidation::dnsSubdomain);
        Field credentials = options.get("gmsaCredentialSpec");
        credentials.invalidIf(
                credentials.isSet() && credentials.isEmpty(),
                "gmsaCredentialSpec cannot be an empty string");
        credentials.limitLength(MAX_CREDENTIAL_BYTES);
        options.get("runAsUserName")
                .checkIfSet(name ->
                        USER_NAME.matcher(name).matches()
                                ? List.of()
                                : List.of("runAsUserName" + userNameError(name)));
    }

    private static String userNameError(String name) {
        String user = name.substring(name.indexOf('\\') + 1);
        if (name.isEmpty()) {
            return " cannot be an empty string";
        } else if (name.chars().anyMatch(Character::isISOControl)) {
            return " cannot contain control characters";
        } else if (user.contains("\\")) {
            return " cannot contain more than one backslash";
        } else if (USER_NAME.matcher(user).matches()) {
            return "'s Domain doesn't match the NetBios nor the DNS format";
        } else if (user.isEmpty()) {
            return "'s User cannot be empty";
        } else if (user.length() > MAX_USER_LENGTH) {
            return "'s User length must not be longer than " + MAX_USER_LENGTH + " characters";
        }
        return user.matches("[. ]+")
                ? "'s User cannot contain only periods or spaces"
                : "'s User cannot contain the following characters: \"/\\:;|=,+*?<>@[]";
    }

    /**
     * Either all containers are host processes, which need the host network, or none is (KEP-1981).
     */
    private static void validateHostProcesses(Field spec) {
        Field pod = hostProcess(spec);
        var kinds = new HashSet<Boolean>();
        for (Field container : Containers.of(spec)) {
            Field own = hostProcess(container);
            own.invalidIf(
                    own.isSet() && pod.isSet() && own.flag() != pod.flag(),
                    "pod hostProcess value must be identical if both are specified, was "
                            + pod.flag());
            kinds.add(own.isSet() ? own.flag() : pod.flag());
        }
        if (kinds.size() > 1) {
            spec.invalid(
                    "",
                    "If pod contains any hostProcess containers then all containers must be"
                            + " HostProcess containers");
        }
        spec.get("hostNetwork")
                .with(BooleanNode.FALSE)
                .invalidIf(
                        kinds.contains(true) && !spec.get("hostNetwork").flag(),
                        "hostNetwork must be true if pod contains any hostProcess containers");
    }

    private static Field hostProcess(Field owner) {
        return owner.get("securityContext", "windowsOptions", "hostProcess");
    }
}
