package dev.kaptan.api.engine.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class SelectableFieldIndexTest {

    private static final String POD =
            """
            {"metadata":{"name":"p","labels":{"a":"b"},"annotations":{"labels":"\\"}"},
            "managedFields":[{"name":"other"}]},"spec":{"containers":[{"nodeName":"other"}],
            "nodeName":"n","hostNetwork":true},"status":{"phase":"Running"},"data":"é"}\
            """;

    private final SelectableFieldIndex pods =
            new SelectableFieldIndex(List.of(BuiltInKinds.kinds().byResource("", "v1", "pods")));

    @Test
    void everyPathOfEveryKindSelectsAsInTheWholeObject() {
        for (var kind : BuiltInKinds.kinds().all()) {
            var index = new SelectableFieldIndex(List.of(kind));
            for (var path :
                    kind.selectableFields().stream()
                            .flatMap(each -> each.paths().stream())
                            .toList()) {
                var names = path.split("\\.");
                var object = Json.object();
                Json.ensureObject(object, Arrays.copyOf(names, names.length - 1))
                        .put(names[names.length - 1], "value");

                assertThat(index.valuesOf(index.parse(Json.bytes(object))))
                        .as("%s of %s", path, kind.kind())
                        .isEqualTo(index.valuesOf(object));
            }
        }
    }

    @Test
    void keepsNothingThatNoSelectorReads() {
        assertThat(pods.parse(POD.getBytes(UTF_8)))
                .isEqualTo(
                        Json.parse(
                                """
                                {"metadata":{"name":"p","labels":{"a":"b"}},"spec":{"nodeName":"n","hostNetwork":true},"status":{"phase":"Running"}}
                                """));
    }

    /** A list would otherwise include the damaged text, and no client could read any of it. */
    @Test
    void rejectsDamageInThePartsThatItSkips() {
        var json = POD.getBytes(UTF_8);
        var truncated =
                IntStream.range(0, json.length).mapToObj(length -> Arrays.copyOf(json, length));
        var edited =
                Stream.of(POD + "{}", POD + "x", POD.replace("\"other\"", "other"))
                        .map(each -> each.getBytes(UTF_8));

        assertThat(Stream.concat(truncated, edited))
                .allSatisfy(damaged ->
                        assertThatThrownBy(() -> pods.parse(damaged))
                                .isInstanceOf(MalformedBodyException.class));
    }
}
