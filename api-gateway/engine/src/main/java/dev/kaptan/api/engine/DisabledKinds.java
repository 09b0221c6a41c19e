package dev.kaptan.api.engine;

import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

/** The built-in kinds that {@link ServedApis} turns off. Thread-safe. */
final class DisabledKinds {

    private final Kinds disabled;
    private @Nullable Kinds source;
    private @Nullable Kinds remaining;

    DisabledKinds(Kinds builtIn, ServedApis apis) {
        disabled = builtIn.without(apis::serves);
    }

    /**
     * @throws ApiException if the request is for one of them
     */
    void requireEnabled(RequestInfo request) {
        if (request.resourceRequest()
                && disabled.byResource(request.apiGroup(), request.apiVersion(), request.resource())
                        != null) {
            throw ApiException.unknownPath();
        }
    }

    /** Returns the other kinds. Discovery caches by identity, so it is one instance for each. */
    Kinds removeFrom(Kinds all) {
        return disabled.all().isEmpty() ? all : remainingOf(all);
    }

    private synchronized Kinds remainingOf(Kinds all) {
        if (remaining == null || source != all) {
            remaining =
                    all.without(kind ->
                            disabled.byResource(kind.group(), kind.version(), kind.plural())
                                    != null);
            source = all;
        }
        return remaining;
    }
}
