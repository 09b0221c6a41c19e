package dev.kaptan.junit;

/**
 * The result of a command in a simulated container.
 *
 * @param exitCode the command's exit code
 * @param stdout its standard output
 * @param stderr its standard error
 */
public record ExecOutput(int exitCode, String stdout, String stderr) {

    /**
     * Returns the result of a command that succeeds.
     *
     * @param stdout its standard output
     * @return a result with exit code 0
     */
    public static ExecOutput of(String stdout) {
        return new ExecOutput(0, stdout, "");
    }
}
