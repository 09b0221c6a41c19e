package dev.kaptan.state;

/** Thrown for an invalid setting. The message names the property and explains how to fix it. */
public final class InvalidSettingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InvalidSettingException(String property, String advice) {
        super("kaptan.state." + property + ": " + advice);
    }

    public InvalidSettingException(String property, String advice, Throwable cause) {
        super("kaptan.state." + property + ": " + advice, cause);
    }
}
