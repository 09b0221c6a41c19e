package dev.kaptan.client.boot;

import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpec;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * Asks the API server whose a bearer token is and whether that user may do something, as upstream's
 * components do.
 */
public final class DelegatedAuthorizer {

    private static final String SCHEME = "bearer ";

    /** Whoever tries tokens takes no more of the API server than this. */
    private static final int AT_A_TIME = 8;

    private final KubernetesClient client;
    private final Semaphore free = new Semaphore(AT_A_TIME);

    public DelegatedAuthorizer(KubernetesClient client) {
        this.client = client;
    }

    /**
     * The HTTP status that a request deserves: 200, 401, 403, or 503 where nobody can say.
     *
     * @param asked adds what the user wants to do
     */
    public int verdict(
            HttpServletRequest request,
            Function<SubjectAccessReviewSpecBuilder, SubjectAccessReviewSpec> asked) {
        var token = token(request);
        if (token == null) {
            return HttpServletResponse.SC_UNAUTHORIZED;
        }
        if (!free.tryAcquire()) {
            return HttpServletResponse.SC_SERVICE_UNAVAILABLE;
        }
        try {
            var user = user(token);
            if (user == null) {
                return HttpServletResponse.SC_UNAUTHORIZED;
            }
            return may(user, asked) ? HttpServletResponse.SC_OK : HttpServletResponse.SC_FORBIDDEN;
        } catch (KubernetesClientException e) {
            return HttpServletResponse.SC_SERVICE_UNAVAILABLE;
        } finally {
            free.release();
        }
    }

    private static @Nullable String token(HttpServletRequest request) {
        var header = request.getHeader("Authorization");
        if (header == null || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return null;
        }
        var token = header.substring(SCHEME.length()).strip();
        return token.isEmpty() ? null : token;
    }

    private @Nullable UserInfo user(String token) {
        var review = new TokenReviewBuilder().withNewSpec().withToken(token).endSpec().build();
        var status = client.tokenReviews().create(review).getStatus();
        return status != null && Boolean.TRUE.equals(status.getAuthenticated())
                ? status.getUser()
                : null;
    }

    private boolean may(
            UserInfo user,
            Function<SubjectAccessReviewSpecBuilder, SubjectAccessReviewSpec> asked) {
        var subject =
                new SubjectAccessReviewSpecBuilder()
                        .withUser(user.getUsername())
                        .withUid(user.getUid())
                        .withGroups(user.getGroups())
                        .withExtra(user.getExtra());
        var review = new SubjectAccessReviewBuilder().withSpec(asked.apply(subject)).build();
        var status = client.authorization().v1().subjectAccessReview().create(review).getStatus();
        return status != null && Boolean.TRUE.equals(status.getAllowed());
    }
}
