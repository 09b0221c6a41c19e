package dev.kaptan.fault;

import dev.kaptan.fault.internal.FaultSpec;
import dev.kaptan.fault.internal.FaultSpec.Attribute;
import dev.kaptan.fault.internal.FaultSpec.Effect;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A fault of the API server, and the requests that it affects. Instances are immutable.
 *
 * <pre>{@code
 * var fault = cluster.inject(Fault.error(409).client("operator").resource("greetings").subresource("status"));
 * // ...
 * assertEquals(1, fault.hits());
 * }</pre>
 *
 * <p>A fault affects the first matching request, unless {@link #times} or {@link #always} says
 * otherwise. It never affects the cluster's own components or the JUnit extension. The fabric8
 * client retries 429, 5xx and lost responses by itself.
 */
public final class Fault {

    private static final Set<String> VERBS =
            new TreeSet<>(
                    List.of(
                            "get",
                            "list",
                            "watch",
                            "create",
                            "update",
                            "patch",
                            "delete",
                            "deletecollection"));

    private final FaultSpec spec;

    private Fault(FaultSpec spec) {
        this.spec = spec;
    }

    private static Fault of(Effect effect, int code, Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException(
                    "the duration must not be negative, but is " + duration);
        }
        return new Fault(new FaultSpec(effect, code, duration, Map.of(), 1));
    }

    /**
     * Rejects a request without executing it.
     *
     * @param code the HTTP status, 400 to 599
     * @return the fault
     * @throws IllegalArgumentException if the code is out of range
     */
    public static Fault error(int code) {
        if (code < 400 || code > 599) {
            throw new IllegalArgumentException("code must be 400 to 599, not " + code);
        }
        return of(Effect.ERROR, code, Duration.ZERO);
    }

    /**
     * Executes a request late, even if the fault is closed in the meantime.
     *
     * @param delay real time, which advancing the cluster's clock does not skip
     * @return the fault
     * @throws IllegalArgumentException if the delay is negative
     */
    public static Fault delay(Duration delay) {
        return of(Effect.DELAY, 0, delay);
    }

    /**
     * Executes a write and closes the connection instead of responding. Reads are not affected.
     *
     * @return the fault
     */
    public static Fault lostResponse() {
        return of(Effect.LOST_RESPONSE, 0, Duration.ZERO);
    }

    /**
     * Delays the events of all matching watches, open or future, until the fault is closed. The
     * client's cache is stale for that long.
     *
     * @param lag real time, which advancing the cluster's clock does not skip
     * @return the fault
     * @throws IllegalArgumentException if the lag is negative
     */
    public static Fault watchLag(Duration lag) {
        return of(Effect.WATCH_LAG, 0, lag).always();
    }

    /**
     * Ends all matching watches that are open, or else the next one. The client must reconnect.
     *
     * @return the fault
     */
    public static Fault watchDrop() {
        return of(Effect.WATCH_DROP, 0, Duration.ZERO);
    }

    /**
     * Like {@link #watchDrop}, but with an error event of status 410. The client must list again.
     *
     * @return the fault
     */
    public static Fault watchExpiry() {
        return of(Effect.WATCH_EXPIRY, 0, Duration.ZERO);
    }

    private Fault with(Attribute attribute, String value) {
        var attributes = new EnumMap<Attribute, String>(Attribute.class);
        attributes.putAll(spec.attributes());
        attributes.put(attribute, value);
        return new Fault(
                new FaultSpec(
                        spec.effect(),
                        spec.code(),
                        spec.duration(),
                        Map.copyOf(attributes),
                        spec.times()));
    }

    /**
     * Restricts the fault to one client.
     *
     * @param name the client's name, under which the test has opened it
     * @return the restricted fault
     */
    public Fault client(String name) {
        return with(Attribute.CLIENT, name);
    }

    /**
     * Restricts the fault to one verb.
     *
     * @param verb a verb as in RBAC rules, such as {@code create} or {@code patch}
     * @return the restricted fault
     * @throws IllegalArgumentException if there is no such verb
     */
    public Fault verb(String verb) {
        if (!VERBS.contains(verb)) {
            throw new IllegalArgumentException("the verb '" + verb + "' is none of " + VERBS);
        }
        return with(Attribute.VERB, verb);
    }

    /**
     * Restricts the fault to one resource and its subresources.
     *
     * @param resource the plural name, optionally with its group: {@code pods} or {@code
     *     greetings.example.com}
     * @return the restricted fault
     * @throws IllegalArgumentException if the name looks like a kind or a path
     */
    public Fault resource(String resource) {
        if (!resource.matches("[a-z0-9.-]+")) {
            throw new IllegalArgumentException(
                    "'"
                            + resource
                            + "' is not a resource name such as pods or greetings.example.com");
        }
        return with(Attribute.RESOURCE, resource);
    }

    /**
     * Restricts the fault to one subresource.
     *
     * @param subresource such as {@code status}; empty for the main resource only
     * @return the restricted fault
     */
    public Fault subresource(String subresource) {
        return with(Attribute.SUBRESOURCE, subresource);
    }

    /**
     * Restricts the fault to requests for one namespace.
     *
     * @param namespace the namespace's name
     * @return the restricted fault
     */
    public Fault namespace(String namespace) {
        return with(Attribute.NAMESPACE, namespace);
    }

    /**
     * Restricts the fault to one object.
     *
     * @param name the object's name; for a creation, its {@code name} or {@code generateName}
     * @return the restricted fault
     */
    public Fault name(String name) {
        return with(Attribute.NAME, name);
    }

    /**
     * Sets how many requests the fault affects.
     *
     * @param times at least 1
     * @return the changed fault
     * @throws IllegalArgumentException if the number is not positive
     */
    public Fault times(int times) {
        if (times < 1) {
            throw new IllegalArgumentException("times must be at least 1, not " + times);
        }
        return new Fault(
                new FaultSpec(
                        spec.effect(), spec.code(), spec.duration(), spec.attributes(), times));
    }

    /**
     * Makes the fault affect every matching request until it is closed.
     *
     * @return the changed fault
     */
    public Fault always() {
        return times(Integer.MAX_VALUE);
    }

    /**
     * Returns the fault's description, which is internal.
     *
     * @return what the cluster reads
     */
    public FaultSpec spec() {
        return spec;
    }

    @Override
    public String toString() {
        return spec + " for " + new TreeMap<>(spec.attributes());
    }
}
