package dev.kaptan.service.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

class ScopedThreadLocalTest {

    private final ScopedThreadLocal<String> scoped = new ScopedThreadLocal<>();

    @Test
    void theInnermostCallsValueCounts() {
        assertThat(scoped.get()).isNull();
        String seen =
                scoped.during(
                        "a", () -> scoped.get() + scoped.during("b", scoped::get) + scoped.get());
        assertThat(seen).isEqualTo("aba");
        assertThat(scoped.get()).isNull();
    }

    @Test
    void aCallThatFailsLeavesNothingBehind() {
        assertThatThrownBy(() ->
                        scoped.during(
                                "a",
                                () -> {
                                    throw new IllegalStateException("on purpose");
                                }))
                .hasMessage("on purpose");
        assertThat(scoped.get()).isNull();
    }

    @Test
    void noOtherThreadSeesIt() {
        String seen = scoped.during("a", () -> CompletableFuture.supplyAsync(scoped::get).join());
        assertThat(seen).isNull();
    }
}
