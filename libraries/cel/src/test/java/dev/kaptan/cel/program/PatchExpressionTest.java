package dev.kaptan.cel.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cel.schema.CelToJsonConverter;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.ConstructedObject;
import dev.kaptan.cel.value.CostBudget;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

class PatchExpressionTest {

    private static final ExpressionEnvironment PATCHES = ExpressionEnvironment.forPatches(Map.of());

    private static Object value(String expression) throws CompileException {
        return PATCHES.compile(expression).evaluate(Map.of(), new CostBudget(100_000));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "Object{}|Object|{}",
                "Object{spec: Object.spec{replicas: 1 + 2}}|Object|{\"spec\":{\"replicas\":3}}",
                "Object{spec: Object.spec{?a: optional.none(), ?b:"
                        + " optional.of(1)}}|Object|{\"spec\":{\"b\":1}}",
                "Object{metadata: Object.metadata{labels: {'a.b/c':"
                        + " 'd'}}}|Object|{\"metadata\":{\"labels\":{\"a.b/c\":\"d\"}}}",
                "[Object.a{b: 1.5}, Object.a{b:"
                        + " b'x'}]|list(Object.a)|[{\"b\":1.5},{\"b\":\"eA==\"}]",
                "[JSONPatch{op: 'add', path: '/a', value:"
                        + " [1]}]|list(JSONPatch)|[{\"op\":\"add\",\"path\":\"/a\",\"value\":[1]}]",
                "true ? [JSONPatch{op: 'remove', path: '/a'}] :"
                        + " []|list(JSONPatch)|[{\"op\":\"remove\",\"path\":\"/a\"}]",
                "'/' + jsonpatch.escapeKey('k8s.io/x~y')|string|\"/k8s.io~1x~0y\"",
                "JSONPatch{op: 'a'}.op|string|\"a\"",
                "has(JSONPatch{op: 'a'}.path)|bool|false",
                "JSONPatch{op: 'a', value: 1} == JSONPatch{op: 'a', value: 1}|bool|true",
                "JSONPatch{op: 'a', value: 1} == JSONPatch{op: 'a', value: '1'}|bool|false",
                "Object.a{b: 1} == dyn(Object.c{b: 1})|bool|false",
            })
    void constructsObjectsAndJsonPatches(String expression, String type, String json)
            throws CompileException {
        assertThat(PATCHES.compile(expression).resultType()).isEqualTo(type);
        assertThat(CelToJsonConverter.of(value(expression))).isEqualTo(Json.parse(json));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JSONPatch{op: 1}", "JSONPatch{none: 1}", "Other{}", "Objects{}"})
    void otherTypesAndFieldsAreErrors(String expression) {
        assertThatThrownBy(() -> PATCHES.compile(expression)).isInstanceOf(CompileException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Object{}", "JSONPatch{}", "jsonpatch.escapeKey('a')"})
    void patchTypesAreUnavailableInOtherEnvironments(String expression) {
        assertThatThrownBy(() -> new ExpressionEnvironment(Map.of()).compile(expression))
                .isInstanceOf(CompileException.class);
    }

    @Test
    void reportsObjectsOfTheWrongType() throws CompileException {
        var created =
                (ConstructedObject) value("Object{spec: Object.specx{a: [Object.specx.a{}]}}");

        assertThat(created.typeErrors())
                .first()
                .isEqualTo(
                        "unexpected type name \"Object.specx\", expected \"Object.spec\", which"
                                + " matches field name path from root Object type");
        assertThat(
                        ((ConstructedObject) value("Object{a: Object.a{b: [Object.a.b{}]}}"))
                                .typeErrors())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{1: 'a'}", "type(1)", "1.0 / 0.0"})
    void aValueWithoutAJsonFormIsAnError(String expression) throws CompileException {
        Object value = value(expression);
        assertThatThrownBy(() -> CelToJsonConverter.of(value)).isInstanceOf(CelException.class);
    }
}
