package dev.kaptan.gateway.assets;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Scripts of others, which come as a jar and lie in a folder that has their version as name. */
public final class WebJars {

    private WebJars() {}

    /**
     * The folder on the class path, with a slash at its end.
     *
     * @param root {@code webjars}, or {@code _static} in jars of mvnpm
     */
    public static String folder(String group, String artifact, String root) {
        var about = "/META-INF/maven/%s/%s/pom.properties".formatted(group, artifact);
        try (var file = StaticFile.open(about)) {
            var properties = new Properties();
            properties.load(file);
            return "/META-INF/resources/%s/%s/%s/"
                    .formatted(root, artifact, properties.getProperty("version"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
