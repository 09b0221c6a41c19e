package dev.kaptan.gateway.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.security.web.firewall.FirewalledRequest;
import org.springframework.security.web.firewall.HttpFirewall;

/**
 * An HTTP firewall that accepts every path, because names may contain any encoded character.
 * Authorization and the engine use the same {@code RequestInfo}, so a path cannot be interpreted
 * differently to bypass a check.
 */
final class PermissiveHttpFirewall implements HttpFirewall {

    @Override
    public FirewalledRequest getFirewalledRequest(HttpServletRequest request) {
        return new PassThroughRequest(request);
    }

    @Override
    public HttpServletResponse getFirewalledResponse(HttpServletResponse response) {
        return response;
    }

    private static final class PassThroughRequest extends FirewalledRequest {
        PassThroughRequest(HttpServletRequest request) {
            super(request);
        }

        @Override
        public void reset() {}
    }
}
