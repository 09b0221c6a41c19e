package dev.kaptan.rehearsal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.Test;

import java.util.List;

class ApiAccessTest {

    private static final ApiException CONFLICT = ApiException.staleResourceVersion("", "pods", "p");

    @Test
    void aRejectionIsAResult() {
        assertThat(request(ApiException.notFound("", "pods", "p"))).isNull();
        assertThat(request(CONFLICT, ApiException.unprocessable("immutable"))).isNull();
    }

    @Test
    void anyOtherFailureIsRepeatedAndThenReported() {
        for (var failure :
                List.of(
                        CONFLICT,
                        ApiException.tooManyRequests("busy", 1),
                        ApiException.serviceUnavailable("down"))) {
            assertThat(request(failure, failure)).isEqualTo("response");
            assertThatThrownBy(() -> request(failure, failure, failure, failure, failure))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("cannot compare: " + failure.getMessage());
        }
    }

    private static String request(ApiException... failures) {
        var left = List.of(failures).iterator();
        return ApiAccess.unlessRejected(
                "compare",
                () -> {
                    if (left.hasNext()) {
                        throw left.next();
                    }
                    return "response";
                });
    }
}
