package dev.kaptan.differential;

/**
 * One value in which the two servers differ.
 *
 * @param caseName starts with the suite, such as {@code generated Service/cluster-ip create
 *     /spec/type=null}
 * @param path a leaf of an {@link Observation}
 */
public record Difference(String caseName, String path, String upstream, String kaptan) {
    /** The value of a leaf that one side does not have. */
    public static final String ABSENT = "<absent>";

    /**
     * Describes the difference without its case, so that equal ones of many cases can be grouped.
     */
    public String summary() {
        return path + ": upstream " + upstream + ", Kaptan " + kaptan;
    }
}
