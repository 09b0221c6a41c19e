package dev.kaptan.gateway.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Set;

class OidcSettingsTest {

    private static OidcSettings settings(String claim, String prefix) {
        return settings("https://a.example", claim, prefix, Set.of("ES256"));
    }

    private static OidcSettings settings(
            String url, String claim, String prefix, Set<String> algorithms) {
        return new OidcSettings(
                url,
                "kaptan",
                claim,
                prefix,
                "groups",
                "g:",
                algorithms,
                Map.of("hd", "example.com"),
                null);
    }

    @Test
    void isEquivalentToTheConfigurationFile() {
        assertThat(settings("sub", "u:").configuration())
                .isEqualTo(
                        Json.parse(
                                """
                                {"apiVersion": "apiserver.config.k8s.io/v1", "kind": "AuthenticationConfiguration", "jwt": [{
                                  "issuer": {"url": "https://a.example", "audiences": ["kaptan"]},
                                  "claimMappings": {
                                    "username": {"claim": "sub", "prefix": "u:"}, "groups": {"claim": "groups", "prefix": "g:"}},
                                  "claimValidationRules": [{"claim": "hd", "requiredValue": "example.com"}]}]}
                                """));
        OidcIssuer issuer = settings("sub", "").issuer();
        assertThat(issuer.url()).isEqualTo("https://a.example");
        assertThat(issuer.algorithms()).containsExactly("ES256");
    }

    /** Upstream keeps the names of different issuers distinct. */
    @ParameterizedTest
    @CsvSource({"sub,'',https://a.example#", "email,'',''", "sub,-,''", "email,x:,x:"})
    void prefixesUsernamesLikeUpstream(String claim, String given, String prefix) {
        var mappings = settings(claim, given).configuration().at("/jwt/0/claimMappings/username");
        assertThat(mappings.path("prefix").asString()).isEqualTo(prefix);
    }

    @Test
    void namesTheFieldOfACertificateThatIsNone() {
        var file = settings("sub", "").configuration();
        file.withObject("/jwt/0/issuer").put("certificateAuthority", "/etc/ssl/provider.crt");
        assertThatThrownBy(() -> AuthenticationConfigFile.parse(file))
                .hasMessage(
                        "jwt[0].issuer.certificateAuthority: must be certificates in PEM format");
    }

    @Test
    void reportsInvalidSettings() {
        assertThatThrownBy(() -> settings("http://a.example", "sub", "", Set.of("RS256")).issuer())
                .hasMessage("kaptan.gateway.oidc.*: jwt[0].issuer.url: URL scheme must be https");
        assertThatThrownBy(() -> settings("https://a.example", "sub", "", Set.of("HS256")))
                .hasMessageStartingWith(
                        "kaptan.gateway.oidc.signing-algs must be a subset of [ES256");
    }
}
