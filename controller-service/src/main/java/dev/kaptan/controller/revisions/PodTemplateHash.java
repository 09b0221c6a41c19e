package dev.kaptan.controller.revisions;

import dev.kaptan.client.json.ModelCodecs;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Computes the content hash of a Pod template. */
public final class PodTemplateHash {
    /** The characters of a hash. As upstream, omits vowels so that no hash spells a word. */
    private static final String SAFE_ALPHABET = "bcdfghjklmnpqrstvwxz2456789";

    /** The template hash label on a ReplicaSet's Pods. Template comparisons ignore it. */
    public static final String LABEL = "pod-template-hash";

    private static final int MAX_NAME_LENGTH = 253;

    private static final JsonMapper CANONICAL =
            ModelCodecs.addTo(JsonMapper.builder())
                    .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .build();

    private PodTemplateHash() {}

    /**
     * Returns a short hash that is equal for equal templates.
     *
     * @param collisions the number of earlier name collisions, or null
     */
    public static String of(PodTemplateSpec template, @Nullable Integer collisions) {
        var json = CANONICAL.writeValueAsString(withoutHash(template));
        int hash = fnv1a(json + (collisions == null ? "" : "#" + collisions));
        var digits = Integer.toUnsignedString(hash);
        var safe = new StringBuilder();
        digits.chars()
                .forEach(
                        digit -> safe.append(SAFE_ALPHABET.charAt(digit % SAFE_ALPHABET.length())));
        return safe.toString();
    }

    /** Returns the name of an owner's revision. The owner's name is cut if it is too long. */
    public static String name(String owner, String hash) {
        int length = Math.min(owner.length(), MAX_NAME_LENGTH - 1 - hash.length());
        return owner.substring(0, length) + "-" + hash;
    }

    /** Returns whether two templates are equal apart from the hash label. */
    public static boolean equalIgnoringHash(PodTemplateSpec one, PodTemplateSpec other) {
        return Objects.equals(withoutHash(one), withoutHash(other));
    }

    /** Also drops a default that stored templates may lack, so that it starts no rollout. */
    private static PodTemplateSpec withoutHash(PodTemplateSpec template) {
        var labels = template.getMetadata() == null ? null : template.getMetadata().getLabels();
        Map<String, String> kept = labels == null ? new HashMap<>() : new HashMap<>(labels);
        kept.remove(LABEL);
        var copy =
                new PodTemplateSpecBuilder(template)
                        .editOrNewMetadata()
                        .withLabels(kept)
                        .endMetadata()
                        .build();
        if (copy.getSpec() != null) {
            Stream.concat(
                            copy.getSpec().getInitContainers().stream(),
                            copy.getSpec().getContainers().stream())
                    .flatMap(container -> container.getEnv().stream())
                    .map(variable ->
                            variable.getValueFrom() == null
                                    ? null
                                    : variable.getValueFrom().getFileKeyRef())
                    .filter(file -> file != null && Boolean.FALSE.equals(file.getOptional()))
                    .forEach(file -> file.setOptional(null));
        }
        return copy;
    }

    private static int fnv1a(String text) {
        int hash = 0x811c9dc5;
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (each & 0xff)) * 0x01000193;
        }
        return hash;
    }
}
