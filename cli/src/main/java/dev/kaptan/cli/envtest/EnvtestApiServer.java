package dev.kaptan.cli.envtest;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.certificate.CertificateSubject;
import dev.kaptan.testcluster.TestCluster;
import dev.kaptan.testcluster.gateway.Caller;
import dev.kaptan.testcluster.gateway.RequestInterceptor;
import dev.kaptan.testcluster.http.HttpListener;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;

/**
 * The {@code kube-apiserver} of an envtest folder: an in-memory API server with TLS, client
 * certificates and ServiceAccount tokens.
 */
public final class EnvtestApiServer {

    /** The environment variable that adds the controllers, the scheduler and one simulated node. */
    static final String CONTROLLERS = "KAPTAN_ENVTEST_CONTROLLERS";

    private EnvtestApiServer() {}

    public static void main(String[] args) throws InterruptedException {
        try {
            start(ApiServerFlags.parse(args), wantsControllers());
        } catch (IllegalArgumentException
                | UncheckedIOException
                | IOException
                | GeneralSecurityException e) {
            System.err.println("kube-apiserver (Kaptan): " + e.getMessage());
            System.exit(1);
        }
        Thread.currentThread().join();
    }

    private static boolean wantsControllers() {
        var value = System.getenv().getOrDefault(CONTROLLERS, "");
        if (!List.of("", "true", "false").contains(value)) {
            throw new IllegalArgumentException(
                    CONTROLLERS + " must be true or false, not '" + value + "'");
        }
        return value.equals("true");
    }

    private static void start(ApiServerFlags flags, boolean controllers)
            throws IOException, GeneralSecurityException {
        if (!flags.unsupported.isEmpty()) {
            System.err.println(
                    "kube-apiserver (Kaptan): ignoring unsupported flags: "
                            + String.join(" ", flags.unsupported));
        }
        var listener =
                new HttpListener(
                        new InetSocketAddress(flags.bindAddress, flags.securePort), flags.tls());
        var cluster = new TestCluster(flags::settings);
        if (controllers) {
            cluster.enableComponents(1, Set.of());
        }
        listener.start(
                (path, certificate) -> cluster.route(caller(certificate, flags.anonymous), path));
    }

    private static Caller caller(@Nullable X509Certificate certificate, boolean anonymous) {
        var user =
                certificate == null
                        ? User.anonymous()
                        : user(CertificateSubject.of(certificate.getSubjectX500Principal()));
        RequestInterceptor rejectAnonymous =
                (request, next) -> {
                    if (request.request().user().name().equals(User.ANONYMOUS)) {
                        throw ApiException.unauthorized();
                    }
                    return next.proceed();
                };
        return new Caller(
                user.name(),
                Caller.Role.CLIENT,
                user,
                anonymous ? RequestInterceptor.NONE : rejectAnonymous);
    }

    private static User user(CertificateSubject subject) {
        var name = subject.user();
        if (name == null) {
            throw ApiException.unauthorized();
        }
        return User.of(name, subject.organizations().toArray(String[]::new)).authenticated();
    }
}
