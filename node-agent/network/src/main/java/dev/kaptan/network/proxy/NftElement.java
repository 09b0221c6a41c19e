package dev.kaptan.network.proxy;

/**
 * One element of an nftables set or map.
 *
 * @param set the name of the set or map
 * @param value the mapped value, empty for a set
 */
public record NftElement(String set, String key, String value) {

    /** Creates a set element. */
    public static NftElement of(String set, String key) {
        return new NftElement(set, key, "");
    }

    String text() {
        return value.isEmpty() ? key : key + " : " + value;
    }
}
