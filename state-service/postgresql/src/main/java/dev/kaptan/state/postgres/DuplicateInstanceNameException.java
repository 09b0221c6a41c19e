package dev.kaptan.state.postgres;

import java.io.IOException;

/** Thrown when another instance on the same schema uses this instance's name. */
final class DuplicateInstanceNameException extends IOException {

    private static final long serialVersionUID = 1L;

    DuplicateInstanceNameException(String name) {
        super("another instance uses the name '" + name + "'");
    }
}
