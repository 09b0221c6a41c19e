package dev.kaptan.helpers.net;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Since when an object has claimed each of its hosts, listeners, IPs and ports. The oldest claim
 * wins a conflict, so that editing an older object takes nothing from another namespace (ADR 109).
 *
 * @param created the object's {@code creationTimestamp}
 * @param added the API timestamps of the claims that an update added later, by their keys
 */
public record AddressClaims(String created, SortedMap<String, String> added) {

    /** Holds {@code KEY=TIME} pairs, separated by commas. Only the API server can change it. */
    public static final String ANNOTATION = "kaptan.dev/address-claims";

    /** Copies the map. */
    public AddressClaims {
        added = Collections.unmodifiableSortedMap(new TreeMap<>(added));
    }

    /** Ignores what it cannot read, because a new object's annotation is the client's. */
    public static AddressClaims of(@Nullable String created, @Nullable String annotation) {
        var added = new TreeMap<String, String>();
        for (var pair : Objects.requireNonNullElse(annotation, "").split(",", -1)) {
            int equals = pair.lastIndexOf('=');
            if (equals > 0) {
                added.put(pair.substring(0, equals), pair.substring(equals + 1));
            }
        }
        return new AddressClaims(Objects.requireNonNullElse(created, ""), added);
    }

    /** Returns the API timestamp since which the object has had all these claims. */
    public String since(String... keys) {
        var latest = created;
        for (var key : keys) {
            var time = added.getOrDefault(key, "");
            latest = time.compareTo(latest) > 0 ? time : latest;
        }
        return latest;
    }

    /** Returns the value for {@link #ANNOTATION}. */
    public String annotation() {
        return added.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }

    /** Returns the key for a host of an Ingress or a route; empty stands for all hosts. */
    public static String host(String name) {
        return "host:" + name.toLowerCase(Locale.ROOT);
    }

    /** Returns the key for the Gateway or ListenerSet that an object attaches to. */
    public static String parent(String kind, String namespace, String name) {
        return "parent:" + kind + "/" + namespace + "/" + name;
    }

    /**
     * Returns the key for the listeners of a {@link #parent} that a route selects.
     *
     * @param name empty for all names
     * @param port 0 for all ports
     */
    public static String section(String parent, String name, int port) {
        return parent + "/" + name + "/" + port;
    }

    /** Returns the key for a listener of a ListenerSet. */
    public static String listener(String protocol, int port, String hostname) {
        return "listener:" + port + "/" + protocol + "/" + hostname;
    }

    /** Returns the key for one of a Service's {@code externalIPs}. */
    public static String externalIp(String address) {
        return "external-ip:" + IpAddress.canonical(address);
    }

    /** Returns the key for a Service's port on its {@code externalIPs}. */
    public static String externalPort(String protocol, int port) {
        return "external-port:" + port + "/" + protocol.toUpperCase(Locale.ROOT);
    }

    /** Returns the key for a LoadBalancer's port, which it also claims on {@code localhost}. */
    public static String balancerPort(String protocol, int port) {
        return "port:" + port + "/" + protocol.toUpperCase(Locale.ROOT);
    }
}
