package dev.kaptan.gateway.security;

import org.springframework.security.authentication.AccountStatusException;

/**
 * Thrown by a provider that recognizes credentials and finds them invalid. It extends {@link
 * AccountStatusException}, which stops {@code ProviderManager}. After a {@code
 * BadCredentialsException}, the manager would try the next provider and could send an expired
 * service account token to the token webhook.
 */
final class RejectedCredentialsException extends AccountStatusException {

    private static final long serialVersionUID = 1L;

    RejectedCredentialsException(String reason) {
        super(reason);
    }
}
