package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.adapter.InspectionCache;
import dev.kaptan.runtime.adapter.InspectionCache.ListedState;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Lists and inspects this node's Docker containers. A container is inspected again only when its
 * state changes.
 */
final class ContainerInspector<T> {

    private static final Set<String> STABLE_STATES = Set.of("running", "exited");

    private final DockerEngineClient engine;
    private final Map<String, String> filter;
    private final Function<InspectContainerResponse, T> reader;
    private final InspectionCache<T> states = new InspectionCache<>(this::inspect);

    ContainerInspector(
            DockerEngineClient engine,
            Map<String, String> filter,
            Function<InspectContainerResponse, T> reader) {
        this.engine = engine;
        this.filter = filter;
        this.reader = reader;
    }

    List<T> list() {
        return states.read(
                DockerExceptionTranslator.translated(Kind.OTHER, this::listContainers).stream()
                        .map(found ->
                                new ListedState(
                                        found.getId(),
                                        found.getState(),
                                        STABLE_STATES.contains(found.getState())))
                        .toList());
    }

    private List<Container> listContainers() {
        return engine.commands()
                .listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(filter)
                .exec();
    }

    void invalidate(String id) {
        states.invalidate(id);
    }

    /**
     * Inspects a container. Returns null if it does not exist or does not match this inspector's
     * label filter.
     */
    @Nullable T inspect(String id) {
        InspectContainerResponse found = find(engine, id);
        return found == null || !matchesFilter(found) ? null : reader.apply(found);
    }

    static @Nullable InspectContainerResponse find(DockerEngineClient engine, String id) {
        return DockerExceptionTranslator.translated(
                Kind.OTHER,
                () -> {
                    try {
                        return engine.commands().inspectContainerCmd(id).exec();
                    } catch (NotFoundException e) {
                        return null;
                    }
                });
    }

    private boolean matchesFilter(InspectContainerResponse found) {
        Map<String, String> labels = found.getConfig().getLabels();
        return labels != null && labels.entrySet().containsAll(filter.entrySet());
    }
}
