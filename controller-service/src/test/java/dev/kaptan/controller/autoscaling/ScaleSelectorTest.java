package dev.kaptan.controller.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
            assertThat(new ScaleSelector(text).test(labels)).as(text).isTrue();
        }
        for (var text : new String[] {"app=db", "tier in (a)", "!app", "app,tier notin (b)"}) {
            assertThat(new ScaleSelector(text).test(labels)).as(text).isFalse();
        }
        assertThatThrownBy(() -> new ScaleSelector("app=("))
                .hasMessageContaining("not a valid label");
    }
}
