package dev.kaptan.service.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

class ScopedThreadLocalTest {

    private final ScopedThreadLocal<String> scoped = new ScopedThreadLocal<>();

    @Test
    void theInnermostValueWins() {
        assertThat(scoped.get()).isNull();
        String seen =
                scoped.callWith(
                        "a", () -> scoped.get() + scoped.callWith("b", scoped::get) + scoped.get());
        assertThat(seen).isEqualTo("aba");
        assertThat(scoped.get()).isNull();
    }

    @Test
    void unbindsTheValueWhenTheCallFails() {
        assertThatThrownBy(() ->
                        scoped.callWith(
                                "a",
                                () -> {
                                    throw new IllegalStateException("on purpose");
                                }))
                .hasMessage("on purpose");
        assertThat(scoped.get()).isNull();
    }

    @Test
    void isInvisibleToOtherThreads() {
        String seen = scoped.callWith("a", () -> CompletableFuture.supplyAsync(scoped::get).join());
        assertThat(seen).isNull();
    }
}
