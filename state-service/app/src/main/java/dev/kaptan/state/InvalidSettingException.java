package dev.kaptan.state;

/** A setting that cannot be used: names the property and says what to put there. */
public final class InvalidSettingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InvalidSettingException(String property, String advice) {
        super("kaptan.state." + property + ": " + advice);
    }

    public InvalidSettingException(String property, String advice, Throwable cause) {
        super("kaptan.state." + property + ": " + advice, cause);
    }
}
