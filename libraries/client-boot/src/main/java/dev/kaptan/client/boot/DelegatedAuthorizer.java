package dev.kaptan.client.boot;

import dev.kaptan.service.certificate.CertificateSubject;
import dev.kaptan.service.http.ConnectionLimits;

import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authentication.UserInfoBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpec;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Delegates authentication and authorization to the API server with a TokenReview and a
 * SubjectAccessReview, as upstream components do.
 */
public final class DelegatedAuthorizer {

    private static final String SCHEME = "bearer ";

    /** Limits the API server load that a client guessing tokens can cause. */
    private static final int MAX_CONCURRENT_REVIEWS = 8;

    /**
     * Requests wait in a queue that their address selects, and each queue gets only a part of the
     * permits. So a client that guesses tokens delays others by a few reviews at most.
     */
    private static final int QUEUES = 64;

    private static final long QUEUE_TIMEOUT_SECONDS = 10;

    private final KubernetesClient client;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_REVIEWS, true);
    private final List<Semaphore> queues =
            Stream.generate(() -> new Semaphore(MAX_CONCURRENT_REVIEWS / 2, true))
                    .limit(QUEUES)
                    .toList();

    public DelegatedAuthorizer(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Authorizes a request. Returns the HTTP status 200, 401 or 403, or 503 if no decision could be
     * obtained.
     *
     * @param attributes adds the requested action to the SubjectAccessReview
     */
    public int authorize(
            HttpServletRequest request,
            Function<SubjectAccessReviewSpecBuilder, SubjectAccessReviewSpec> attributes) {
        var token = token(request);
        return token == null
                ? HttpServletResponse.SC_UNAUTHORIZED
                : authorize(request, () -> authenticate(token), attributes);
    }

    /** Like the other method, for a client whose certificate the server has verified. */
    public int authorize(
            HttpServletRequest request,
            CertificateSubject client,
            Function<SubjectAccessReviewSpecBuilder, SubjectAccessReviewSpec> attributes) {
        var user =
                new UserInfoBuilder()
                        .withUsername(client.user())
                        .withGroups(client.organizations())
                        .addToGroups("system:authenticated")
                        .build();
        return authorize(request, () -> client.user() == null ? null : user, attributes);
    }

    private int authorize(
            HttpServletRequest request,
            Supplier<@Nullable UserInfo> authentication,
            Function<SubjectAccessReviewSpecBuilder, SubjectAccessReviewSpec> attributes) {
        var queue = queues.get(Math.floorMod(request.getRemoteAddr().hashCode(), QUEUES));
        int verdict =
                withPermit(
                        queue,
                        () ->
                                ConnectionLimits.isAbandoned(request::getAttribute)
                                        ? HttpServletResponse.SC_SERVICE_UNAVAILABLE
                                        : withPermit(
                                                permits, () -> review(authentication, attributes)));
        if (verdict == HttpServletResponse.SC_OK) {
            ConnectionLimits.markAuthenticated(request::getAttribute);
        }
        return verdict;
    }

    private static int withPermit(Semaphore permits, IntSupplier verdict) {
        try {
            if (permits.tryAcquire(QUEUE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                try {
                    return verdict.getAsInt();
                } finally {
                    permits.release();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return HttpServletResponse.SC_SERVICE_UNAVAILABLE;
    }

    private int review(
            Supplier<@Nullable UserInfo> authentication,
            Function<SubjectAccessReviewSpecBuilder, SubjectAccessReviewSpec> attributes) {
        try {
            var user = authentication.get();
            if (user == null) {
                return HttpServletResponse.SC_UNAUTHORIZED;
            }
            return isAllowed(user, attributes)
                    ? HttpServletResponse.SC_OK
                    : HttpServletResponse.SC_FORBIDDEN;
        } catch (KubernetesClientException e) {
            return HttpServletResponse.SC_SERVICE_UNAVAILABLE;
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

    private @Nullable UserInfo authenticate(String token) {
        var review = new TokenReviewBuilder().withNewSpec().withToken(token).endSpec().build();
        var status = client.tokenReviews().create(review).getStatus();
        return status != null && Boolean.TRUE.equals(status.getAuthenticated())
                ? status.getUser()
                : null;
    }

    private boolean isAllowed(
            UserInfo user,
            Function<SubjectAccessReviewSpecBuilder, SubjectAccessReviewSpec> attributes) {
        var subject =
                new SubjectAccessReviewSpecBuilder()
                        .withUser(user.getUsername())
                        .withUid(user.getUid())
                        .withGroups(user.getGroups())
                        .withExtra(user.getExtra());
        var review = new SubjectAccessReviewBuilder().withSpec(attributes.apply(subject)).build();
        var status = client.authorization().v1().subjectAccessReview().create(review).getStatus();
        return status != null && Boolean.TRUE.equals(status.getAllowed());
    }
}
