package dev.kaptan.network.http;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The servers behind Services. */
@FunctionalInterface
public interface BackendSelector {

    /**
     * @param tried in vain for this request
     * @return null if no other is ready
     */
    @Nullable BackendEndpoint choose(ServiceBackend target, List<BackendEndpoint> tried);
}
