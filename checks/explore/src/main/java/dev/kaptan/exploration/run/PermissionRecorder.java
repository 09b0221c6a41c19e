package dev.kaptan.exploration.run;

import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.cluster.intercept.ClientRequest;
import dev.kaptan.observation.gateway.AccessRecorder;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Records the operator's requests in one run, and those that its roles do not allow. A denied
 * request is executed anyway, so that one missing permission hides neither the next nor any other
 * bug. Thread-safe.
 */
final class PermissionRecorder {
    private final AccessRecorder accesses = new AccessRecorder();
    private final Map<String, String> denials = new ConcurrentSkipListMap<>();

    PermissionRecorder(Testbed testbed) {
        var gateway = testbed.cluster().gateway();
        gateway.add(accesses);
        if (!testbed.operatorUser().equals(InMemoryApiServer.ADMINISTRATOR)) {
            gateway.overrideDenials((request, denial) ->
                    denials.putIfAbsent(permission(request), String.valueOf(denial.getMessage())));
        }
    }

    private static String permission(ClientRequest request) {
        var info = request.info();
        var group = info.apiGroup().isEmpty() ? "" : "." + info.apiGroup();
        return info.verb()
                + " "
                + (info.resourceRequest() ? request.resource() + group : info.path());
    }

    Set<RequestInfo> requests() {
        return accesses.requestsOf(Caller.OPERATOR);
    }

    /** Returns the messages by permission. */
    Map<String, String> denials() {
        return new TreeMap<>(denials);
    }
}
