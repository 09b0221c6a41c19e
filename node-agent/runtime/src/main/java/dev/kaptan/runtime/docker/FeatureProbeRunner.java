package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.exception.BadRequestException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HostConfig;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.runtime.http.DockerErrorMessages;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/** Starts a short-lived container to test whether the host allows its configuration. */
final class FeatureProbeRunner {

    private final DockerEngineClient engine;
    private final String node;
    private final BuiltInImageLoader image;
    private final ContainerRemover remover;

    FeatureProbeRunner(DockerEngineClient engine, String node) {
        this.engine = engine;
        this.node = node;
        this.image = new BuiltInImageLoader(engine);
        this.remover = new ContainerRemover(engine);
    }

    DockerEngineClient engine() {
        return engine;
    }

    /**
     * Starts a test container with this configuration. Returns Docker's error message, or null if
     * it starts.
     *
     * @param feature the name of the tested feature, used to label the container
     */
    @Nullable String rejectionMessage(String feature, HostConfig config) {
        var rejection = startError(feature, config);
        if (rejection != null && startError(feature, HostConfig.newHostConfig()) != null) {
            // No container starts now, as on a full disk, which says nothing about the feature.
            throw ContainerRuntimeException.of(Kind.START, rejection);
        }
        return rejection;
    }

    private @Nullable String startError(String feature, HostConfig config) {
        Map<String, String> labels =
                Map.of(
                        RuntimeLabels.NODE,
                        node,
                        RuntimeLabels.TYPE,
                        "probe",
                        "dev.kaptan.probed",
                        feature);
        return DockerExceptionTranslator.translated(
                Kind.OTHER,
                () -> {
                    removeLeftovers(labels);
                    String id = create(labels, config.withNetworkMode("none"));
                    try {
                        return startError(id);
                    } finally {
                        remover.remove(id);
                    }
                });
    }

    private @Nullable String startError(String id) {
        try {
            engine.commands().startContainerCmd(id).exec();
            return null;
        } catch (InternalServerErrorException | BadRequestException e) {
            return DockerErrorMessages.message(e);
        }
    }

    /** Removes probe containers that a crash left behind. */
    private void removeLeftovers(Map<String, String> labels) {
        engine.commands()
                .listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(labels)
                .exec()
                .forEach(container -> remover.remove(container.getId()));
    }

    private String create(Map<String, String> labels, HostConfig config) {
        try {
            return send(labels, config);
        } catch (NotFoundException e) {
            image.load(BuiltInImage.PAUSE);
            return send(labels, config);
        }
    }

    private String send(Map<String, String> labels, HostConfig config) {
        return engine.commands()
                .createContainerCmd(BuiltInImage.PAUSE.reference())
                .withLabels(labels)
                .withHostConfig(config)
                .exec()
                .getId();
    }
}
