package dev.kaptan.plugin.spring;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.AccessListener;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.security.authentication.AuthenticationEventPublisher;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.DefaultAuthenticationEventPublisher;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.authorization.AuthorizationEventPublisher;
import org.springframework.security.authorization.SpringAuthorizationEventPublisher;

/**
 * Publishes Spring Security's {@code AuthenticationFailureBadCredentialsEvent} and {@code
 * AuthorizationDeniedEvent<RequestInfo>} for API requests. Each has a {@link UserAuthentication},
 * which for a failure is the anonymous user's. A request with valid credentials is no sign-in, and
 * has no event.
 */
public final class SecurityEventPublisher implements AccessListener {

    private final AuthenticationEventPublisher authentications;
    private final AuthorizationEventPublisher authorizations;

    /** Creates a listener that publishes to an application context. */
    public SecurityEventPublisher(ApplicationEventPublisher events) {
        authentications = new DefaultAuthenticationEventPublisher(events);
        authorizations = new SpringAuthorizationEventPublisher(events);
    }

    @Override
    public void rejected(String reason) {
        authentications.publishAuthenticationFailure(
                new BadCredentialsException(reason), new UserAuthentication(User.anonymous()));
    }

    @Override
    public void denied(User user, RequestInfo request, String reason) {
        var caller = new UserAuthentication(user);
        authorizations.publishAuthorizationEvent(
                () -> caller, request, new AuthorizationDeniedException(reason));
    }
}
