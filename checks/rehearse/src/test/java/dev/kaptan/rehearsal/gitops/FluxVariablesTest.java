package dev.kaptan.rehearsal.gitops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
        "<${SECRET_DOMAIN}>, true, <secret-domain>"
    })
    void substitutesVariablesAsFluxDoes(String text, boolean guess, String expected) {
        assertThat(FluxVariables.substitute(text, Map.of("HOST", "a.b.c"), guess))
                .isEqualTo(expected);
    }

    @Test
    void aVariableWithoutAValueOrADefaultFailsTheBuild() {
        assertThatThrownBy(() -> FluxVariables.substitute("${DOMAIN}", Map.of("HOST", "a"), false))
                .hasMessageContaining("not set (strict mode): \"DOMAIN\"");
    }
}
