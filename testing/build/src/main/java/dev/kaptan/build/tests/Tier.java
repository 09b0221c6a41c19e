package dev.kaptan.build.tests;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The three sets of tests. The root POM selects them by the same rule. */
enum Tier {
    VERIFY,
    INTEGRATION,
    NIGHTLY;

    /**
     * Returns the tiers of a test with these tags, its class's included. {@code nightly} replaces
     * {@code integration}, and {@code verify} adds to either.
     */
    static Set<Tier> of(Set<String> tags, boolean runByFailsafe) {
        var tiers = EnumSet.noneOf(Tier.class);
        tags.forEach(tag -> named(tag).ifPresent(tiers::add));
        if (tiers.contains(NIGHTLY)) {
            tiers.remove(INTEGRATION);
        }
        return tiers.isEmpty() ? Set.of(runByFailsafe ? INTEGRATION : VERIFY) : tiers;
    }

    static Optional<Tier> named(String tag) {
        return Stream.of(values()).filter(tier -> tier.tag().equals(tag)).findFirst();
    }

    String tag() {
        return name().toLowerCase(Locale.ROOT);
    }
}
