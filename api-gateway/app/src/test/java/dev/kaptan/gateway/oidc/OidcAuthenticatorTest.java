package dev.kaptan.gateway.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;

import dev.kaptan.api.engine.authentication.ReservedNames;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.plugin.authentication.TokenAuthenticator.Identity;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Tests valid and invalid OIDC tokens. */
class OidcAuthenticatorTest {

    private static final Instant NOW = Instant.parse("2026-12-23T12:00:00Z");
    private static final String URL = "https://login.example";

    private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);

    private final AtomicLong seconds = new AtomicLong();
    private final AtomicInteger fetches = new AtomicInteger();
    private ECKey key = key("one");
    private volatile boolean providerDown;

    private static ECKey key(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private byte[] document(URI uri) throws IOException {
        fetches.incrementAndGet();
        if (providerDown) {
            throw new IOException("connection refused");
        }
        String text =
                uri.getPath().equals("/keys")
                        ? new JWKSet(key).toString()
                        : "{\"issuer\":\"%s\",\"jwks_uri\":\"%s/keys\"}".formatted(URL, URL);
        return text.getBytes(UTF_8);
    }

    private static Collection<OidcIssuer> issuers(String mappings) {
        String file =
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                jwt:
                - issuer: {url: %s, audiences: [kaptan]}
                """
                                .formatted(URL)
                        + mappings.indent(2);
        return AuthenticationConfigFile.parse(Yaml.parseObject(file.getBytes(UTF_8))).issuers();
    }

    private OidcAuthenticator tokens(String mappings) {
        return new OidcAuthenticator(
                issuers(mappings),
                issuer ->
                        new JwksSource(
                                issuer, this::document, () -> NOW.plusSeconds(seconds.get())),
                url -> new ReservedNames(url, List.of()),
                CLOCK);
    }

    private OidcAuthenticator defaultAuthenticator() {
        return tokens(
                """
                claimMappings:
                  username: {claim: sub, prefix: "corp:"}
                  groups: {claim: groups, prefix: ""}
                """);
    }

    private static JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .issuer(URL)
                .subject("ann")
                .audience("kaptan")
                .expirationTime(Date.from(NOW.plusSeconds(60)))
                .claim("groups", List.of("dev", "ops"))
                .claim("tenant", "shop");
    }

    private static String signed(ECKey key, JWTClaimsSet claims) throws JOSEException {
        var header =
                new JWSHeader.Builder(JWSAlgorithm.ES256)
                        .keyID(key.getKeyID())
                        .type(new JOSEObjectType("at+jwt"))
                        .build();
        var jwt = new SignedJWT(header, claims);
        jwt.sign(new ECDSASigner(key));
        return jwt.serialize();
    }

    private static User user(OidcAuthenticator tokens, String token) {
        Identity identity = tokens.authenticate(token, List.of());
        assertThat(identity).isNotNull();
        return identity.user();
    }

    @Test
    void mapsClaimsToAUser() throws JOSEException {
        assertThat(user(defaultAuthenticator(), signed(key, claims().build())))
                .isEqualTo(new User("corp:ann", "", List.of("dev", "ops"), Map.of()));
    }

    @Test
    void expressionsMapAndValidateTheUser() throws JOSEException {
        OidcAuthenticator tokens =
                tokens(
                        """
                        claimValidationRules:
                        - {claim: tenant, requiredValue: shop}
                        - {expression: "claims.groups.size() < 3", message: too many groups}
                        claimMappings:
                          username: {expression: "claims.tenant + ':' + claims.sub"}
                          groups: {expression: "claims.groups.filter(g, g != 'ops')"}
                          uid: {claim: sub}
                          extra: [{key: example.org/tenant, valueExpression: claims.tenant}]
                        userValidationRules:
                        - {expression: "!user.username.startsWith('system:')", message: reserved}
                        """);
        assertThat(user(tokens, signed(key, claims().build())))
                .isEqualTo(
                        new User(
                                "shop:ann",
                                "ann",
                                List.of("dev"),
                                Map.of("example.org/tenant", List.of("shop"))));
        assertRejected(
                tokens, claims().claim("tenant", "other").build(), "claim tenant must be shop");
        assertRejected(
                tokens,
                claims().claim("groups", List.of("a", "b", "c")).build(),
                "too many groups");
    }

    @Test
    void rejectsASystemUserIfTheRulesForbidIt() throws JOSEException {
        OidcAuthenticator tokens =
                tokens(
                        """
                        claimMappings: {username: {claim: sub, prefix: ""}}
                        userValidationRules:
                        - {expression: "!user.username.startsWith('system:')", message: reserved}
                        """);
        assertRejected(tokens, claims().subject("system:admin").build(), "reserved");
    }

    @Test
    void rejectsASystemUserWithoutARule() throws JOSEException {
        var tokens = tokens("claimMappings: {username: {claim: sub, prefix: \"\"}}\n");

        assertRejected(tokens, claims().subject("system:admin").build(), "reserved prefix");
    }

    private void assertRejected(OidcAuthenticator tokens, JWTClaimsSet claims, String reason)
            throws JOSEException {
        String token = signed(key, claims);
        assertThatThrownBy(() -> tokens.authenticate(token, List.of()))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void rejectsInvalidTokensWithAReason() throws JOSEException {
        OidcAuthenticator tokens = defaultAuthenticator();
        assertRejected(tokens, claims().expirationTime(Date.from(NOW)).build(), "has expired");
        assertRejected(tokens, claims().expirationTime(null).build(), "has expired");
        assertRejected(
                tokens,
                claims().notBeforeTime(Date.from(NOW.plusSeconds(600))).build(),
                "not valid yet");
        assertRejected(tokens, claims().audience("other").build(), "expected one of the audiences");
        assertRejected(
                tokens, claims().audience(List.of()).build(), "expected one of the audiences");
        assertRejected(tokens, claims().subject(null).build(), "no user name");
        assertRejected(
                tokens(
                        """
                        claimMappings: {username: {claim: email, prefix: ""}}
                        """),
                claims().claim("email", "ann@example.org").claim("email_verified", false).build(),
                "email not verified");
    }

    @Test
    void acceptsOnlyTheIssuersOwnKeys() throws JOSEException {
        OidcAuthenticator tokens = defaultAuthenticator();
        String forged = signed(key("one"), claims().build());
        assertThatThrownBy(() -> tokens.authenticate(forged, List.of()))
                .hasMessageContaining("Invalid signature");
        var shared = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims().build());
        shared.sign(new MACSigner(new byte[32]));
        assertThatThrownBy(() -> tokens.authenticate(shared.serialize(), List.of()))
                .hasMessageContaining("HS256");
    }

    @Test
    void leavesTokensOfOtherIssuersToOtherAuthenticators() throws JOSEException {
        OidcAuthenticator tokens = defaultAuthenticator();
        assertThat(tokens.authenticate("opaque", List.of())).isNull();
        String other = signed(key, claims().issuer("https://other.example").build());
        assertThat(tokens.authenticate(other, List.of())).isNull();
        assertThat(fetches).hasValue(0);
    }

    @Test
    void findsANewKeyWithoutFetchingForEveryUnknownOne() throws JOSEException {
        OidcAuthenticator tokens = defaultAuthenticator();
        user(tokens, signed(key, claims().build()));
        assertThat(fetches).hasValue(2);
        String unknown = signed(key("unknown"), claims().build());
        for (int i = 0; i < 100; i++) {
            assertThatThrownBy(() -> tokens.authenticate(unknown, List.of()))
                    .hasMessageContaining("has no key unknown");
        }
        assertThat(fetches).as("two documents, twice per interval").hasValue(4);

        key = key("two");
        seconds.addAndGet(11);
        user(tokens, signed(key, claims().build()));
        assertThat(fetches).hasValue(6);
    }

    @Test
    void aRevokedKeyStopsWorkingAfterTenMinutes() throws JOSEException {
        OidcAuthenticator tokens = defaultAuthenticator();
        String token = signed(key, claims().build());
        user(tokens, token);
        key = key("two");
        seconds.addAndGet(601);
        long end = System.nanoTime() + 60_000_000_000L;
        assertThatThrownBy(
                        () -> {
                            while (System.nanoTime() < end) {
                                tokens.authenticate(token, List.of());
                            }
                        })
                .hasMessageContaining("has no key one");
    }

    /** Some providers use no key ID, or reuse the same ID after a restart. */
    @Test
    void findsANewKeyWithTheOldKeysId() throws JOSEException {
        OidcAuthenticator tokens = defaultAuthenticator();
        user(tokens, signed(key, claims().build()));
        key = key("one");
        seconds.addAndGet(11);
        user(tokens, signed(key, claims().build()));
        assertThat(fetches).hasValue(4);
    }

    @Test
    void aRequiredClaimMustBePresentAndAString() throws JOSEException {
        OidcAuthenticator tokens =
                tokens(
                        """
                        claimValidationRules: [{claim: level, requiredValue: ""}]
                        claimMappings: {username: {claim: sub, prefix: ""}}
                        """);
        user(tokens, signed(key, claims().claim("level", "").build()));
        assertRejected(tokens, claims().build(), "claim level must be");
        assertRejected(tokens, claims().claim("level", Map.of()).build(), "claim level must be");
    }

    @Test
    void tokensWithAKnownKeyWorkWhileTheProviderIsDown() throws JOSEException {
        OidcAuthenticator tokens = defaultAuthenticator();
        user(tokens, signed(key, claims().build()));
        providerDown = true;
        seconds.addAndGet(11);
        String unknown = signed(key("unknown"), claims().build());
        assertThatThrownBy(() -> tokens.authenticate(unknown, List.of()))
                .hasMessageContaining("connection refused");
        user(tokens, signed(key, claims().build()));
        seconds.addAndGet(7 * 24 * 3600);
        user(tokens, signed(key, claims().build()));
    }

    @Test
    void newRulesApplyImmediatelyEvenWhileTheProviderIsDown() throws JOSEException {
        OidcAuthenticator before = defaultAuthenticator();
        String token = signed(key, claims().build());
        user(before, token);
        providerDown = true;
        OidcAuthenticator after =
                OidcAuthenticator.of(
                        issuers("claimMappings: {username: {claim: sub, prefix: \"new:\"}}"),
                        before,
                        url -> new ReservedNames(url, List.of()),
                        CLOCK);
        assertThat(user(after, token).name()).isEqualTo("new:ann");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | jwt[0].claimMappings.username: claim or expression is required",
                "{username: {claim: sub}} | jwt[0].claimMappings.username.prefix: prefix is"
                        + " required when claim is set. It can be set to an empty string to disable"
                        + " prefixing",
                "{username: {claim: sub, prefix: null}} | jwt[0].claimMappings.username.prefix:"
                        + " prefix is required when claim is set. It can be set to an empty string"
                        + " to disable prefixing",
                "{username: {claim: sub, expression: claims.sub}} |"
                        + " jwt[0].claimMappings.username: claim and expression can't both be set",
                "{username: {expression: claims.email}} |"
                        + " jwt[0].claimMappings.username.expression: claims.email_verified must be"
                        + " used in claimMappings.username.expression or"
                        + " claimMappings.extra[*].valueExpression or"
                        + " claimValidationRules[*].expression when claims.email is used in"
                        + " claimMappings.username.expression",
                "{user: {claim: sub}} | unknown field \"jwt[0].claimMappings.user\""
            })
    void reportsErrorsInTheFile(String mappings, String message) {
        assertThatThrownBy(() -> tokens("claimMappings: " + mappings)).hasMessage(message);
    }

    /** Ignoring the rule would admit everyone. */
    @Test
    void rejectsARuleThatIsNotInAList() {
        assertThatThrownBy(() ->
                        tokens(
                                """
                                claimValidationRules: {claim: tenant, requiredValue: shop}
                                claimMappings: {username: {claim: sub, prefix: ""}}
                                """))
                .hasMessage("jwt[0].claimValidationRules: must be a list of objects");
    }
}
