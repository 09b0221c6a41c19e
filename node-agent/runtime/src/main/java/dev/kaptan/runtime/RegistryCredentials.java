package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

/** Credentials for an image registry. */
public record RegistryCredentials(String username, String password, String serverAddress) {

    /** Docker's name for the user of a login whose password is an identity token. */
    public static final String TOKEN_USER = "<token>";

    public RegistryCredentials {
        requireNonNull(username, "username");
        requireNonNull(password, "password");
        requireNonNull(serverAddress, "serverAddress");
    }

    public boolean isIdentityToken() {
        return username.equals(TOKEN_USER);
    }

    /** Omits the password, so that it never appears in logs. */
    @Override
    public String toString() {
        return username + " at " + serverAddress;
    }
}
