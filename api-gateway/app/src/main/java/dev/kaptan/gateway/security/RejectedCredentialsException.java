package dev.kaptan.gateway.security;

import org.springframework.security.authentication.AccountStatusException;

/**
 * Thrown by a provider that recognizes credentials and finds them invalid. {@code ProviderManager}
 * stops at an {@link AccountStatusException}. After a {@code BadCredentialsException} it would
 * continue, and send an expired service account token to the token webhook.
 */
final class RejectedCredentialsException extends AccountStatusException {

    private static final long serialVersionUID = 1L;

    RejectedCredentialsException(String reason) {
        super(reason);
    }
}
