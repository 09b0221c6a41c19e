package dev.kaptan.rehearsal.gitops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

class FluxVariablesTest {

    @ParameterizedTest
    @CsvSource({
        "${HOST}:$PORT, false, a.b.c:$PORT",
        "${PORT:=80} ${HOST:-other}, true, 80 a.b.c",
        "${HOST/./-} ${HOST//./-}, false, a-b.c a-b-c",
        "$${HOST}, false, ${HOST}",
        "${HOST:2} ${HOST:0:3} ${HOST^^}, false, b.c a.b A.B.C",
        "<${SECRET_DOMAIN}>, true, <secret-domain>"
    })
    void substitutesVariablesAsFluxDoes(String text, boolean guess, String expected) {
        assertThat(FluxVariables.substitute(text, Map.of("HOST", "a.b.c"), guess))
                .isEqualTo(expected);
    }

    @Test
    void aFormThatIsNotSupportedIsNotTakenForThePlainValue() {
        assertThatThrownBy(
                        () -> FluxVariables.substitute("${HOST%.*}", Map.of("HOST", "a.b"), false))
                .hasMessageContaining("%.* of a variable is not supported");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "{a,b}; false; --set=key={a,b}",
                "'1.10'; false; --set-string=key=1.10",
                "{a,b}; true; --set-string=key=\\{a\\,b\\}"
            })
    void aSingleValueHasHelmsSyntaxUnlessItIsLiteral(String text, boolean literal, String option) {
        assertThat(
                        FluxVariables.assignment(
                                Json.object().put("targetPath", "key").put("literal", literal),
                                text))
                .isEqualTo(option);
    }

    @Test
    void aVariableWithoutAValueOrADefaultFailsTheBuild() {
        assertThatThrownBy(() -> FluxVariables.substitute("${DOMAIN}", Map.of("HOST", "a"), false))
                .hasMessageContaining("not set (strict mode): \"DOMAIN\"");
    }
}
