package dev.kaptan.api.model.apply;

import static dev.kaptan.api.model.apply.FieldManagerIdentity.applier;
import static dev.kaptan.api.model.apply.FieldManagerIdentity.updater;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.Map;

class ApplyConflictExceptionTest {

    @Test
    void listsAManagersSubresourcesBeforeItsMainResource() {
        var field = FieldSet.of("spec");
        var conflicts =
                Map.of(
                        updater("b", "v1", "resize"), field,
                        updater("a", "v1", ""), field,
                        updater("a", "v1", "resize"), field,
                        applier("a", ""), field,
                        applier("a", "status"), field);

        assertThat(new ApplyConflictException(conflicts).getMessage())
                .containsSubsequence(
                        "\"a\" with subresource \"status\":",
                        "\"a\":",
                        "\"a\" with subresource \"resize\" using v1:",
                        "\"a\" using v1:",
                        "\"b\" with subresource");
    }
}
