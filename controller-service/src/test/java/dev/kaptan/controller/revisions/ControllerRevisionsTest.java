package dev.kaptan.controller.revisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.ControllerRevisionBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

class ControllerRevisionsTest {
    /** As upstream, the API server accepts a negative limit for a StatefulSet. */
    @ParameterizedTest
    @CsvSource({"3, -1, 0", "0, -1, 0", "3, -2147483648, 0", "3, 0, 2", "3, 1, 1", "3, 2, 0"})
    void theOldestRevisionsBeyondTheLimitAreSurplus(int count, int limit, int surplus) {
        var known =
                LongStream.rangeClosed(1, count)
                        .mapToObj(ControllerRevisionsTest::revision)
                        .toList();
        var live = Set.of("db-" + count);

        assertThat(ControllerRevisions.surplus(known.reversed(), live, limit))
                .isEqualTo(known.subList(0, surplus));
    }

    /**
     * The API accepts any object as data, and a set adopts every revision that its selector
     * matches.
     */
    @Test
    void aRevisionWithoutATemplateMatchesNoTemplate() {
        var stray =
                new ControllerRevisionBuilder(revision(1))
                        .withData(Map.of("spec", Map.of("template", Map.of("spec", "none"))))
                        .build();
        var template =
                new PodTemplateSpecBuilder()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("c")
                        .endContainer()
                        .endSpec()
                        .build();
        assertThat(
                        new ControllerRevisions(
                                        new KubernetesSerialization(), ControllerRevisions.HASH)
                                .find(template, List.of(stray)))
                .isNull();
    }

    private static ControllerRevision revision(long number) {
        return new ControllerRevisionBuilder()
                .withNewMetadata()
                .withName("db-" + number)
                .endMetadata()
                .withRevision(number)
                .build();
    }
}
