package dev.kaptan.api.engine.server.authentication;

import dev.kaptan.api.engine.authorization.ImpersonationMode;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authorization.AccessListener;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Objects;

/** Decides whether a caller may act as the user of the {@code Impersonate-} headers. */
public final class ImpersonationAuthorizer {

    /** The first permission of a mode that the caller lacks, after {@code passed} others. */
    private record Refusal(int passed, RequestInfo permission, Authorizer.Decision decision) {}

    private final boolean constrained;
    private final AccessListener listener;

    public ImpersonationAuthorizer(KubernetesRelease release, AccessListener listener) {
        this.constrained = release.enables(FeatureGate.CONSTRAINED_IMPERSONATION);
        this.listener = listener;
    }

    /**
     * Returns the first mode that the caller may use, or null if the request does not impersonate.
     *
     * @throws ApiException Forbidden, for the mode of which the caller has the most permissions
     */
    public @Nullable ImpersonationMode authorize(Exchange exchange, Authorizer authorizer) {
        var wanted = ImpersonationRequest.of(exchange, this::withoutUser);
        if (wanted == null) {
            return null;
        }
        var caller = exchange.user();
        var modes = new ArrayList<ImpersonationMode>();
        if (constrained) {
            modes.addAll(
                    ImpersonationMode.constrained(
                            caller, wanted.user(), wanted.groups(), exchange.context().info()));
        }
        modes.add(ImpersonationMode.unconstrained(caller, wanted.user(), wanted.groups()));
        Refusal closest = null;
        for (var mode : modes) {
            var refusal = refusal(mode, authorizer);
            if (refusal == null) {
                return mode;
            }
            closest = closest == null || refusal.passed() > closest.passed() ? refusal : closest;
        }
        String reason = Objects.requireNonNull(closest).decision().reason();
        listener.denied(caller, closest.permission(), reason);
        throw PermissionChecker.denial(caller, closest.permission(), reason);
    }

    private static @Nullable Refusal refusal(ImpersonationMode mode, Authorizer authorizer) {
        for (int i = 0; i < mode.required().size(); i++) {
            var permission = mode.required().get(i);
            var decision = authorizer.authorize(mode.caller(), permission);
            if (!(decision instanceof Authorizer.Decision.Allowed)) {
                return new Refusal(i, permission, decision);
            }
        }
        return null;
    }

    private ApiException withoutUser() {
        String message = "requested groups, uid or extra without impersonating a user";
        return constrained
                ? ApiException.badRequest(message + " name")
                : ApiException.internalError(new IllegalArgumentException(message));
    }
}
