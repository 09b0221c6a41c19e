package dev.kaptan.api.engine.server.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayInputStream;
import java.util.Map;

class BoundedRequestBodyTest {

    @ParameterizedTest
    @CsvSource({"100000000, 413", "1000000, 429"})
    void aRejectedBodyIsAbandonedAndReleasesItsMemory(long budgetBytes, int code) {
        var exchange = new FakeExchange("192.0.2.1", Map.of());
        exchange.body = new ByteArrayInputStream(new byte[4 << 20]);
        var memory = new FairShareLimiter(budgetBytes);

        try (var body = new BoundedRequestBody(exchange, "alice", memory)) {
            assertThatExceptionOfType(ApiException.class)
                    .isThrownBy(body::read)
                    .extracting(ApiException::code)
                    .isEqualTo(code);
        }

        assertThat(exchange.abandoned).isTrue();
        assertThat(memory.inUse()).isZero();
    }
}
