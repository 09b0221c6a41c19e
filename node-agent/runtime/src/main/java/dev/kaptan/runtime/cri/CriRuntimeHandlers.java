package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.StatusRequest;
import dev.kaptan.cri.api.Cri.StatusResponse;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RuntimeHandler;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Maps RuntimeClass handlers to the runtime handlers of an engine. On Kaptan's embedded containerd,
 * each node has its own handler, which selects that node's CNI configuration. Users see their
 * node's handler as {@code runc} and do not see those of other nodes.
 */
final class CriRuntimeHandlers {

    private static final String RUNC = "runc";

    private final CriClient criClient;
    private final @Nullable String nodeHandler;

    /**
     * Creates the mapping.
     *
     * @param nodeHandler this node's own handler, or null if the engine has no per-node handlers
     */
    CriRuntimeHandlers(CriClient criClient, @Nullable String nodeHandler) {
        this.criClient = criClient;
        this.nodeHandler = nodeHandler;
    }

    /**
     * Returns the engine's name for a handler.
     *
     * @param requested null for the default handler
     */
    String toEngineName(@Nullable String requested) {
        if (nodeHandler == null) {
            return Objects.requireNonNullElse(requested, "");
        }
        if (requested == null || requested.equals(RUNC)) {
            return nodeHandler;
        }
        throw ContainerRuntimeException.of(
                Kind.CREATE,
                "failed to get sandbox runtime: no runtime for \"%s\" is configured"
                        .formatted(requested));
    }

    /**
     * Lists the handlers that Pods can use. The list is empty if the engine reports none, like
     * containerd before 2.0.
     */
    List<RuntimeHandler> list() {
        var request = StatusRequest.getDefaultInstance();
        return of(criClient.runtime(Kind.OTHER, cri -> cri.status(request)));
    }

    List<RuntimeHandler> of(StatusResponse status) {
        return status.getRuntimeHandlersList().stream()
                .flatMap(found -> {
                    var features = found.getFeatures();
                    return names(found.getName())
                            .map(name ->
                                    new RuntimeHandler(
                                            name,
                                            features.getRecursiveReadOnlyMounts(),
                                            features.getUserNamespaces()));
                })
                .toList();
    }

    private Stream<String> names(String found) {
        if (nodeHandler == null) {
            return Stream.of(found);
        }
        return found.equals(nodeHandler) ? Stream.of("", RUNC) : Stream.of();
    }
}
