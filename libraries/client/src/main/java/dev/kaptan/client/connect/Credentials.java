package dev.kaptan.client.connect;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Objects;

/** The credentials of a component for the API server. */
public sealed interface Credentials {

    /**
     * Credentials from the current context of a kubeconfig file.
     *
     * @param master replaces the server's address in the file, unless it is null
     */
    record Kubeconfig(Path file, @Nullable String master) implements Credentials {
        public Kubeconfig(Path file) {
            this(file, null);
        }

        public Kubeconfig {
            Objects.requireNonNull(file, "file");
        }
    }

    /**
     * Credentials given as PEM files and a token. Each is optional unless the server requires it.
     *
     * @param master the server's address, such as {@code https://127.0.0.1:6443}
     */
    record Explicit(
            String master,
            @Nullable Path ca,
            @Nullable Path certificate,
            @Nullable Path key,
            @Nullable String token)
            implements Credentials {
        public Explicit {
            Objects.requireNonNull(master, "master");
            if ((certificate == null) != (key == null)) {
                throw new UserException(
                        "a client certificate and its key must be set together: set both or"
                                + " neither");
            }
        }
    }
}
