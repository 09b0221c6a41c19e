package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.server.authentication.ClientCertificateVerifier;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

/** Adapts the verification of client certificates to Spring Security. */
record X509AuthenticationProvider(Supplier<ClientCertificateVerifier> verifier)
        implements AuthenticationProvider {

    /** An unverified certificate chain. */
    static final class CertificateChain extends AbstractAuthenticationToken {

        private static final long serialVersionUID = 1L;

        private final transient List<X509Certificate> chain;

        CertificateChain(List<X509Certificate> chain) {
            super(AuthorityUtils.NO_AUTHORITIES);
            this.chain = chain;
        }

        @Override
        public List<X509Certificate> getCredentials() {
            return chain;
        }

        @Override
        public String getPrincipal() {
            return "";
        }
    }

    @Override
    public boolean supports(Class<?> credentials) {
        return credentials == CertificateChain.class;
    }

    @Override
    public @Nullable Authentication authenticate(Authentication credentials) {
        try {
            var user =
                    verifier.get().authenticate(((CertificateChain) credentials).getCredentials());
            return user == null ? null : new UserAuthenticationToken(user);
        } catch (CertificateException e) {
            throw new RejectedCredentialsException(String.valueOf(e.getMessage()));
        }
    }
}
