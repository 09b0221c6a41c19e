package dev.kaptan.api.engine.server.authentication;

import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.AccessListener;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Calls all added listeners, and survives each. Thread-safe. */
public final class AccessListeners implements AccessListener {

    private static final Logger LOG = LoggerFactory.getLogger(AccessListeners.class);

    private final List<AccessListener> listeners;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    public AccessListeners(Plugins plugins) {
        listeners = plugins.ofType(AccessListener.class);
    }

    @Override
    public void authenticated(User user) {
        notifyEach(listener -> listener.authenticated(user));
    }

    @Override
    public void rejected(String reason) {
        notifyEach(listener -> listener.rejected(reason));
    }

    @Override
    public void denied(User user, RequestInfo request, String reason) {
        notifyEach(listener -> listener.denied(user, request, reason));
    }

    private void notifyEach(Consumer<AccessListener> call) {
        for (var listener : listeners) {
            try {
                call.accept(listener);
            } catch (RuntimeException | LinkageError e) {
                if (logged.add(listener.name())) {
                    LOG.warn(
                            "The listener {} failed; further failures are not logged",
                            listener.name(),
                            e);
                }
            }
        }
    }
}
