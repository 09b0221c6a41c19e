package dev.kaptan.gateway.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;

import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

class WebUiSessionsTest {

    @TempDir Path folder;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final WebUiSessions sessions = new WebUiSessions(() -> now, new SplittableRandom(1));
    private final SessionUser ada =
            new SessionUser(User.of("ada", "dev"), Instant.parse("2027-01-01T00:00:00Z"));

    @Test
    void aCodeIsExchangedForATokenOfItsUser() {
        var token = sessions.redeemCode(sessions.issueCode(ada));
        var identity = sessions.authenticate(token, List.of());
        assertThat(identity).isNotNull();
        assertThat(identity.user()).isEqualTo(ada.user());
    }

    @Test
    void aCodeWorksOnce() {
        var code = sessions.issueCode(ada);
        sessions.redeemCode(code);
        assertRejected(code);
    }

    @Test
    void anExpiredCodeIsRejected() {
        var code = sessions.issueCode(ada);
        now = now.plus(WebUiSessions.CODE_TTL);
        assertRejected(code);
    }

    private void assertRejected(String code) {
        assertThatThrownBy(() -> sessions.redeemCode(code))
                .isInstanceOfSatisfying(
                        ApiException.class, rejected -> assertThat(rejected.code()).isEqualTo(410));
    }

    @Test
    void aTokenIsValidUntilItExpiresOrItsUserLogsOut() {
        var first = sessions.redeemCode(sessions.issueCode(ada));
        var second = sessions.redeemCode(sessions.issueCode(ada.user()));
        sessions.revoke(second);
        assertThat(sessions.authenticate(second, List.of())).isNull();
        now = now.plus(WebUiSessions.SESSION_TTL).minusMillis(1);
        assertThat(sessions.authenticate(first, List.of())).isNotNull();
        now = now.plusMillis(1);
        assertThat(sessions.authenticate(first, List.of())).isNull();
    }

    @Test
    void aTokenExpiresWithItsUsersCertificate() {
        var expiry = now.plus(Duration.ofMinutes(10));
        var token = sessions.redeemCode(sessions.issueCode(new SessionUser(ada.user(), expiry)));
        now = expiry.minusMillis(1);
        assertThat(sessions.authenticate(token, List.of())).isNotNull();
        now = expiry;
        assertThat(sessions.authenticate(token, List.of())).isNull();
    }

    @Test
    void allCodesAndSessionsCanBeRevokedTogether() {
        var token = sessions.redeemCode(sessions.issueCode(ada));
        var code = sessions.issueCode(ada);
        sessions.revokeAll();
        assertThat(sessions.authenticate(token, List.of())).isNull();
        assertRejected(code);
    }

    private WebUiSessions restarted(String scope) {
        var next = new WebUiSessions(() -> now, new SecureRandom());
        next.keepIn(folder.resolve("logins"), () -> scope);
        return next;
    }

    /** An open page, which encrypts as {@code resume.js} does. */
    private record Tab(String token, SecretKeySpec key) {

        static Tab of(WebUiSessions sessions, String code) {
            var token = sessions.redeemCode(code);
            var key = Base64.getDecoder().decode(sessions.describe(token).path("key").asString());
            return new Tab(token, new SecretKeySpec(key, "AES"));
        }

        byte[] request(String drafts) throws GeneralSecurityException {
            var nonce = new SecureRandom().generateSeed(12);
            var sealed = cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(drafts.getBytes(UTF_8));
            return ByteBuffer.allocate(12 + sealed.length).put(nonce).put(sealed).array();
        }

        Tab resume(WebUiSessions sessions, byte[] request) throws GeneralSecurityException {
            var response = sessions.resume(token, request);
            var cipher = cipher(Cipher.DECRYPT_MODE, response);
            cipher.updateAAD(request, 0, 12);
            return of(
                    sessions,
                    new String(cipher.doFinal(response, 12, response.length - 12), UTF_8));
        }

        private Cipher cipher(int mode, byte[] message) throws GeneralSecurityException {
            var cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, key, new GCMParameterSpec(128, message, 0, 12));
            return cipher;
        }
    }

    private Tab signIn() {
        var first = restarted("scope");
        return Tab.of(first, first.issueCode(ada));
    }

    private static void assertUnauthorized(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ApiException.class, rejected -> assertThat(rejected.code()).isEqualTo(401));
    }

    @Test
    void aLoginIsResumedWithItsKeyAndItsTokenIsNot() throws Exception {
        var page = signIn();
        var next = restarted("scope");
        var request = page.request("{\"path\": \"draft\"}");
        assertThat(next.authenticate(page.token, List.of())).isNull();
        assertUnauthorized(() -> next.describe(page.token));
        assertUnauthorized(() -> next.saveDrafts(page.token, request));
        assertUnauthorized(() -> next.resume(page.token, new byte[request.length]));
        var resumed = page.resume(next, request);
        assertThat(next.authenticate(resumed.token, List.of()).user()).isEqualTo(ada.user());
        assertThat(next.describe(resumed.token).at("/drafts/path").asString()).isEqualTo("draft");
        assertUnauthorized(() -> next.resume(page.token, request));
        assertThat(folder.resolve("logins"))
                .content()
                .doesNotContain(page.token, resumed.token, "draft");
    }

    @Test
    void resumingDoesNotExtendALogin() throws Exception {
        var page = signIn();
        now = now.plus(WebUiSessions.SESSION_TTL).minusSeconds(1);
        var next = restarted("scope");
        var resumed = page.resume(next, page.request("{}"));
        now = now.plusSeconds(1);
        assertThat(next.authenticate(resumed.token, List.of())).isNull();
        assertUnauthorized(() -> next.resume(resumed.token, resumed.request("{}")));
    }

    @Test
    void signingOutWithAnyTokenOfALoginEndsItForGood() throws Exception {
        var page = signIn();
        var next = restarted("scope");
        var resumed = page.resume(next, page.request("{}"));
        next.revoke(page.token);
        assertThat(next.authenticate(resumed.token, List.of())).isNull();
        for (var each : List.of(page, resumed)) {
            assertUnauthorized(() -> restarted("scope").resume(each.token, each.request("{}")));
        }
    }

    @Test
    void anotherAddressOrCaAndADamagedFileEndLogins() throws Exception {
        var page = signIn();
        for (var scope : List.of("another", "scope")) {
            assertUnauthorized(() -> restarted(scope).resume(page.token, page.request("{}")));
        }
        var second = signIn();
        Files.writeString(folder.resolve("logins"), "{");
        assertUnauthorized(() -> restarted("scope").resume(second.token, second.request("{}")));
    }

    @Test
    void codesAreNotTokens() {
        var code = sessions.issueCode(ada);
        assertThat(sessions.authenticate(code, List.of())).isNull();
    }

    @Test
    void expiredUnusedCodesFreeUpCapacity() {
        for (int i = 0; i < 1000; i++) {
            sessions.issueCode(ada);
        }
        assertThatThrownBy(() -> sessions.issueCode(ada)).hasMessageContaining("too many");
        now = now.plus(WebUiSessions.CODE_TTL);
        assertThat(sessions.issueCode(ada)).isNotEmpty();
    }
}
