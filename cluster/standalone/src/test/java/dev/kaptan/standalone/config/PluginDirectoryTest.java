package dev.kaptan.standalone.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

class PluginDirectoryTest {

    @TempDir Path directory;

    public static final class Working implements ValidatingAdmissionPlugin {
        @Override
        public void validate(AdmissionRequest request) {}
    }

    public static final class Broken implements ValidatingAdmissionPlugin {
        public Broken() {
            throw new IllegalStateException("no licence");
        }

        @Override
        public void validate(AdmissionRequest request) {}
    }

    private void jar(String name, String provider) throws IOException {
        try (var jar = new JarOutputStream(Files.newOutputStream(directory.resolve(name)))) {
            jar.putNextEntry(new JarEntry("META-INF/services/" + Plugin.class.getName()));
            jar.write(provider.getBytes(UTF_8));
        }
    }

    private void assertRejected(String... parts) {
        assertThatThrownBy(() -> PluginDirectory.load(directory))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(parts)
                .message()
                .hasLineCount(1);
    }

    @Test
    void loadsTheServicesOfItsJars() throws IOException {
        jar("a.jar", Working.class.getName());
        Files.writeString(directory.resolve("notes.txt"), "not a jar");

        assertThat(PluginDirectory.load(directory).all())
                .singleElement()
                .isInstanceOf(Working.class);
    }

    /** A cluster that started without one of its admission rules would admit what it must not. */
    @Test
    void anyPluginThatCannotBeLoadedStopsTheStart() throws IOException {
        assertRejected("no jar in", "META-INF/services/dev.kaptan.plugin.Plugin");
        jar("a.jar", Working.class.getName());
        jar("b.jar", Broken.class.getName());
        assertRejected("Broken", "no licence");
        jar("b.jar", "com.example.Missing");
        assertRejected("com.example.Missing not found");
        Files.writeString(directory.resolve("b.jar"), "truncated");
        assertRejected("b.jar is not a jar");
    }

    @Test
    void aJarThatHasAPluginButListsNoneIsNamed() throws IOException {
        var name = Working.class.getName().replace('.', '/') + ".class";
        try (var jar = new JarOutputStream(Files.newOutputStream(directory.resolve("a.jar")));
                var code = Working.class.getResourceAsStream("/" + name)) {
            jar.putNextEntry(new JarEntry(name));
            code.transferTo(jar);
        }

        assertRejected("a.jar uses the plugin API, but lists no plugin");
    }
}
