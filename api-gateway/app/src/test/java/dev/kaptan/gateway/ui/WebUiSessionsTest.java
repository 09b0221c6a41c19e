package dev.kaptan.gateway.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;

class WebUiSessionsTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final WebUiSessions sessions = new WebUiSessions(() -> now, new SplittableRandom(1));
    private final SessionUser ada =
            new SessionUser(User.of("ada"), Instant.parse("2027-01-01T00:00:00Z"));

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
        var second = sessions.redeemCode(sessions.issueCode(ada));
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
