package dev.kaptan.api.engine.extension.crd;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cel.CelValidationRuleCompiler;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.lang.ref.WeakReference;

@Isolated
class CrdSchemaTest {

    private static final String SCHEMA =
            "{\"type\":\"object\",\"description\":\"%s é \\\"}\",\"properties\":{\"spec\":{}}}";

    private static Crd crd(String group, String description) {
        return Crd.parse(
                """
                {"spec": {"group": "%s", "versions": [{"name": "v1",
                   "schema": {"openAPIV3Schema": %s }, "served": true, "storage": true}]},
                 "status": {"acceptedNames": {"kind": "Cache", "plural": "caches"}}}
                """
                        .formatted(group, SCHEMA.formatted(description))
                        .getBytes(UTF_8));
    }

    private static Kind kind(Crd crd, KubernetesRelease release) {
        return new CrdKindFactory(
                        new CelValidationRuleCompiler(release),
                        any -> (objects, version) -> objects)
                .of(crd)
                .getFirst();
    }

    @Test
    void aSchemaIsCompiledOnceForAllServersOfARelease() {
        var first = kind(crd("a.example", "same"), KubernetesRelease.DEFAULT);
        var second = kind(crd("b.example", "same"), KubernetesRelease.DEFAULT);
        var older = kind(crd("a.example", "same"), KubernetesRelease.V1_34);
        var other = kind(crd("a.example", "other"), KubernetesRelease.DEFAULT);

        assertThat(first.schema()).isSameAs(second.schema()).isNotSameAs(other.schema());
        assertThat(first.strategy().customSchema())
                .isSameAs(second.strategy().customSchema())
                .isNotSameAs(older.strategy().customSchema())
                .isNotSameAs(other.strategy().customSchema());
    }

    @Test
    void aSchemaHasExactlyItsBytesOfTheCrd() {
        var schema = CrdSchema.of(crd("a.example", "bytes").versions().getFirst());

        assertThat(schema.json()).asString(UTF_8).isEqualTo(SCHEMA.formatted("bytes"));
    }

    @Test
    void aSchemaThatNoServerUsesIsReleased() {
        var compiled =
                new WeakReference<>(
                        kind(crd("a.example", "unused"), KubernetesRelease.DEFAULT).schema());

        System.gc();

        assertThat(compiled.get()).isNull();
    }
}
