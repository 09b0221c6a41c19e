package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Loads the cluster from the jars that are nested in the kaptan-junit jar. It sees the JDK and the
 * {@link SharedLibraries}, and nothing else of the test's class path.
 */
final class RuntimeClassLoader extends ClassLoader {

    private static final String DIRECTORY = "META-INF/kaptan/";

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader host = RuntimeClassLoader.class.getClassLoader();
    private final List<JarFile> jars = new ArrayList<>();

    RuntimeClassLoader() throws IOException {
        super("kaptan", getPlatformClassLoader());
        String index;
        try (var in = openNested("class-path")) {
            index = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        var directory = Files.createTempDirectory("kaptan-junit");
        for (var name : index.strip().split(",", -1)) {
            jars.add(extract(name, directory));
        }
        // Windows deletes the jars only when the JVM exits, and keeps the directory until then.
        if (!directory.toFile().delete()) {
            directory.toFile().deleteOnExit();
        }
    }

    private InputStream openNested(String name) {
        var in = host.getResourceAsStream(DIRECTORY + name);
        if (in == null) {
            throw new IllegalStateException(
                    "the cluster is not on the class path: depend on dev.kaptan:kaptan-junit, not"
                            + " only on kaptan-junit-api");
        }
        return in;
    }

    /** Opens a temporary copy of a jar. The file is gone even if the JVM is killed. */
    private JarFile extract(String name, Path directory) throws IOException {
        var file = directory.resolve(jars.size() + ".jar");
        try (var in = openNested(name)) {
            Files.copy(in, file);
        }
        return new JarFile(
                file.toFile(), false, ZipFile.OPEN_READ | ZipFile.OPEN_DELETE, Runtime.version());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        var shared = SharedLibraries.find(name);
        if (shared != null) {
            return shared;
        }
        var path = name.replace('.', '/') + ".class";
        for (var jar : jars) {
            var entry = jar.getEntry(path);
            if (entry != null) {
                try (var in = jar.getInputStream(entry)) {
                    var bytes = in.readAllBytes();
                    return defineClass(name, bytes, 0, bytes.length);
                } catch (IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
        }
        throw new ClassNotFoundException(name);
    }

    @Override
    protected @Nullable URL findResource(String name) {
        return urls(name).findFirst().orElse(null);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(urls(name).toList());
    }

    private Stream<URL> urls(String name) {
        return jars.stream().filter(jar -> jar.getEntry(name) != null).map(jar -> url(jar, name));
    }

    private URL url(JarFile jar, String name) {
        try {
            return new URL(
                    "kaptan",
                    "",
                    -1,
                    "/" + jars.indexOf(jar) + "/" + name,
                    new EntryHandler(jar, name));
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(name, e);
        }
    }

    private static final class EntryHandler extends URLStreamHandler {

        private final JarFile jar;
        private final String name;

        EntryHandler(JarFile jar, String name) {
            this.jar = jar;
            this.name = name;
        }

        @Override
        protected URLConnection openConnection(URL url) {
            return new URLConnection(url) {
                @Override
                public void connect() {}

                @Override
                public InputStream getInputStream() throws IOException {
                    return jar.getInputStream(jar.getEntry(name));
                }
            };
        }
    }
}
