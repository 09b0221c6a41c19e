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
 * The runtimes of an engine, as RuntimeClasses name them. Nodes that share Kaptan's own engine have
 * one each, named after the node, since the network of a sandbox hangs on it: that one is called
 * {@code runc} here, as in containerd's own configuration, and those of other nodes do not exist.
 */
final class CriRuntimeHandlers {

    private static final String RUNC = "runc";

    private final CriClient engine;
    private final @Nullable String ofNode;

    /**
     * @param ofNode null where the engine has one configuration for all its sandboxes
     */
    CriRuntimeHandlers(CriClient engine, @Nullable String ofNode) {
        this.engine = engine;
        this.ofNode = ofNode;
    }

    /**
     * The engine's name of a runtime.
     *
     * @param wanted null for the default one
     */
    String named(@Nullable String wanted) {
        if (ofNode == null) {
            return Objects.requireNonNullElse(wanted, "");
        }
        if (wanted == null || wanted.equals(RUNC)) {
            return ofNode;
        }
        throw ContainerRuntimeException.of(
                Kind.CREATE,
                "failed to get sandbox runtime: no runtime for \"%s\" is configured"
                        .formatted(wanted));
    }

    /** None where the engine does not tell, as containerd before 2.0. */
    List<RuntimeHandler> list() {
        var asked = StatusRequest.getDefaultInstance();
        return engine
                .runtime(Kind.OTHER, cri -> cri.status(asked))
                .getRuntimeHandlersList()
                .stream()
                .flatMap(found -> {
                    boolean recursive = found.getFeatures().getRecursiveReadOnlyMounts();
                    return names(found.getName()).map(name -> new RuntimeHandler(name, recursive));
                })
                .toList();
    }

    private Stream<String> names(String found) {
        if (ofNode == null) {
            return Stream.of(found);
        }
        return found.equals(ofNode) ? Stream.of("", RUNC) : Stream.of();
    }
}
