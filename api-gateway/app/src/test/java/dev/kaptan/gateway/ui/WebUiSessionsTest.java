package dev.kaptan.gateway.ui;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.model.status.ApiException;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;


import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;

class WebUiSessionsTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final WebUiSessions sessions = new WebUiSessions(() -> now, new SplittableRandom(1));
    private final SessionUser ada = new SessionUser(User.of("ada"), Instant.parse("2027-01-01T00:00:00Z"));

    @Test
    void aCodeBecomesATokenOfItsUser() {
        var token = sessions.begin(sessions.invite(ada));
        var identity = sessions.authenticate(token, List.of());
        assertThat(identity).isNotNull();
        assertThat(identity.user()).isEqualTo(ada.user());
    }

    @Test
    void aCodeWorksOnce() {
        var code = sessions.invite(ada);
        sessions.begin(code);
        assertRefused(code);
    }

    @Test
    void aCodeThatIsTooOldIsRefused() {
        var code = sessions.invite(ada);
        now = now.plus(WebUiSessions.CODE_LIFE);
        assertRefused(code);
    }

    private void assertRefused(String code) {
        assertThatThrownBy(() -> sessions.begin(code))
                .isInstanceOfSatisfying(
                        ApiException.class, refused -> assertThat(refused.code()).isEqualTo(410));
    }

    @Test
    void aTokenHoldsUntilItsTimeIsOverOrItsUserSignsOut() {
        var first = sessions.begin(sessions.invite(ada));
        var second = sessions.begin(sessions.invite(ada));
        sessions.end(second);
        assertThat(sessions.authenticate(second, List.of())).isNull();
        now = now.plus(WebUiSessions.SESSION_LIFE).minusMillis(1);
        assertThat(sessions.authenticate(first, List.of())).isNotNull();
        now = now.plusMillis(1);
        assertThat(sessions.authenticate(first, List.of())).isNull();
    }

    @Test
    void aTokenHoldsNoLongerThanItsUsersCertificate() {
        var expiry = now.plus(Duration.ofMinutes(10));
        var token = sessions.begin(sessions.invite(new SessionUser(ada.user(), expiry)));
        now = expiry.minusMillis(1);
        assertThat(sessions.authenticate(token, List.of())).isNotNull();
        now = expiry;
        assertThat(sessions.authenticate(token, List.of())).isNull();
    }

    @Test
    void allEndAtATime() {
        var token = sessions.begin(sessions.invite(ada));
        var code = sessions.invite(ada);
        sessions.endAll();
        assertThat(sessions.authenticate(token, List.of())).isNull();
        assertRefused(code);
    }

    @Test
    void codesAreNoTokens() {
        var code = sessions.invite(ada);
        assertThat(sessions.authenticate(code, List.of())).isNull();
    }

    @Test
    void codesThatNobodyUsesMakeRoomWhenTheirTimeIsOver() {
        for (int i = 0; i < 1000; i++) {
            sessions.invite(ada);
        }
        assertThatThrownBy(() -> sessions.invite(ada)).hasMessageContaining("too many");
        now = now.plus(WebUiSessions.CODE_LIFE);
        assertThat(sessions.invite(ada)).isNotEmpty();
    }
}
