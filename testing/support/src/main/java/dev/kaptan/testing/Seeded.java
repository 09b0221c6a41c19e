package dev.kaptan.testing;

import org.junit.jupiter.api.Tag;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that uses {@link Seeds}. It runs in {@code mvn verify}, and again in the nightly
 * tier.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("verify")
@Tag("nightly")
public @interface Seeded {}
