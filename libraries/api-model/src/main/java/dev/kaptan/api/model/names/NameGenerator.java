package dev.kaptan.api.model.names;

import java.util.random.RandomGenerator;

/** Generates object names for {@code metadata.generateName}. */
public final class NameGenerator {

    /**
     * Excludes vowels and look-alike characters, so that suffixes never form words (upstream's
     * util/rand).
     */
    private static final String SUFFIX_LETTERS = "bcdfghjklmnpqrstvwxz2456789";

    private static final int SUFFIX_LENGTH = 5;
    private static final int MAX_PREFIX_LENGTH = 63 - SUFFIX_LENGTH;

    private NameGenerator() {}

    /** Returns the prefix, truncated to 58 characters, followed by five random characters. */
    public static String generate(String prefix, RandomGenerator random) {
        String base =
                prefix.length() > MAX_PREFIX_LENGTH
                        ? prefix.substring(0, MAX_PREFIX_LENGTH)
                        : prefix;
        var name = new StringBuilder(base);
        for (int i = 0; i < SUFFIX_LENGTH; i++) {
            name.append(SUFFIX_LETTERS.charAt(random.nextInt(SUFFIX_LETTERS.length())));
        }
        return name.toString();
    }
}
