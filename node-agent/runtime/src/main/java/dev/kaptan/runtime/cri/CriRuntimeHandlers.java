package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.StatusRequest;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RuntimeHandler;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Maps RuntimeClass handlers to the runtimes of an engine. Nodes that share the bundled engine each
 * have a handler named after the node, because it selects the sandbox network. That handler is
 * exposed as {@code runc}, as in containerd's default configuration, and those of other nodes are
 * hidden.
 */
final class CriRuntimeHandlers {

    private static final String RUNC = "runc";

    private final CriClient criClient;
    private final @Nullable String nodeHandler;

    /**
     * @param nodeHandler null if the engine has one configuration for all sandboxes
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
     * Returns an empty list if the engine does not report handlers, as with containerd before 2.0.
     */
    List<RuntimeHandler> list() {
        var request = StatusRequest.getDefaultInstance();
        return criClient
                .runtime(Kind.OTHER, cri -> cri.status(request))
                .getRuntimeHandlersList()
                .stream()
                .flatMap(found -> {
                    boolean recursive = found.getFeatures().getRecursiveReadOnlyMounts();
                    return names(found.getName()).map(name -> new RuntimeHandler(name, recursive));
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
