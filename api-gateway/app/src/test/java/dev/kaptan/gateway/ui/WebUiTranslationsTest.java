package dev.kaptan.gateway.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;

class WebUiTranslationsTest {

    private static final Path FILES = Path.of("../ui/src/main/resources/dev/kaptan/gateway/ui");
    private static final Pattern USED = Pattern.compile("\\bt\\(\\s*\"([^\"]+)\"");
    private static final Pattern TRANSLATED = Pattern.compile("(?m)^  \"([^\"]+)\":");

    @Test
    void everyMessageIsTranslatedAndNoTranslationIsUnused() throws IOException {
        assertThat(found(TRANSLATED, "turkish.js")).isEqualTo(found(USED, "*.js"));
    }

    private static TreeSet<String> found(Pattern pattern, String files) throws IOException {
        var texts = new TreeSet<String>();
        try (var scripts = Files.newDirectoryStream(FILES, files)) {
            for (var script : scripts) {
                var matcher = pattern.matcher(Files.readString(script));
                matcher.results().forEach(match -> texts.add(match.group(1)));
            }
        }
        return texts;
    }
}
