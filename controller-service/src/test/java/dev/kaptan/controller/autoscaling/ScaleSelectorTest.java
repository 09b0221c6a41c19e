package dev.kaptan.controller.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.selector.LabelSelector;

import org.junit.jupiter.api.Test;

import java.util.Map;

class ScaleSelectorTest {

    @Test
    void readsEveryFormOfRequirement() {
        var labels = Map.of("app", "web", "tier", "b");
        for (var text :
                new String[] {
                    "app=web",
                    "app==web,tier in (a,b)",
                    "app,!none",
                    "tier notin (c, d),app!=db",
                    "none!=x"
                }) {
            assertThat(LabelSelector.parse(text).matches(labels)).as(text).isTrue();
        }
        for (var text : new String[] {"app=db", "tier in (a)", "!app", "app,tier notin (b)"}) {
            assertThat(LabelSelector.parse(text).matches(labels)).as(text).isFalse();
        }
        assertThatThrownBy(() -> LabelSelector.parse("app=("))
                .hasMessageContaining("found '(', expected: identifier");
    }
}
