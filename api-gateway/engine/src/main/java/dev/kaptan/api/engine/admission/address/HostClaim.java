package dev.kaptan.api.engine.admission.address;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The requests that an Ingress, a route or a ListenerSet asks for.
 *
 * @param path the prefix of the paths, {@link #UNBOUNDED} or {@link #CERTIFICATE}
 * @param detail what else selects the requests, so that a change of it is a new claim
 */
record HostClaim(Host host, Kind kind, String path, String detail) {

    /** The name of a rule without a host. */
    static final String ANY = "";

    /** The path of a claim that may come before any other, such as a regular expression. */
    static final String UNBOUNDED = "*";

    /** The path of a claim on the TLS handshake, which competes only with its like. */
    static final String CERTIFICATE = "certificate";

    private static final Pattern LITERAL_PATH = Pattern.compile("(/[\\w~-]++)*+/?");

    /**
     * A name at a proxy.
     *
     * @param proxy the Gateway, or empty for the proxy of all Ingresses
     * @param port 0 for all
     * @param name a DNS name, a wildcard or {@link #ANY}
     */
    record Host(String proxy, int port, String name) {

        Host {
            name = name.toLowerCase(Locale.ROOT);
        }

        /** The port tells only listeners without a name apart: a name belongs to one owner. */
        boolean isSame(Host other) {
            return proxy.equals(other.proxy)
                    && name.equals(other.name)
                    && (!name.equals(ANY) || sharesPort(other));
        }

        /**
         * A wildcard covers one label in an Ingress, and any number in the Gateway API. A rule
         * without a host covers every name.
         */
        boolean covers(Host other) {
            if (!proxy.equals(other.proxy) || !sharesPort(other)) {
                return false;
            }
            if (!name.startsWith("*.")) {
                return name.equals(ANY) && !other.name.equals(ANY);
            }
            var suffix = name.substring(1);
            return other.name.endsWith(suffix)
                    && (!proxy.isEmpty()
                            || other.name.indexOf('.') == other.name.length() - suffix.length());
        }

        private boolean sharesPort(Host other) {
            return port == 0 || other.port == 0 || port == other.port;
        }

        @Override
        public String toString() {
            return name.equals(ANY) ? "rules without a host" : "the host " + name;
        }
    }

    /** What the proxy does if several namespaces claim a host. */
    enum Kind {
        /** It merges their paths. */
        SHARED,
        /** It gives the host to the oldest claim. */
        EXCLUSIVE,
        /** Another name of a host, which gives its namespace no right to that name. */
        ALIAS,
        /** A listener, which gets all requests for its hostname, whatever routes others have. */
        LISTENER
    }

    /** Returns false for a wildcard certificate, which several namespaces may each have. */
    boolean reservesHost() {
        return !(path.equals(CERTIFICATE) && host.name().startsWith("*"));
    }

    /** A claim of a stored object, since an API timestamp. */
    record Held(HostClaim claim, String namespace, String since) {}

    /**
     * Returns whether this claim would get requests that now reach another namespace.
     *
     * @param own the claims that this one's namespace already has
     */
    boolean takesFrom(Held rival, List<Held> own) {
        var other = rival.claim();
        if (other.kind == Kind.LISTENER && kind != Kind.LISTENER) {
            return false; // its allowedRoutes decide
        }
        if (!host.isSame(other.host) && !host.covers(other.host) && !other.host.covers(host)) {
            return false;
        }
        var onHost =
                own.stream()
                        .filter(each ->
                                each.claim.kind != Kind.ALIAS && each.claim.host.isSame(host))
                        .toList();
        if (!host.isSame(other.host)) {
            return (kind == Kind.LISTENER && other.kind != Kind.LISTENER && host.covers(other.host))
                    || (onHost.isEmpty() && other.host.covers(host) && other.serves(host, own));
        }
        if (host.name().equals(ANY) && other.kind == Kind.SHARED) {
            return outranks(other);
        }
        if (onHost.isEmpty() || other.kind == Kind.ALIAS) {
            return onHost.isEmpty();
        }
        if (other.kind == Kind.SHARED
                && onHost.stream().allMatch(each -> each.claim.kind == Kind.SHARED)) {
            return outranks(other);
        }
        return onHost.stream().noneMatch(each -> each.since.compareTo(rival.since) < 0);
    }

    /**
     * Returns whether a claim that covers a host gets its requests. A default certificate gets
     * none, and a rule without a host none that a wildcard matches.
     */
    private boolean serves(Host covered, List<Held> others) {
        return !host.name().equals(ANY)
                || (!path.equals(CERTIFICATE)
                        && others.stream()
                                .map(Held::claim)
                                .noneMatch(each ->
                                        each.kind != Kind.ALIAS
                                                && !each.host.name().equals(ANY)
                                                && each.host.covers(covered)));
    }

    /** An equal path counts, because headers, a canary or the age of an object decide then. */
    private boolean outranks(HostClaim other) {
        if (kind != Kind.SHARED) {
            return true;
        }
        if (path.equals(CERTIFICATE) || other.path.equals(CERTIFICATE)) {
            return path.equals(other.path);
        }
        return !isLiteral()
                || !other.isLiteral()
                || comparable(path).startsWith(comparable(other.path));
    }

    private boolean isLiteral() {
        return LITERAL_PATH.matcher(path).matches();
    }

    /** Regular expressions ignore case, and a prefix ignores its last slash. */
    private static String comparable(String path) {
        return path.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
    }
}
