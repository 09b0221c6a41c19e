package dev.kaptan.gateway.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

class RateLimitedInputStreamTest {

    private static final int SIZE = 100_000;

    private long nanos;

    @Test
    void waitsWhenDataExceedsTheRate() throws Exception {
        long begun = nanos;
        var paced =
                new RateLimitedInputStream(
                        new ByteArrayInputStream(new byte[SIZE]),
                        1000,
                        () -> nanos,
                        pause -> nanos += pause);
        assertThat(paced.readNBytes(1000)).hasSize(1000);
        assertThat(nanos - begun).as("a short text passes at once").isZero();
        assertThat(paced.readAllBytes()).hasSize(SIZE - 1000);
        assertThat(TimeUnit.NANOSECONDS.toSeconds(nanos - begun)).isBetween(97L, 100L);
    }

    private static QueryParameters pace(String value) {
        return new QueryParameters(Map.of("bytesPerSecond", List.of(value)));
    }

    @Test
    void doesNotLimitStreamsWithoutARate() {
        var in = InputStream.nullInputStream();
        assertThat(RateLimitedInputStream.of(in, QueryParameters.NONE)).isSameAs(in);
        assertThat(RateLimitedInputStream.of(in, pace("500000")))
                .isInstanceOf(RateLimitedInputStream.class);
        assertThatThrownBy(() -> RateLimitedInputStream.of(in, pace("9999")))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("must be at least 10000");
    }
}
