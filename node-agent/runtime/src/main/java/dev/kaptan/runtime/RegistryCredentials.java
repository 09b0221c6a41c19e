package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

/** Credentials for an image registry. */
public record RegistryCredentials(String username, String password, String serverAddress) {

    public RegistryCredentials {
        requireNonNull(username, "username");
        requireNonNull(password, "password");
        requireNonNull(serverAddress, "serverAddress");
    }

    /** Omits the password, so that it never appears in logs. */
    @Override
    public String toString() {
        return username + " at " + serverAddress;
    }
}
