package dev.kaptan.rehearsal.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

class FluxDeclarationsTest {

    @ParameterizedTest
    @CsvSource({
        "${HOST}:$PORT, false, a.b.c:$PORT",
        "${PORT:=80} ${HOST:-other}, true, 80 a.b.c",
        "${HOST/./-} ${HOST//./-}, false, a-b.c a-b-c",
        "$${HOST}, false, ${HOST}",
        "<${SECRET_DOMAIN}>, false, <>",
        "<${SECRET_DOMAIN}>, true, <secret-domain>"
    })
    void substitutesVariablesAsFluxDoes(String text, boolean guess, String expected) {
        assertThat(FluxDeclarations.substitute(text, Map.of("HOST", "a.b.c"), guess))
                .isEqualTo(expected);
    }
}
