package dev.kaptan.junit.internal;

/**
 * The content of a YAML or JSON file.
 *
 * @param name the file's name in error messages
 */
public record ManifestText(String name, String text) {}
