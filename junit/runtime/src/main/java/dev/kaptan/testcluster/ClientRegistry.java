package dev.kaptan.testcluster;

import dev.kaptan.testcluster.gateway.Caller;
import dev.kaptan.testcluster.http.RequestRouter;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Gives each client of a cluster a URL prefix by which it is recognized. Thread-safe. */
final class ClientRegistry {

    static final Caller TEST = Caller.administrator("test", Caller.Role.CLIENT);

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9.-]+");
    private static final Pattern PREFIXED = Pattern.compile("(/clients/[^/]+)(/.*)");

    private final Map<Caller, String> prefixes = new HashMap<>(Map.of(TEST, ""));
    private final Map<String, Caller> callers = new ConcurrentHashMap<>();

    /**
     * @throws IllegalArgumentException if the caller's name does not fit into a URL
     */
    synchronized String prefixOf(Caller caller) {
        if (!NAME.matcher(caller.name()).matches()) {
            throw new IllegalArgumentException(
                    "a client's name has only letters, digits, dots and dashes, unlike '"
                            + caller.name()
                            + "'");
        }
        var prefix =
                prefixes.computeIfAbsent(
                        caller, any -> "/clients/" + caller.name() + "-" + (callers.size() + 1));
        callers.put(prefix, caller);
        return prefix;
    }

    RequestRouter.Route route(TestCluster cluster, String path) {
        var prefixed = PREFIXED.matcher(path);
        var caller = prefixed.matches() ? callers.get(prefixed.group(1)) : null;
        return caller == null
                ? cluster.route(TEST, path)
                : cluster.route(caller, prefixed.group(2));
    }
}
