package dev.kaptan.agent.staticpod;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.json.ModelCodecs;
import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.client.manifest.ManifestParser;
import dev.kaptan.service.RootCause;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;

import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Parses a static Pod manifest and applies the kubelet's defaults. */
final class StaticPodParser {

    private static final String HASH = "kubernetes.io/config.hash";

    /**
     * Serializes equal Pods to equal text, so that comments and the order of keys restart no Pod.
     */
    private static final JsonMapper CANONICAL =
            ModelCodecs.addTo(JsonMapper.builder())
                    .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .build();

    private StaticPodParser() {}

    /**
     * Parses a manifest into a static Pod of the given node.
     *
     * @param file the file name, which is hashed into the Pod's UID
     * @throws IllegalArgumentException if the text is not a Pod
     */
    static Pod read(String file, String text, String node) {
        var pod = parse(file, text);
        var hash = hash(node, file, CANONICAL.writeValueAsString(pod));
        var meta = pod.getMetadata();
        var annotations = new HashMap<String, String>();
        if (meta.getAnnotations() != null) {
            annotations.putAll(meta.getAnnotations());
        }
        annotations.put(HASH, hash);
        annotations.put(PodAccessors.CONFIG_SOURCE, "file");
        quantities(pod.getSpec()).forEach(StaticPodParser::check);
        pod.getSpec().getContainers().forEach(StaticPodParser::copyLimits);
        pod.getSpec().getInitContainers().forEach(StaticPodParser::copyLimits);
        return new PodBuilder(pod)
                .editMetadata()
                .withName(meta.getName() + "-" + node)
                .withNamespace(Objects.requireNonNullElse(meta.getNamespace(), "default"))
                .withUid(hash)
                .withGeneration(1L)
                .withResourceVersion("0")
                .withAnnotations(annotations)
                .endMetadata()
                .editSpec()
                .withNodeName(node)
                .addNewToleration()
                .withOperator("Exists")
                .withEffect("NoExecute")
                .endToleration()
                .endSpec()
                .withStatus(null)
                .build();
    }

    private static Pod parse(String file, String text) {
        Object object;
        try {
            var manifests = ManifestParser.parse(file, text);
            object =
                    manifests.isEmpty()
                            ? null
                            : ModelSerialization.SHARED.unmarshal(
                                    manifests.getFirst().json().toString());
        } catch (ManifestException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(RootCause.message(e), e);
        }
        if (!(object instanceof Pod pod)
                || pod.getMetadata() == null
                || pod.getMetadata().getName() == null
                || pod.getSpec() == null
                || pod.getSpec().getContainers().isEmpty()) {
            throw new IllegalArgumentException("it must be a Pod with a name and containers");
        }
        return pod;
    }

    /** Returns all quantities that the agent uses in calculations. */
    private static Stream<Quantity> quantities(PodSpec spec) {
        var ofVolumes =
                spec.getVolumes().stream()
                        .map(Volume::getEmptyDir)
                        .filter(Objects::nonNull)
                        .map(EmptyDirVolumeSource::getSizeLimit)
                        .filter(Objects::nonNull);
        var ofContainers =
                Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                        .map(Container::getResources);
        var ofResources =
                Stream.concat(Stream.ofNullable(spec.getResources()), ofContainers)
                        .filter(Objects::nonNull)
                        .flatMap(each -> Stream.of(each.getRequests(), each.getLimits()));
        return Stream.concat(
                ofVolumes,
                Stream.concat(Stream.ofNullable(spec.getOverhead()), ofResources)
                        .filter(Objects::nonNull)
                        .flatMap(amounts -> amounts.values().stream()));
    }

    /**
     * Validates a quantity eagerly. fabric8 parses it lazily, and a later error would break
     * calculations that cover all Pods.
     */
    private static void check(Quantity quantity) {
        try {
            Quantity.getAmountInBytes(quantity);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "\"%s\" is not a valid quantity".formatted(quantity), e);
        }
    }

    /** Defaults requests to limits, as the API server does for other Pods. */
    private static void copyLimits(Container container) {
        var resources = container.getResources();
        if (resources != null && resources.getLimits() != null) {
            Map<String, Quantity> requests = new HashMap<>(resources.getLimits());
            if (resources.getRequests() != null) {
                requests.putAll(resources.getRequests());
            }
            resources.setRequests(requests);
        }
    }

    private static String hash(String node, String file, String text) {
        try {
            // MD5 only identifies a manifest version; it is not used for security.
            var digest = MessageDigest.getInstance("MD5");
            digest.update(
                    "host:%s file:%s ".formatted(node, file).getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
