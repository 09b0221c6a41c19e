package dev.kaptan.state.auth;

/** The reason an auth check rejected a request. Each has a corresponding etcd error. */
public enum AuthError {
    ROOT_USER_MISSING,
    ROOT_ROLE_MISSING,
    USER_EXISTS,
    USER_NAME_EMPTY,
    USER_NOT_FOUND,
    ROLE_EXISTS,
    ROLE_NAME_EMPTY,
    ROLE_NOT_FOUND,
    WRONG_CREDENTIALS,
    PERMISSION_DENIED,
    ROLE_NOT_GRANTED,
    PERMISSION_NOT_GRANTED,
    NOT_ENABLED,
    INVALID_TOKEN,
    OLD_REVISION,
    /** The change would lock out the root user while authentication is enabled. */
    INVALID_MANAGEMENT
}
