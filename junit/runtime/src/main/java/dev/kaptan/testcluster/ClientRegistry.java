package dev.kaptan.testcluster;

import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.cluster.intercept.RequestInterceptor;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Gives each client of a cluster a URL prefix by which it is recognized. Thread-safe. */
final class ClientRegistry {

    static final Caller TEST = Caller.administrator("test", Caller.Role.CLIENT);

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9.-]+");
    private static final Pattern PREFIXED = Pattern.compile("(/clients/[^/]+)(/.*)");

    private final Map<Caller, String> prefixes = new HashMap<>(Map.of(TEST, ""));
    private final Map<String, Caller> callers = new ConcurrentHashMap<>();

    /**
     * Returns a client of the test.
     *
     * @param user a ServiceAccount's user name; null for the administrator
     */
    static Caller caller(String client, @Nullable String user) {
        var identity = user == null ? InMemoryApiServer.ADMINISTRATOR : serviceAccount(user);
        return new Caller(client, Caller.Role.CLIENT, identity, RequestInterceptor.NONE);
    }

    private static User serviceAccount(String user) {
        var parts = user.split(":", 4);
        return User.serviceAccount(parts[2], parts[3]);
    }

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

    /** Returns a handler that finds each request's client in its path, and removes that prefix. */
    RequestHandler router(Function<Caller, RequestHandler> cluster) {
        return exchange -> {
            var prefixed = PREFIXED.matcher(exchange.rawPath());
            var caller = prefixed.matches() ? callers.get(prefixed.group(1)) : null;
            if (caller != null) {
                exchange.removePathPrefix(prefixed.end(1));
            }
            cluster.apply(caller == null ? TEST : caller).handle(exchange);
        };
    }
}
