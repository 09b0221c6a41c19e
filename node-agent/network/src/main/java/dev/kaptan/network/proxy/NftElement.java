package dev.kaptan.network.proxy;

/**
 * One element of a set or map of the table.
 *
 * @param set that holds it
 * @param value empty in sets
 */
public record NftElement(String set, String key, String value) {

    /** An element of a set. */
    public static NftElement of(String set, String key) {
        return new NftElement(set, key, "");
    }

    String text() {
        return value.isEmpty() ? key : key + " : " + value;
    }
}
