package dev.kaptan.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;

import java.util.List;

class ResponseTest {
    private static final String UNDECLARED = ".other: field not declared in schema";

    private static String compared(String errors) {
        var status = Json.object().put("message", "failed to create typed patch object: " + errors);
        return Json.text(new Response(500, List.of(), status).outcome(), "message");
    }

    @Test
    void theErrorsOfAnApplyAreComparedInAnyOrder() {
        assertThat(compared("errors:\n  .b: expected map\n  .a: expected list"))
                .isEqualTo(compared("errors:\n  .a: expected list\n  .b: expected map"))
                .isNotEqualTo(compared(".a: expected list"));
    }

    @Test
    void anUndeclaredFieldMayHideTheOtherErrors() {
        assertThat(compared("errors:\n  .a: expected list\n  " + UNDECLARED))
                .isEqualTo(compared(UNDECLARED));
    }
}
