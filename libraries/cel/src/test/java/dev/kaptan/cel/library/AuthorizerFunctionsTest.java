package dev.kaptan.cel.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cel.library.AuthorizationCheck.Attribute;
import dev.kaptan.cel.library.AuthorizationCheck.Decision;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.type.DeclaredType;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

class AuthorizerFunctionsTest {

    private static final ExpressionEnvironment ENVIRONMENT =
            new ExpressionEnvironment(
                    Map.of("authorizer", DeclaredType.named(AuthorizationCheck.AUTHORIZER)));

    /** The fake authorizer returns the check's attributes as its reason. */
    private static Object evaluate(String expression) throws Exception {
        var authorizer =
                AuthorizationCheck.authorizer(
                        (check, verb) -> new Decision(true, verb + " " + describe(check)));
        return ENVIRONMENT
                .compile(expression)
                .evaluate(Map.of("authorizer", authorizer), new CostBudget(1_000_000));
    }

    private static String describe(AuthorizationCheck check) {
        var text = new StringBuilder();
        for (var attribute : Attribute.values()) {
            if (!check.get(attribute).isEmpty()) {
                text.append(attribute).append('=').append(check.get(attribute)).append(' ');
            }
        }
        return text.toString().strip();
    }

    @Test
    void passesAllAttributesToTheAuthorizer() throws Exception {
        assertThat(
                        evaluate(
                                "authorizer.serviceAccount('ns', 'robot').group('apps')"
                                    + ".resource('deployments').subresource('scale')"
                                    + ".namespace('a').name('web').fieldSelector('metadata.name=web').labelSelector('app"
                                    + " in (a,b)').check('list').reason()"))
                .isEqualTo(
                        "list SERVICE_ACCOUNT=system:serviceaccount:ns:robot GROUP=apps"
                                + " RESOURCE=deployments SUBRESOURCE=scale NAMESPACE=a NAME=web"
                                + " FIELD_SELECTOR=metadata.name=web LABEL_SELECTOR=app in (a,b)");
        assertThat(evaluate("authorizer.path('/healthz').check('get').reason()"))
                .isEqualTo("get PATH=/healthz");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "path(' ') | path must not be empty",
                "group('').resource('') | resource must not be empty",
                "serviceAccount('a', 'not@valid').path('/') | Invalid service account name",
                "serviceAccount('a.b', 'c').path('/') | Invalid service account namespace"
            })
    void rejectsChecksWithInvalidAttributes(String steps, String message) {
        assertThatThrownBy(() -> evaluate("authorizer." + steps + ".check('get').allowed()"))
                .isInstanceOf(CelException.class)
                .hasMessage(message);
    }
}
