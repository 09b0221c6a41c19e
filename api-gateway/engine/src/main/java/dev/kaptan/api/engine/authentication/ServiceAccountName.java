package dev.kaptan.api.engine.authentication;

import dev.kaptan.api.model.names.NameValidation;

import org.jspecify.annotations.Nullable;

/** The ServiceAccount in a user name. */
public record ServiceAccountName(String namespace, String name) {

    private static final String PREFIX = "system:serviceaccount:";

    /** Returns null if the user name is not that of a valid ServiceAccount. */
    public static @Nullable ServiceAccountName parse(String userName) {
        if (!userName.startsWith(PREFIX)) {
            return null;
        }
        var parts = userName.substring(PREFIX.length()).split(":", -1);
        return parts.length == 2
                        && NameValidation.dnsLabel(parts[0]).isEmpty()
                        && NameValidation.dnsSubdomain(parts[1]).isEmpty()
                ? new ServiceAccountName(parts[0], parts[1])
                : null;
    }
}
