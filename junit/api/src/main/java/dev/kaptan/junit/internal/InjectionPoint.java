package dev.kaptan.junit.internal;

/**
 * One fault at one write of an operator.
 *
 * @param id identifies it across runs, in characters that need no quoting in a shell
 */
public record InjectionPoint(String id, String description) {}
