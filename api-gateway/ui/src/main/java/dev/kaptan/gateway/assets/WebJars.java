package dev.kaptan.gateway.assets;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Locates JavaScript libraries inside their jars, whose paths contain the version. */
public final class WebJars {

    private WebJars() {}

    /**
     * Returns a library's class path directory, with a trailing slash.
     *
     * @param root {@code webjars}, or {@code _static} for mvnpm jars
     */
    public static String directory(String group, String artifact, String root) {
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
