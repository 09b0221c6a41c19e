package dev.kaptan.standalone.datadir;

import dev.kaptan.helpers.UserException;

import java.util.regex.Pattern;

/** The value of {@code --memory}, in JVM or Kubernetes notation. All units are binary. */
public record MemorySize(long bytes) {

    private static final Pattern FORM = Pattern.compile("(?i)(\\d{1,6})([mg])i?b?");
    private static final long MINIMUM = 256L << 20;

    /**
     * Parses a size.
     *
     * @param text for example {@code 2g}, {@code 2Gi} or {@code 768m}
     * @throws UserException if it is malformed, or too small to run a cluster
     */
    public static MemorySize parse(String text) {
        var size = FORM.matcher(text);
        long bytes =
                size.matches()
                        ? Long.parseLong(size.group(1))
                                << (size.group(2).equalsIgnoreCase("g") ? 30 : 20)
                        : 0;
        if (bytes < MINIMUM) {
            throw new UserException(
                    "--memory must be a size of at least 256Mi, such as 768Mi or 4Gi, not '%s'"
                            .formatted(text));
        }
        return new MemorySize(bytes);
    }
}
