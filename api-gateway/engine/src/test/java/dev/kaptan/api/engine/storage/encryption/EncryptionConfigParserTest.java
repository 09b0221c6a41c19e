package dev.kaptan.api.engine.storage.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;

import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Verifies that upstream's configuration file has the same meaning here. */
class EncryptionConfigParserTest {

    /** 16 bytes, "0123456789abcdef". */
    private static final String SECRET = "MDEyMzQ1Njc4OWFiY2RlZg==";

    private static final SecretKeySpec KEY =
            new SecretKeySpec("0123456789abcdef".getBytes(UTF_8), "AES");

    private static final String PLACE = "/registry/secrets/default/a";
    private static final byte[] PLAIN = "{\"kind\":\"Secret\"}".getBytes(UTF_8);

    private static EncryptionRules rules(String resources) {
        return EncryptionConfigParser.parse(
                ("apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n"
                                + "resources: "
                                + resources)
                        .getBytes(UTF_8),
                KmsKeyFactory.UNREACHABLE);
    }

    private static String provider(String name) {
        return "{%s: {keys: [{name: k, secret: %s}]}}".formatted(name, SECRET);
    }

    private static String secrets(String providers) {
        return "[{resources: [secrets], providers: [" + providers + "]}]";
    }

    private static byte[] sealed(String provider, String prefix) {
        byte[] value = rules(secrets(provider(provider))).of("secrets").seal(PLACE, PLAIN);
        assertThat(value).startsWith(prefix.getBytes(UTF_8));
        return Arrays.copyOfRange(value, prefix.length(), value.length);
    }

    /** The format is a 12-byte nonce first, with the storage key as associated data. */
    @Test
    void aesgcmUsesUpstreamsFormat() throws Exception {
        byte[] value = sealed("aesgcm", "k8s:enc:aesgcm:v1:k:");
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, KEY, new GCMParameterSpec(128, value, 0, 12));
        cipher.updateAAD(PLACE.getBytes(UTF_8));
        assertThat(cipher.doFinal(value, 12, value.length - 12)).isEqualTo(PLAIN);
    }

    @Test
    void aescbcUsesUpstreamsFormat() throws Exception {
        byte[] value = sealed("aescbc", "k8s:enc:aescbc:v1:k:");
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, KEY, new IvParameterSpec(value, 0, 16));
        assertThat(cipher.doFinal(value, 16, value.length - 16)).isEqualTo(PLAIN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aesgcm", "aescbc"})
    void theFirstProviderWritesAndAllRead(String old) {
        byte[] value = rules(secrets(provider(old))).of("secrets").seal(PLACE, PLAIN);
        EncryptionProviderChain now =
                rules(secrets("{identity: {}}, " + provider(old))).of("secrets");
        assertThat(now.open(PLACE, value)).isEqualTo(PLAIN);
        assertThat(now.isStale(PLACE, value)).isTrue();
        assertThat(now.seal(PLACE, PLAIN)).isEqualTo(PLAIN);
    }

    /** Upstream allows this, and finds the right key by trying each. */
    @Test
    void aNewKeyMayHaveTheNameOfTheOldOne() {
        String old = provider("aesgcm");
        byte[] value = rules(secrets(old)).of("secrets").seal(PLACE, PLAIN);
        String newer = old.replace(SECRET, "ZmVkY2JhOTg3NjU0MzIxMA==");
        EncryptionProviderChain both = rules(secrets(newer + ", " + old)).of("secrets");
        assertThat(both.open(PLACE, value)).isEqualTo(PLAIN);
        assertThat(both.isStale(PLACE, value)).isTrue();
        assertThat(both.isStale(PLACE, both.seal(PLACE, PLAIN))).isFalse();
    }

    @Test
    void rejectsPlaintextWithoutTheIdentityProvider() {
        EncryptionProviderChain strict = rules(secrets(provider("aesgcm"))).of("secrets");
        assertThatThrownBy(() -> strict.open(PLACE, PLAIN))
                .hasMessage(
                        PLACE
                                + " cannot be decrypted: it is not encrypted, and there is no"
                                + " provider identity");
    }

    @ParameterizedTest
    @CsvSource({
        "secrets, a",
        "configmaps, core",
        "deployments.apps, apps",
        "leases.coordination.k8s.io, all",
        "widgets.shop.example, all"
    })
    void theMostSpecificRuleApplies(String resource, String key) {
        var rules =
                rules(
                        "[%s, %s, %s, %s]"
                                .formatted(
                                        rule("secrets", "a"),
                                        rule("'*.'", "core"),
                                        rule("'*.apps'", "apps"),
                                        rule("'*.*'", "all")));
        assertThat(rules.of(resource).seal(PLACE, PLAIN))
                .startsWith(("k8s:enc:aesgcm:v1:" + key + ":").getBytes(UTF_8));
    }

    private static String rule(String resource, String key) {
        return "{resources: [%s], providers: [{aesgcm: {keys: [{name: %s, secret: %s}]}}]}"
                .formatted(resource, key, SECRET);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[] | resources: at least one resource is required",
                "[{resources: [secrets]}] | resources[0].providers: at least one provider is"
                        + " required",
                "[{resources: [], providers: [{identity: {}}]}] | resources[0].resources: at least"
                        + " one resource is required",
                "[{resources: [secrets], providers: [{identity: {}, aesgcm: {}}]}] |"
                        + " resources[0].providers[0]: more than one provider specified in a single"
                        + " element, should split into different list elements",
                "[{resources: [secrets], providers: [{aesgcm: {keys: [{name: k, secret: YQ==}]}}]}]"
                        + " | resources[0].providers[0].aesgcm.keys[0].secret: secret is not of the"
                        + " expected length, got 1, expected one of [16, 24, 32]",
                "[{resources: [secrets], providers: [{aesgcm: {keys: [{name: k, secret: '?'}]}}]}]"
                        + " | resources[0].providers[0].aesgcm.keys[0].secret: secrets must be"
                        + " base64 encoded",
                "[{resources: [secrets], providers: [{aesgcm: {keys: [{name: schl\u00fcssel,"
                    + " secret: YQ==}]}}]}] | resources[0].providers[0].aesgcm.keys[0].name: a name"
                    + " of ASCII characters without colons and spaces is required",
                "[{resources: ['*.*'], providers: [{identity: {}}]}, {resources: [secrets],"
                        + " providers: [{identity: {}}]}] | resources[1].resources: resource"
                        + " 'secrets' is masked by earlier rule '*.*': name it before that",
                "[{resources: [secrets], providers: [{kms: {name: a}}]}] |"
                        + " resources[0].providers[0].kms.apiVersion: must be v2",
                "[{resources: [secrets], providers: [{kms: {apiVersion: v2}}]}] |"
                        + " resources[0].providers[0].kms.name: a name of ASCII characters without"
                        + " colons and spaces is required",
                "[{resources: [secrets], providers: [{kms: {apiVersion: v2, name: a, endpoint:"
                        + " 'tcp://b'}}]}] | resources[0].providers[0].kms.endpoint: must be a"
                        + " socket such as unix:///run/kms.sock",
                "[{resources: [secrets], providers: [{kms: {apiVersion: v2, name: a, endpoint:"
                        + " 'unix:///b', timeout: 0s}}]}] | resources[0].providers[0].kms.timeout:"
                        + " should be a positive value"
            })
    void errorsNameTheInvalidField(String resources, String message) {
        assertThatThrownBy(() -> rules(resources)).hasMessage(message);
    }
}
