package dev.kaptan.helpers.net;

/** An IP family. {@link #toString} returns its name in the API, such as {@code IPv4}. */
public enum IpFamily {
    IPV4("IPv4"),
    IPV6("IPv6");

    private final String apiName;

    IpFamily(String apiName) {
        this.apiName = apiName;
    }

    /** Returns the family of a valid address or CIDR. */
    public static IpFamily of(String address) {
        return address.contains(":") ? IPV6 : IPV4;
    }

    /**
     * Parses a name of the API.
     *
     * @throws IllegalArgumentException if it is neither {@code IPv4} nor {@code IPv6}
     */
    public static IpFamily named(String name) {
        return switch (name) {
            case "IPv4" -> IPV4;
            case "IPv6" -> IPV6;
            default -> throw new IllegalArgumentException("unknown IP family: " + name);
        };
    }

    public IpFamily other() {
        return this == IPV4 ? IPV6 : IPV4;
    }

    /** Returns the value that belongs to this family. */
    public <T> T select(T ipv4, T ipv6) {
        return this == IPV4 ? ipv4 : ipv6;
    }

    @Override
    public String toString() {
        return apiName;
    }
}
