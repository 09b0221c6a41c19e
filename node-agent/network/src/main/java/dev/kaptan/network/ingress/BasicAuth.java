package dev.kaptan.network.ingress;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.Sha256;

import io.fabric8.kubernetes.api.model.Secret;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;

import org.jspecify.annotations.Nullable;

import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** HTTP basic authentication (RFC 7617) against the users in a Secret. Thread-safe. */
final class BasicAuth {

    /** The limit on encoded credentials. The cost of some hashes grows with the password. */
    private static final int MAX_HEADER_LENGTH = 512;

    private static final String SCHEME = "Basic ";
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private final Map<String, PasswordHash> users;
    private final RoutingDecision challenge;

    /** Limits the password guesses for one Ingress to one processor. */
    private final Semaphore hashing = new Semaphore(1, true);

    /** The digest of each user's last accepted credentials, which saves hashing them again. */
    private final Map<String, byte[]> accepted = new ConcurrentHashMap<>();

    private BasicAuth(String realm, Map<String, PasswordHash> users) {
        this.users = users;
        var quoted = realm.replaceAll("[^ -~]|[\"\\\\]", "");
        this.challenge =
                new RoutingDecision.Reject(
                        HttpResponseStatus.UNAUTHORIZED.code(),
                        "a user name and password are required",
                        Map.of("WWW-Authenticate", "Basic realm=\"" + quoted + "\""));
    }

    /**
     * Reads the {@code auth-*} annotations. Returns null if they are absent, or if they are
     * unusable and the Ingress is therefore refused.
     *
     * @param secrets looks up a Secret; throws {@link IllegalArgumentException} if it cannot
     */
    static @Nullable BasicAuth of(
            String namespace, NginxAnnotations annotations, Function<ObjectKey, Secret> secrets) {
        var type = annotations.take("auth-type");
        var name = annotations.take("auth-secret");
        var format = requireNonNullElse(annotations.take("auth-secret-type"), "auth-file");
        var realm = requireNonNullElse(annotations.take("auth-realm"), "");
        if (type == null && name == null) {
            return null;
        }
        if (!"basic".equals(type) || name == null) {
            annotations.refuse(
                    IngressProblems.BAD_ANNOTATION,
                    NginxAnnotations.PREFIX
                            + "auth-type must be basic, and auth-secret must be set");
            return null;
        }
        try {
            var lines = lines(secrets.apply(key(namespace, name)), format);
            return new BasicAuth(realm, users(lines, annotations));
        } catch (IllegalArgumentException e) {
            annotations.refuse(
                    IngressProblems.BAD_AUTH_SECRET,
                    "the auth-secret %s is unusable: %s".formatted(name, e.getMessage()));
            return null;
        }
    }

    private static ObjectKey key(String namespace, String reference) {
        int slash = reference.indexOf('/');
        if (slash >= 0 && !reference.substring(0, slash).equals(namespace)) {
            throw new IllegalArgumentException("it must be in the namespace of the Ingress");
        }
        return new ObjectKey(namespace, reference.substring(slash + 1));
    }

    /** Returns the Secret's content as the lines of an htpasswd file. */
    private static List<String> lines(Secret secret, String format) {
        Map<String, String> data = requireNonNullElse(secret.getData(), Map.of());
        if (format.equals("auth-map")) {
            return data.entrySet().stream()
                    .map(each -> each.getKey() + ":" + decode(each.getValue()))
                    .flatMap(String::lines)
                    .toList();
        }
        var file = data.get("auth");
        if (!format.equals("auth-file")) {
            throw new IllegalArgumentException("auth-secret-type must be auth-file or auth-map");
        }
        if (file == null) {
            throw new IllegalArgumentException("it has no key auth");
        }
        return decode(file).lines().toList();
    }

    private static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), ISO_8859_1);
    }

    private static Map<String, PasswordHash> users(
            List<String> lines, NginxAnnotations annotations) {
        var users = new HashMap<String, PasswordHash>();
        int unusable = 0;
        for (var line : lines) {
            var fields = line.split(":", 3);
            var hash = fields.length < 2 ? null : PasswordHash.parse(fields[1]);
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            if (hash == null) {
                unusable++;
            } else {
                users.putIfAbsent(fields[0], hash);
            }
        }
        if (unusable > 0) {
            annotations.warn(
                    IngressProblems.BAD_AUTH_SECRET,
                    "%d entries of the auth-secret are ignored: use htpasswd's MD5, or bcrypt with a cost of at most 12"
                            .formatted(unusable));
        }
        return users;
    }

    /**
     * Returns what {@code granted} decides if the request has valid credentials, and a challenge
     * otherwise.
     */
    RoutingDecision guard(IncomingRequest request, Supplier<RoutingDecision> granted) {
        var credentials = credentials(request.headers().get(HttpHeaderNames.AUTHORIZATION));
        int colon = credentials.indexOf(':');
        var hash = colon < 0 ? null : users.get(credentials.substring(0, colon));
        if (hash == null) {
            return challenge;
        }
        var user = credentials.substring(0, colon);
        var password = credentials.substring(colon + 1).getBytes(ISO_8859_1);
        return wasAccepted(user, password)
                ? granted.get()
                : new RoutingDecision.Deferred(() -> verify(user, password, hash, granted));
    }

    /** Returns the user that a request names, or an empty string. Checks no password. */
    static String userOf(IncomingRequest request) {
        var credentials = credentials(request.headers().get(HttpHeaderNames.AUTHORIZATION));
        return credentials.substring(0, Math.max(0, credentials.indexOf(':')));
    }

    /** Returns {@code user:password}, or an empty string if the header has none. */
    private static String credentials(@Nullable String header) {
        try {
            return header != null
                            && header.length() <= MAX_HEADER_LENGTH
                            && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                    ? decode(header.substring(SCHEME.length()).strip())
                    : "";
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    private boolean wasAccepted(String user, byte[] password) {
        return MessageDigest.isEqual(Sha256.of(password), accepted.get(user));
    }

    private RoutingDecision verify(
            String user, byte[] password, PasswordHash hash, Supplier<RoutingDecision> granted) {
        if (!awaitPermit()) {
            return new RoutingDecision.Reject(
                    HttpResponseStatus.TOO_MANY_REQUESTS.code(),
                    "too many passwords are being checked");
        }
        try {
            if (!wasAccepted(user, password) && !hash.matches(password)) {
                return challenge;
            }
            accepted.put(user, Sha256.of(password));
            return granted.get();
        } finally {
            hashing.release();
        }
    }

    private boolean awaitPermit() {
        try {
            return hashing.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
