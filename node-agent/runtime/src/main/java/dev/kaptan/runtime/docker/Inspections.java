package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;

import dev.kaptan.runtime.RuntimeFailure.Kind;
import dev.kaptan.runtime.adapter.LastingStates;
import dev.kaptan.runtime.adapter.LastingStates.Listed;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Lists this node's containers in one call, and inspects each once a state. */
final class Inspections<T> {

    private static final Set<String> LASTING = Set.of("running", "exited");

    private final Engine engine;
    private final Map<String, String> filter;
    private final Function<InspectContainerResponse, T> reader;
    private final LastingStates<T> states = new LastingStates<>(this::inspect);

    Inspections(
            Engine engine,
            Map<String, String> filter,
            Function<InspectContainerResponse, T> reader) {
        this.engine = engine;
        this.filter = filter;
        this.reader = reader;
    }

    List<T> list() {
        return states.read(
                Failures.translated(Kind.OTHER, this::ask).stream()
                        .map(found ->
                                new Listed(
                                        found.getId(),
                                        found.getState(),
                                        LASTING.contains(found.getState())))
                        .toList());
    }

    private List<Container> ask() {
        return engine.commands()
                .listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(filter)
                .exec();
    }

    void invalidate(String id) {
        states.invalidate(id);
    }

    /** Null if there is none of that id. */
    @Nullable T inspect(String id) {
        InspectContainerResponse found = find(engine, id);
        return found == null || !isOurs(found) ? null : reader.apply(found);
    }

    static @Nullable InspectContainerResponse find(Engine engine, String id) {
        return Failures.translated(
                Kind.OTHER,
                () -> {
                    try {
                        return engine.commands().inspectContainerCmd(id).exec();
                    } catch (NotFoundException e) {
                        return null;
                    }
                });
    }

    private boolean isOurs(InspectContainerResponse found) {
        Map<String, String> labels = found.getConfig().getLabels();
        return labels != null && labels.entrySet().containsAll(filter.entrySet());
    }
}
