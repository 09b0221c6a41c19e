package dev.kaptan.api.engine.authentication;

import dev.kaptan.helpers.GoStrings;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.plugin.authentication.User;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Keeps a source of users from naming the cluster's own users and groups, which have permissions
 * that no administrator has granted. Thread-safe.
 */
public final class ReservedNames {
    private static final Logger LOG = LoggerFactory.getLogger(ReservedNames.class);
    private static final String PREFIX = "system:";
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    private final String source;
    private final List<String> allowed;
    private final AtomicLong nextLog = new AtomicLong(System.nanoTime());

    /**
     * @param allowed the names that this source may use anyway; a final {@code *} matches any rest
     */
    public ReservedNames(String source, List<String> allowed) {
        this.source = source;
        this.allowed = List.copyOf(allowed);
    }

    /** Takes the allowed names from those entries {@code SOURCE=NAME} that have this source. */
    public static ReservedNames fromEntries(String source, List<String> entries) {
        return new ReservedNames(
                source,
                entries.stream()
                        .filter(each -> each.startsWith(source + "="))
                        .map(each -> each.substring(source.length() + 1))
                        .toList());
    }

    /**
     * Returns the user.
     *
     * @throws InvalidTokenException if its name or a group is reserved and not allowed
     */
    public User check(User user) {
        var groups =
                user.groups().stream().filter(group -> !group.equals(User.AUTHENTICATED_GROUP));
        Stream.concat(Stream.of(user.name()), groups)
                .filter(name ->
                        name.startsWith(PREFIX)
                                && allowed.stream().noneMatch(each -> matches(each, name)))
                .findFirst()
                .ifPresent(this::refuse);
        return user;
    }

    private static boolean matches(String pattern, String name) {
        return pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }

    private void refuse(String name) {
        long now = System.nanoTime();
        long next = nextLog.get();
        if (now - next >= 0 && nextLog.compareAndSet(next, now + LOG_INTERVAL.toNanos())) {
            LOG.warn(
                    "Refused a token of {}: {} is reserved, and not among that source's allowed"
                            + " system names",
                    source,
                    GoStrings.quote(name));
        }
        throw new InvalidTokenException("'%s' has the reserved prefix %s".formatted(name, PREFIX));
    }
}
