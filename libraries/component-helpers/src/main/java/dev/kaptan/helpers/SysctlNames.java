package dev.kaptan.helpers;

/** Normalizes sysctl names, which the API accepts with dots or slashes as separators. */
public final class SysctlNames {
    private SysctlNames() {}

    /** Converts a slash-separated name, whose parts may contain dots, to the dot-separated form. */
    public static String normalize(String name) {
        int dot = name.indexOf('.');
        int slash = name.indexOf('/');
        if (slash < 0 || dot >= 0 && dot < slash) {
            return name;
        }
        var swapped = new StringBuilder();
        name.chars().forEach(c -> swapped.append(c == '.' ? '/' : c == '/' ? '.' : (char) c));
        return swapped.toString();
    }
}
