package dev.kaptan.agent.image;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.docker.DockerLogins;
import dev.kaptan.service.Sha256;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Ensures that the image of a container is on the node, and that its Pod may use it. */
public final class ImagePuller {
    private static final String PULL_FAILED = "ErrImagePull";

    private final ContainerRuntime runtime;
    private final ImagePullKeyring secrets;
    private final ImageOwnership ownership;
    private final ImagePullRecords records;
    private final LocalImageSource localImages;
    private final InstantSource clock;

    /** Any Pod may pull with these. */
    private final List<DockerLogins> nodeLogins;

    public ImagePuller(
            ContainerRuntime runtime,
            ConfigMapAndSecretSource configSource,
            ImageOwnership ownership,
            ImagePullRecords records,
            LocalImageSource localImages,
            List<DockerLogins> nodeLogins,
            InstantSource clock) {
        this.nodeLogins = nodeLogins;
        this.localImages = localImages;
        this.ownership = ownership;
        this.records = records;
        this.runtime = runtime;
        this.secrets = new ImagePullKeyring(configSource);
        this.clock = clock;
    }

    /**
     * Returns a container's image, pulling it if necessary.
     *
     * @param events receives the reason and message of {@code Pulling} and {@code Pulled} events
     * @throws ImagePullException with the container's waiting reason, if the image is not available
     */
    public Image ensure(Pod pod, PodContainer container, BiConsumer<String, String> events) {
        return ensure(pod, container.image(), container.spec().getImagePullPolicy(), events);
    }

    /**
     * Returns the referenced image, pulling it if necessary. Used for image volumes, for example.
     *
     * @param pullPolicy the pull policy, or null to derive it from the tag
     */
    public Image ensure(
            Pod pod,
            String reference,
            @Nullable String pullPolicy,
            BiConsumer<String, String> events) {
        var name = new ImageName(reference);
        name.requireValid();
        var policy = policy(pullPolicy, name);
        String note;
        try {
            note = policy.equals("Always") ? "" : syncLocalImage(name, events);
        } catch (ContainerRuntimeException failedCopy) {
            // What the node has under that name is outdated or incomplete.
            if (policy.equals("Never")) {
                throw ImagePullException.of(PULL_FAILED, String.valueOf(failedCopy.getMessage()));
            }
            return pull(pod, name, events, () -> "; " + failedCopy.getMessage());
        }
        var present = policy.equals("Always") ? null : runtime.image(name.text());
        if (present != null && records.allows(present, () -> secrets.credentials(pod, name))) {
            ownership.recordUse(name, present);
            events.accept("Pulled", alreadyPresent(name.text()));
            return present;
        }
        if (policy.equals("Never")) {
            throw ImagePullException.of(
                    "ErrImageNeverPull",
                    "Container image \"%s\" is not present with pull policy of Never%s"
                            .formatted(name.text(), note));
        }
        return pull(
                pod,
                name,
                events,
                () -> policy.equals("Always") ? adviceIfPresent(pod, name) : note);
    }

    /**
     * @param advice returns a suffix for the message of a failure
     */
    private Image pull(
            Pod pod, ImageName name, BiConsumer<String, String> events, Supplier<String> advice) {
        try {
            return pull(pod, name, events);
        } catch (ImagePullException failure) {
            var suffix = advice.get();
            throw suffix.isEmpty()
                    ? failure
                    : ImagePullException.of(failure.reason(), failure.getMessage() + suffix);
        }
    }

    /** Says nothing about an image that the Pod may not use. */
    private String adviceIfPresent(Pod pod, ImageName name) {
        try {
            var present = runtime.image(name.text());
            return present != null && records.allows(present, () -> secrets.credentials(pod, name))
                    ? "; the image is on the node, but imagePullPolicy is Always, the default for"
                            + " the tag latest: set it to IfNotPresent"
                    : "";
        } catch (ContainerRuntimeException engineUnavailable) {
            return "";
        }
    }

    /**
     * Returns what the result of {@link #ensure} depends on besides the registry: hashes of the
     * Pod's credentials, and the ID of the image if it is on the node and may be used from there.
     */
    public List<String> inputs(Pod pod, String reference, @Nullable String pullPolicy) {
        var name = new ImageName(reference);
        var inputs = new ArrayList<String>();
        for (var each : secrets.credentials(pod, name)) {
            inputs.add(
                    Sha256.hex(
                            each.credentials().username() + "\0" + each.credentials().password()));
        }
        if (!policy(pullPolicy, name).equals("Always")) {
            try {
                var unused = localImages.sync(name.text(), () -> {});
            } catch (ContainerRuntimeException failedCopy) {
                return inputs; // the image then comes from the registry
            }
            Stream.ofNullable(runtime.image(name.text())).map(Image::id).forEach(inputs::add);
        }
        return inputs;
    }

    /** Returns a suffix for the message of a failed pull; empty if there is nothing to add. */
    private String syncLocalImage(ImageName name, BiConsumer<String, String> events) {
        var problem =
                localImages.sync(
                        name.text(),
                        () ->
                                events.accept(
                                        "Pulling",
                                        "Copying image \"%s\" from Docker".formatted(name.text())));
        return problem == null ? "" : "; " + problem;
    }

    private static String policy(@Nullable String policy, ImageName name) {
        if (policy == null || policy.isEmpty()) {
            return name.isLatest() ? "Always" : "IfNotPresent";
        }
        return policy;
    }

    private Image pull(Pod pod, ImageName name, BiConsumer<String, String> events) {
        events.accept("Pulling", "Pulling image \"%s\"".formatted(name.text()));
        var start = clock.instant();
        try {
            var before =
                    runtime.images().stream()
                            .collect(Collectors.toMap(Image::id, Image::tags, (a, b) -> a));
            var image = pullWithKeyring(pod, name, before.keySet());
            ownership.recordPull(image, before.get(image.id()));
            var took = Duration.between(start, clock.instant());
            events.accept(
                    "Pulled",
                    "Successfully pulled image \"%s\" in %s. Image size: %d bytes."
                            .formatted(name.text(), text(took), image.sizeBytes()));
            return image;
        } catch (ContainerRuntimeException failure) {
            var reason =
                    failure.kind() == ContainerRuntimeException.Kind.INVALID_IMAGE_NAME
                            ? "InvalidImageName"
                            : PULL_FAILED;
            throw ImagePullException.of(reason, String.valueOf(failure.getMessage()));
        }
    }

    /** Pulls with the Pod's credentials in turn and then the node's, or anonymously without any. */
    private Image pullWithKeyring(Pod pod, ImageName name, Set<String> before) {
        var keyring = new ArrayList<>(secrets.credentials(pod, name));
        nodeLogins.stream()
                .flatMap(logins -> Stream.ofNullable(logins.forImage(name.text())))
                .forEach(login -> keyring.add(new PullCredential(null, login)));
        if (keyring.isEmpty()) {
            return pullAnonymously(name, before);
        }
        var failures = new LinkedHashSet<String>();
        for (var credential : keyring) {
            try {
                return records.pull(name, credential, before);
            } catch (ContainerRuntimeException failure) {
                if (failure.kind() == ContainerRuntimeException.Kind.INVALID_IMAGE_NAME
                        || failure.kind() == ContainerRuntimeException.Kind.ENGINE_UNAVAILABLE) {
                    throw failure;
                }
                failures.add(String.valueOf(failure.getMessage()));
            }
        }
        throw ImagePullException.of(PULL_FAILED, String.join("; ", failures));
    }

    /** No engine says by a code whether the registry has denied a pull. */
    private Image pullAnonymously(ImageName name, Set<String> before) {
        try {
            return records.pull(name, null, before);
        } catch (ContainerRuntimeException failure) {
            if (nodeLogins.isEmpty()
                    || failure.kind() != ContainerRuntimeException.Kind.IMAGE_PULL) {
                throw failure;
            }
            throw ImagePullException.of(
                    PULL_FAILED,
                    failure.getMessage()
                            + "; if it needs a login, add a pull Secret, or pass --docker-login to"
                            + " kaptan up");
        }
    }

    private static String text(Duration took) {
        return took.toMillis() < 1000
                ? took.toMillis() + "ms"
                : "%.3fs".formatted(took.toMillis() / 1000.0);
    }

    /** Returns the message of the event for an image that needs no pull. */
    public static String alreadyPresent(String reference) {
        return "Container image \"%s\" already present on machine and can be accessed by the pod"
                .formatted(reference);
    }
}
