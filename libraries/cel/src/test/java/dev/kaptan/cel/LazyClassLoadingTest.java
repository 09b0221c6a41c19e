package dev.kaptan.cel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.rule.ValidationRuleCompiler;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;

class LazyClassLoadingTest {

    private static final JsonMapper JSON = new JsonMapper();

    /** Loads this module's classes itself and fails for cel-java's. */
    private static final class CelJavaBlockingClassLoader extends ClassLoader {

        CelJavaBlockingClassLoader() {
            super(LazyClassLoadingTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("dev.cel.")) {
                throw new ClassNotFoundException(name);
            }
            Class<?> known = findLoadedClass(name);
            if (known != null || !name.startsWith("dev.kaptan.cel.")) {
                return known != null ? known : super.loadClass(name, resolve);
            }
            try (var file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] content = file.readAllBytes();
                return defineClass(name, content, 0, content.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    @Test
    void loadsCelJavaOnTheFirstRuleEvaluation() throws Exception {
        var schema =
                (ObjectNode)
                        JSON.readTree(
                                """
                                {"type": "object", "x-kubernetes-validations": [{"rule": "true"}]}
                                """);
        var rules =
                (ValidationRuleCompiler)
                        new CelJavaBlockingClassLoader()
                                .loadClass(CelValidationRuleCompiler.class.getName())
                                .getConstructor()
                                .newInstance();

        assertThat(rules.validateDeclarations(schema, "schema")).isEmpty();
        var checker = rules.compile(schema);

        assertThatThrownBy(() -> checker.check(JSON.createObjectNode(), null))
                .isInstanceOf(NoClassDefFoundError.class)
                .hasMessageContaining("dev/cel");
    }
}
